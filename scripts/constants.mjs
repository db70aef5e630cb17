// Declares the top-level functions, constants and imports of bundles as `const`.
//
// esbuild declares constants and classes with `var`. V8 assumes that every top-level name of a module may change,
// unless it is a `const`, and so it loads and checks the name at each use. See ADR 23.
// Only code from src/ is changed: it has no cyclic imports, so no constant is used before it is initialised.

import { dirname, join } from 'node:path';
import remapping from '@jridgewell/remapping';
import { parse } from 'acorn';
import MagicString from 'magic-string';

/** Takes the output files of esbuild, each bundle with its source map. Returns the new text of each by its path. */
export function withConstants(files) {
  const texts = new Map(files.map(({ path, text }) => [path, text]));
  const bundles = new Map(
    [...texts].filter(([path]) => !path.endsWith('.map')).map(([path, text]) => [path, analysed(text)]),
  );
  const isConstantIn = (path, name) => bundles.get(path)?.exported.has(name) ?? false;
  for (const [path, bundle] of bundles) {
    const code = rewritten(bundle, (from, name) => isConstantIn(join(dirname(path), from), name));
    if (!code.hasChanged()) continue;
    const maps = [code.generateDecodedMap({ hires: 'boundary' }), texts.get(`${path}.map`)];
    texts.set(path, code.toString());
    texts.set(`${path}.map`, remapping(maps, () => null, { excludeContent: true }).toString());
  }
  return texts;
}

/** Finds the top-level statements that can become constants, and the exports that they declare. */
function analysed(text) {
  const { body } = parse(text, { ecmaVersion: 'latest', sourceType: 'module' });
  const assigned = new Set();
  collectAssigned(body, assigned);
  const constants = new Map();
  let isOurs = false;
  for (const [i, statement] of body.entries()) {
    // esbuild writes the path of each source file in a comment before its code.
    const source = text
      .slice(body[i - 1]?.end ?? 0, statement.start)
      .match(/^\/\/ \S+\.\w+$/gm)
      ?.at(-1);
    if (source !== undefined) isOurs = source.startsWith('// src/');
    const name = isOurs ? declaredBy(statement) : undefined;
    if (name !== undefined && !assigned.has(name)) constants.set(name, statement);
  }
  const exports = body.flatMap(({ type, specifiers }) => (type === 'ExportNamedDeclaration' ? specifiers : []));
  const exported = new Set(exports.filter(({ local }) => constants.has(local.name)).map((each) => each.exported.name));
  return { text, body, constants, exported };
}

function declaredBy({ type, id, kind, declarations }) {
  if (type === 'FunctionDeclaration') return id.name;
  const isInitialised = kind === 'var' && declarations.length === 1 && declarations[0].init !== null;
  return isInitialised ? declarations[0].id.name : undefined;
}

/** Collects the names of all variables, of any scope, that are assigned after their declaration. */
function collectAssigned(node, names, isTarget = false) {
  if (typeof node !== 'object' || node === null) return;
  if (node.type === 'Identifier' && isTarget) names.add(node.name);
  const target = TARGETS[node.type];
  for (const [key, child] of Object.entries(node)) {
    collectAssigned(child, names, key === target || (isTarget && node.type !== 'MemberExpression'));
  }
}

const TARGETS = {
  AssignmentExpression: 'left',
  UpdateExpression: 'argument',
  ForOfStatement: 'left',
  ForInStatement: 'left',
};

/** Functions and imports can be used before their place in the text, so their constants move to the top. */
function rewritten({ text, body, constants }, isConstantImport) {
  const code = new MagicString(text);
  const top = /^#!.*\n/.exec(text)?.[0].length ?? 0;
  for (const { specifiers, source } of body.filter(({ type }) => type === 'ImportDeclaration')) {
    for (const { start, end, imported, local } of specifiers) {
      if (imported === undefined || !isConstantImport(source.value, imported.name)) continue;
      code.update(start, end, `${imported.name} as ${local.name}$imported`);
      code.appendLeft(top, `const ${local.name} = ${local.name}$imported;\n`);
    }
  }
  for (const [name, { type, start, end }] of constants) {
    if (type === 'FunctionDeclaration') {
      code.prependRight(start, `const ${name} = `).appendLeft(end, ';\n').move(start, end, top);
    } else {
      code.update(start, start + 'var'.length, 'const');
    }
  }
  return code;
}
