// A plugin for esbuild that compiles loops over arrays and assertions to less bytecode.
//
// V8 inlines only a limited amount of bytecode into each function. A `for…of` loop takes much of it, because it must
// close its iterator. So does an assertion with its values. docs/evidence/speed.md says what this plugin gains.

import { dirname, join, resolve } from 'node:path';
import ts from 'typescript';

/**
 * Applies to the files in `entries` and to all files that they import. `config` is a tsconfig file in the root of the
 * project.
 */
export function smallBytecode(entries, config) {
  const { options } = ts.getParsedCommandLineOfConfigFile(config, {}, ts.sys);
  const program = ts.createProgram(entries, options);
  const types = {
    checker: program.getTypeChecker(),
    assertFile: program.getSourceFile(join(dirname(config), '../src/base/assert.ts')),
  };
  const texts = new Map(
    program
      .getSourceFiles()
      .filter(({ isDeclarationFile }) => !isDeclarationFile)
      .map((file) => [resolve(file.fileName), textOf(file, types)]),
  );
  return {
    name: 'small-bytecode',
    setup(build) {
      build.onLoad({ filter: /\.ts$/ }, ({ path }) =>
        texts.has(path) ? { contents: texts.get(path), loader: 'ts' } : undefined,
      );
    },
  };
}

/** Returns the new text of a node of the syntax tree. */
function textOf(node, types) {
  if (isLoopOverArray(node, types)) return indexLoop(node, types);
  if (isPlainAssertion(node, types)) return lazyAssertion(node, types);
  const source = node.getSourceFile().text;
  let text = '';
  let position = node.getStart();
  ts.forEachChild(node, (child) => {
    text += source.slice(position, child.getStart()) + textOf(child, types);
    position = child.end;
  });
  return text + source.slice(position, node.end);
}

/**
 * Results of calls are excluded, because a user's function in JavaScript can return any iterable, whatever its type
 * says.
 */
function isLoopOverArray(node, { checker }) {
  const isArray = (type) =>
    type.isUnion() ? type.types.every(isArray) : checker.isArrayType(type) || checker.isTupleType(type);
  return (
    ts.isForOfStatement(node) &&
    node.awaitModifier === undefined &&
    ts.isVariableDeclarationList(node.initializer) &&
    !hasEffect(node.expression) &&
    isArray(checker.getTypeAtLocation(node.expression))
  );
}

/** Visits the same elements as `for…of`, even if the array changes meanwhile. */
function indexLoop({ pos, initializer, expression, statement }, types) {
  const [array, index] = [`array$${pos}`, `index$${pos}`];
  return `for (let ${index} = 0, ${array} = ${textOf(expression, types)}; ${index} < ${array}.length; ${index}++) {
    ${textOf(initializer, types)} = ${array}[${index}];
    ${textOf(statement, types)}
  }`;
}

/** Whether `node` calls our `assert`, with a message and values that need not be computed if the condition holds. */
function isPlainAssertion(node, { checker, assertFile }) {
  if (!ts.isExpressionStatement(node) || !ts.isCallExpression(node.expression)) return false;
  const {
    expression: callee,
    arguments: [, ...others],
  } = node.expression;
  return (
    callee.getText() === 'assert' &&
    !others.some(hasEffect) &&
    checker.getTypeAtLocation(callee).symbol?.valueDeclaration?.getSourceFile() === assertFile
  );
}

function lazyAssertion({ expression }, types) {
  const [condition, ...others] = expression.arguments.map((argument) => textOf(argument, types));
  return `{ if (!(${condition})) assert(false, ${others.join(', ')}); }`;
}

/** Whether an expression may call or change something. */
function hasEffect(node) {
  return (
    ts.isCallLikeExpression(node) ||
    ts.isAssignmentExpression(node) ||
    ts.isPostfixUnaryExpression(node) ||
    ts.isPrefixUnaryExpression(node) ||
    ts.forEachChild(node, hasEffect) === true
  );
}
