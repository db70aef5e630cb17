// The layer table of ARCHITECTURE.md: a layer imports only from those above it. `npm run layers` enforces it.
// Imports of types count like all others.

const { impureFolders } = require('./config/impure-folders.cjs');

/**
 * From top to bottom. A layer is a path in src/. It may import all layers above it, or `only` the listed ones, or all
 * `except` the listed ones. The `parts` of a layer may import each other.
 */
const layers = [
  { name: 'base' },
  { name: 'protocol' },
  { name: 'io' },
  { name: 'history', only: ['base'] },
  { name: 'kernel', only: ['base', 'protocol'] },
  { name: 'facts' },
  { name: 'system-interface' },
  { name: 'consensus' },
  { name: 'runtimes', only: ['base', 'protocol', 'io', 'consensus/log'] },
  { name: 'systems' },
  { name: 'run' },
  { name: 'debug' },
  { name: 'campaign-core', parts: ['campaign/results', 'campaign/guidance', 'campaign/mutants'] },
  { name: 'experiments', except: ['campaign-core'] },
  { name: 'report' },
  { name: 'page', except: ['experiments'] },
  // The page is bundled by itself. The program only reads the file that it became.
  { name: 'index', except: ['experiments', 'page'] },
  { name: 'testing', except: ['experiments', 'page', 'index'] },
  { name: 'loading', except: ['page'] },
  {
    name: 'campaign-shell',
    parts: ['campaign/workers', 'campaign/store', 'campaign/queue', 'campaign/engine'],
    except: ['page'],
  },
  { name: 'cli', except: ['page'] },
];

/** Folders that may import less than the rest of their layer. */
const subfolders = [
  { name: 'consensus/log', only: ['base', 'protocol'] },
  { name: 'systems/raft/node', only: ['base', 'protocol', 'consensus/log'] },
  { name: 'systems/raft/mutants', only: ['base', 'protocol', 'consensus/log', 'systems/raft/node'] },
];

/** The layers that may use each package. The impure folders, except `testing`, may use all packages. */
const packages = {
  'seedrandom': ['base'],
  'fast-check': ['testing'],
  'vitest': ['testing'],
  'zod': [
    'history',
    'kernel',
    'system-interface',
    'consensus',
    'systems',
    'run',
    'debug',
    'campaign-core',
    'report',
    'page',
  ],
  'cli-table3': ['report'],
  'junit-report-builder': ['report'],
  'preact': ['page'],
  'd3-scale': ['report', 'page'],
  'd3-shape': ['report'],
  'd3-selection': ['page'],
  'd3-zoom': ['page'],
};

/** The patterns for the files of these layers or folders. */
const filesOf = (names) =>
  names
    .flatMap((name) => layers.find((layer) => layer.name === name)?.parts ?? name)
    .map((path) => `^src/${path}(/|\\.ts$)`);
const packageFiles = (name) => `(^|/)node_modules/(@types/)?${name}/`;

const names = layers.map(({ name }) => name);
const impure = impureFolders.map((folder) => `^${folder}(/|$)`);
const withAllPackages = impure.filter((pattern) => !pattern.startsWith('^src/testing'));

const layerRules = [...layers, ...subfolders].map(({ name, only, except = [] }, place) => {
  const mayImport = only ?? names.slice(0, place).filter((above) => !except.includes(above));
  return {
    name: `layer-${name}`,
    comment: `${name} may import ${mayImport.join(', ') || 'no other layer'}.`,
    from: { path: filesOf([name]) },
    to: { path: '^(src|test|bench|scenarios|examples|scripts)/', pathNot: filesOf([name, ...mayImport]) },
  };
});

const packageRules = Object.entries(packages).map(([name, users]) => ({
  name: `package-${name}`,
  comment: `${name} is for ${users.join(', ')} and the impure folders.`,
  from: { path: '^src/', pathNot: [...filesOf(users), ...withAllPackages] },
  to: { path: packageFiles(name) },
}));

const otherRules = [
  {
    name: 'every-file-in-a-layer',
    comment: 'A file in src belongs to a layer of the table.',
    from: {},
    to: { path: '^src/', pathNot: filesOf(names) },
  },
  {
    name: 'every-importer-in-a-layer',
    comment: 'A file in src belongs to a layer of the table.',
    from: { path: '^src/', pathNot: filesOf(names) },
    to: {},
  },
  {
    name: 'no-system-imports-another',
    comment: 'A change to one system must not change the runs of another. Only registry.ts names several of them.',
    from: { path: '^src/systems/([^/]+)', pathNot: '^src/systems/registry\\.ts$' },
    to: { path: '^src/systems/', pathNot: '^src/systems/$1/' },
  },
  {
    name: 'pure-imports-no-impure',
    comment: 'Only the folders in config/tsconfig.impure.json may import one of these folders.',
    from: { path: '^src/', pathNot: impure },
    to: { path: impure },
  },
  {
    name: 'pure-imports-no-node',
    comment: 'Only the folders in config/tsconfig.impure.json may use the modules of Node.js.',
    from: { path: '^src/', pathNot: impure },
    to: { dependencyTypes: ['core'] },
  },
  {
    name: 'unlisted-packages',
    comment: 'A package that the table does not list is for the impure folders.',
    from: { path: '^src/', pathNot: withAllPackages },
    to: { path: '(^|/)node_modules/', pathNot: Object.keys(packages).map(packageFiles) },
  },
  {
    name: 'scenarios-use-the-public-api',
    comment: 'A scenario and an example import `whitewater`, as a user does, and each other.',
    from: { path: '^(scenarios|examples)/' },
    to: { path: '^(src|test|bench)/', pathNot: '^src/(index|testing/(fast-check|vitest))\\.ts$' },
  },
  { name: 'no-cycles', from: {}, to: { circular: true } },
  { name: 'resolvable', from: {}, to: { couldNotResolve: true } },
];

module.exports = {
  forbidden: [...layerRules, ...packageRules, ...otherRules].map((rule) => ({ ...rule, severity: 'error' })),
  options: {
    doNotFollow: { path: 'node_modules' },
    // Each library has packages of its own, which are not installed here.
    exclude: { path: '^examples/libraries/' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: { exportsFields: ['exports'], conditionNames: ['types', 'import', 'node', 'default'] },
  },
};
