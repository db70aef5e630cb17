// A plugin for esbuild that replaces some constructs by equivalent ones with less bytecode.
//
// V8 inlines only a limited amount of bytecode into each function. The source can therefore use loops and assertions freely only
// if they are compiled to something small. docs/speed.md says what this gains.

import { resolve } from 'node:path';
import ts from 'typescript';

/** Each takes a node of the syntax tree, and returns its new text, or undefined if it does not apply. `textOf` rewrites a child. */
const REWRITES = [indexLoop, lazyAssertion, uncheckedVariable, directAccess];

/** Changes the files in `entries` and all files that they import. `config` is the path of their tsconfig.json. */
export function smallBytecode(entries, config) {
  const { options } = ts.getParsedCommandLineOfConfigFile(config, {}, ts.sys);
  const program = ts.createProgram(entries, options);
  const texts = new Map(program.getSourceFiles().filter(({ isDeclarationFile }) => !isDeclarationFile)
    .map((file) => [resolve(file.fileName), rewritten(file, program.getTypeChecker())]));
  return {
    name: 'small-bytecode',
    setup(build) {
      build.onLoad({ filter: /\.ts$/ }, ({ path }) => (texts.has(path) ? { contents: texts.get(path), loader: 'ts' } : undefined));
    },
  };
}

function rewritten(file, checker) {
  function textOf(node) {
    for (const rewrite of REWRITES) {
      const text = rewrite(node, textOf, checker);
      if (text !== undefined) return text;
    }
    let text = '';
    let position = node.getStart();
    ts.forEachChild(node, (child) => {
      text += file.text.slice(position, child.getStart()) + textOf(child);
      position = child.end;
    });
    return text + file.text.slice(position, node.end);
  }
  return textOf(file);
}

/** `for…of` over an array needs no iterator. Both kinds of loop visit the same elements, even if the array changes. */
function indexLoop(node, textOf, checker) {
  if (!ts.isForOfStatement(node) || node.awaitModifier !== undefined || !ts.isVariableDeclarationList(node.initializer)) return undefined;
  const isArray = (type) => (type.isUnion() ? type.types.every(isArray) : checker.isArrayType(type) || checker.isTupleType(type));
  if (!isArray(checker.getTypeAtLocation(node.expression))) return undefined;
  const [array, index] = [`array$${node.pos}`, `index$${node.pos}`];
  return `for (let ${index} = 0, ${array} = ${textOf(node.expression)}; ${index} < ${array}.length; ${index}++) {
    ${textOf(node.initializer)} = ${array}[${index}];
    ${textOf(node.statement)}
  }`;
}

/** `assert` is called, and its values are computed, only if the condition is false. */
function lazyAssertion(node, textOf, checker) {
  if (!ts.isExpressionStatement(node) || !isCallOf(['assert'], node.expression, checker)) return undefined;
  const [condition, ...others] = node.expression.arguments.map(textOf);
  return `{ if (!(${condition})) assert(false, ${others.join(', ')}); }`;
}

/** A closure checks at each use that a `const` or `let` of its outer function is initialised. It does not check a `var`. */
function uncheckedVariable(node, textOf) {
  if (!ts.isVariableStatement(node) || !ts.isFunctionLike(node.parent.parent ?? node)) return undefined;
  return `var ${node.declarationList.declarations.map(textOf).join(', ')};`;
}

/** `at` and `int` are called only if the element is missing. */
function directAccess(node, textOf, checker) {
  if (!isCallOf(['at', 'int'], node, checker) || node.arguments.some(hasEffect)) return undefined;
  const [array, index] = node.arguments.map(textOf);
  return `((${array})[${index}] ?? ${node.getText()})`;
}

/** Whether it may matter that an expression is evaluated twice. */
function hasEffect(node) {
  return ts.isCallLikeExpression(node) || ts.isAssignmentExpression(node) || ts.isPostfixUnaryExpression(node)
    || ts.isPrefixUnaryExpression(node) || ts.forEachChild(node, hasEffect) === true;
}

/** Whether `node` calls one of these functions of src/base/. Other functions can have the same names. */
function isCallOf(names, node, checker) {
  if (!ts.isCallExpression(node) || !ts.isIdentifier(node.expression) || !names.includes(node.expression.text)) return false;
  return checker.getTypeAtLocation(node.expression).symbol?.valueDeclaration?.getSourceFile().fileName.includes('/src/base/') ?? false;
}
