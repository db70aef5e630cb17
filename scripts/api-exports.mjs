// Reads the exports of each entry of the package from the declaration files in dist/. Unlike the types that the
// compiler computes, their text keeps names such as `Micros` and `NodeId`, which give the units.

import { readFileSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import ts from 'typescript';

/**
 * Returns `{ specifier, about, additions, exports }` for each entry. `additions` is the code that the entry adds to the
 * types of other packages. Besides the members of `describeExport`, each export has `helpers`: the types and constants
 * of the package that it mentions, but that no entry exports.
 */
export function readExports(root, manifest) {
  const entries = Object.entries(manifest.exports).filter(([, { types }]) => types !== undefined);
  const options = { module: ts.ModuleKind.NodeNext, noLib: true, types: [] };
  const program = ts.createProgram(
    entries.map(([, { types }]) => join(root, types)),
    options,
  );
  const checker = program.getTypeChecker();
  const dist = join(root, 'dist');
  const described = entries.map(([subpath, { types }]) => {
    const file = program.getSourceFile(join(root, types));
    if (file === undefined) throw new Error(`${types} is missing. Run npm run build first.`);
    const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(file));
    return {
      specifier: posix.join(manifest.name, subpath),
      about: headerOf(join(root, types.replace('dist/', 'src/').replace(/\.d\.ts$/, '.ts'))),
      additions: file.statements
        .filter(ts.isModuleDeclaration)
        .map((node) => node.getText())
        .join('\n'),
      exports: exported.map((symbol) => describeExport(symbol, checker, dist)),
    };
  });
  const all = described.flatMap(({ exports }) => exports);
  const isHelper = (symbol) => !all.some((each) => each.symbol === symbol) && isDeclaredIn(dist, symbol);
  for (const each of all) {
    each.helpers = each.mentions.filter(isHelper).map((one) => describeExport(one, checker, dist));
  }
  return described;
}

/** Whether a symbol is a type or a constant at the top level of a file in this folder. Classes are left out. */
function isDeclaredIn(folder, { flags, declarations: [node] = [] }) {
  const kinds = ts.SymbolFlags.Interface | ts.SymbolFlags.TypeAlias | ts.SymbolFlags.BlockScopedVariable;
  if (node === undefined || (flags & kinds) === 0) return false;
  return !relative(folder, node.getSourceFile().fileName).startsWith('..');
}

/**
 * `file` is a path in dist/. `fullCode` is `code` with the docstring, and `mentions` are the symbols that the code
 * refers to.
 */
function describeExport(exported, checker, dist) {
  const symbol = resolved(exported, checker);
  const statements = symbol.declarations.map((node) => (ts.isVariableDeclaration(node) ? node.parent.parent : node));
  const [first] = statements;
  const comment = first.jsDoc?.at(-1)?.getText() ?? '';
  const code = statements.map((node) => (node === first ? node.getText() : node.getFullText())).join('\n');
  return {
    name: exported.name,
    symbol,
    file: relative(dist, first.getSourceFile().fileName).replaceAll(sep, '/'),
    isValue: (symbol.flags & ts.SymbolFlags.Value) !== 0,
    docstring: withoutStars(comment),
    code: publicPart(code).replace(new RegExp(`\\b${symbol.name}\\b`), exported.name),
    fullCode: `${comment}\n${publicPart(code)}`,
    mentions: [...new Set(statements.flatMap((node) => mentionsOf(node, checker)))],
  };
}

function resolved(symbol, checker) {
  return symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
}

/** Removes private members with their docstrings, and the words and paths that only the compiler needs. */
function publicPart(code) {
  return code
    .replaceAll(/^ *(\/\*\*(?:(?!\*\/)[^])*\*\/\s*)?(private |#private).*\n/gm, '')
    .replaceAll(/^(export )?(declare )?/gm, '')
    .replaceAll(/import\(["']\.[^)]*\)\./g, '');
}

function mentionsOf(node, checker) {
  const symbol = ts.isIdentifier(node) ? checker.getSymbolAtLocation(node) : undefined;
  const mentions = symbol === undefined ? [] : [resolved(symbol, checker)];
  ts.forEachChild(node, (child) => void mentions.push(...mentionsOf(child, checker)));
  return mentions;
}

/** The comment at the top of a source file. Its declaration file lacks it if the first import is not needed there. */
function headerOf(source) {
  return withoutStars(/^\/\*\*[^]*?\*\//.exec(readFileSync(source, 'utf8'))?.[0] ?? '');
}

function withoutStars(comment) {
  return comment
    .replace(/^\/\*\*|\*\/$/g, '')
    .replaceAll(/^ *\* ?/gm, '')
    .trim();
}
