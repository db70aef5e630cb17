/**
 * `init`: creates a folder that connects a Raft library, ready to build and to run. The files are those of the
 * examples, so they work; the user then replaces the library.
 */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { printable } from '../../base/printable.ts';
import { EXIT, type ExitCode, failure, reasonOf, usageError } from '../../io/exit.ts';
import { shellWord, shown } from '../../io/invocation.ts';
import { packagePath } from '../../io/package-files.ts';
import { commandLine } from '../terminal/invocation.ts';
import type { Output } from '../terminal/output.ts';

/** The folder of this package. */
const EXAMPLES = packagePath('examples/libraries');
const SDK = packagePath('sdk');

export const LANGUAGES = ['js', 'go', 'rust', 'c'] as const;
export type Language = (typeof LANGUAGES)[number];

interface Skeleton {
  /** The example that it consists of. */
  readonly example: string;
  readonly files: readonly string[];
  /** The support files, and the folder to which they are copied. */
  readonly support: { readonly from: string; readonly to: string } | null;
  /** Null: nothing has to be built. */
  readonly build: string | null;
  readonly system: string;
  /** What it tests, and what it needs. */
  readonly about: string;
  /** What a checkout of a library in this language contains. */
  readonly sign: string;
  /** Changes the files so that they use a local checkout of the library. Returns what was changed. */
  readonly useCheckout: (folder: string, checkout: string) => string;
}

const SKELETONS: { readonly [language in Language]: Skeleton } = {
  js: {
    example: 'javascript',
    files: ['raft.js'],
    support: null,
    build: null,
    system: 'raft.js',
    sign: 'package.json',
    about: 'It tests a small Raft in `raft.js`. Replace its class `Node` by your library.',
    useCheckout: (folder, checkout) => {
      const name = packageName(checkout);
      const manifest = { private: true, type: 'module', dependencies: { [name]: `file:${checkout}` } };
      writeFileSync(join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
      return `\`npm install\` makes ${name} available to \`raft.js\`, from ${checkout}.`;
    },
  },
  go: {
    example: 'etcd-raft',
    files: ['main.go', 'members.go', 'go.mod', 'go.sum', 'v3.6', 'build.sh', 'patched.edits', 'known'],
    support: { from: 'go', to: './whitewater' },
    build: 'sh build.sh',
    system: 'libetcdraft.so',
    sign: 'go.mod',
    about: 'It tests etcd/raft, and needs Go and a C compiler. Change `main.go` for another library.',
    useCheckout: (folder, checkout) => {
      const module = /^module\s+(\S+)/m.exec(readFileSync(join(checkout, 'go.mod'), 'utf8'))?.[1] ?? '';
      writeFileSync(
        join(folder, 'go.mod'),
        `${readFileSync(join(folder, 'go.mod'), 'utf8')}\nreplace ${module} => ${JSON.stringify(checkout)}\n`,
      );
      return `\`go.mod\` replaces ${module} by ${checkout}.`;
    },
  },
  rust: {
    example: 'raft-rs',
    files: ['src', 'Cargo.toml', 'Cargo.lock', 'build.sh', 'known'],
    support: { from: 'rust', to: './whitewater' },
    build: 'sh build.sh',
    system: 'libraft-rs.so',
    sign: 'Cargo.toml',
    about: 'It tests raft-rs, and needs Rust. Change `src/` for another library.',
    useCheckout: (folder, checkout) => {
      const crate = /^name\s*=\s*"([^"]+)"/m.exec(readFileSync(join(checkout, 'Cargo.toml'), 'utf8'))?.[1] ?? '';
      const [manifest, script] = ['Cargo.toml', 'build.sh'].map((file) => readFileSync(join(folder, file), 'utf8'));
      // The checkout may have any version, and dependencies that the lock file does not know.
      const released = `package = "${crate}", version = "=0.7.0"`;
      writeFileSync(
        join(folder, 'Cargo.toml'),
        manifest?.replace(released, `package = "${crate}", path = ${JSON.stringify(checkout)}`) ?? '',
      );
      writeFileSync(join(folder, 'build.sh'), script?.replaceAll(' --locked', '') ?? '');
      return `\`Cargo.toml\` uses ${crate} from ${checkout}.`;
    },
  },
  c: {
    example: 'libraft',
    files: ['adapter.c', 'build.sh', 'known'],
    support: { from: 'c', to: '.' },
    build: 'sh build.sh',
    system: 'libraft.so',
    sign: 'include/raft.h',
    about:
      'It tests libraft, and needs a C compiler and the package `libraft-dev`. Change `adapter.c` for another library.',
    useCheckout: (folder, checkout) => {
      const script = readFileSync(join(folder, 'build.sh'), 'utf8');
      writeFileSync(
        join(folder, 'build.sh'),
        script.replace(
          /^set -e$/m,
          `set -e\nexport CPATH='${quoted(checkout)}/include' LIBRARY_PATH='${quoted(checkout)}/.libs' ` +
            `LD_RUN_PATH='${quoted(checkout)}/.libs'`,
        ),
      );
      return `\`build.sh\` uses the headers and the library in ${checkout}.`;
    },
  },
};

export interface InitRequest {
  readonly folder: string;
  readonly lang: Language;
  /** The folder of a local checkout of the library. */
  readonly library: string | undefined;
}

export function init({ folder, lang, library }: InitRequest, output: Output): ExitCode {
  if (folder === '') throw usageError('init needs the name of a new folder');
  const target = resolve(folder);
  if (existsSync(target) && !statSync(target).isDirectory()) {
    throw usageError(`${printable(folder)}: this is a file; choose another name`);
  }
  if (existsSync(target) && readdirSync(target).length > 0) {
    throw usageError(`${printable(folder)}: this folder is not empty; choose another one`);
  }
  const checkout = library === undefined ? null : resolve(library);
  if (checkout !== null && !existsSync(checkout)) {
    throw usageError(`--library ${printable(library ?? '')}: there is no such folder`);
  }
  const skeleton = SKELETONS[lang];
  if (checkout !== null && !existsSync(join(checkout, skeleton.sign))) {
    throw usageError(`--library ${printable(library ?? '')}: this folder has no ${skeleton.sign}`);
  }
  try {
    create(target, skeleton, checkout);
  } catch (error) {
    rmSync(target, { recursive: true, force: true });
    throw failure(`${printable(folder)}: the files can't be written (${printable(reasonOf(error))})`);
  }
  const files = readdirSync(target).sort();
  const steps = stepsOf(skeleton, target);
  output.result({ folder: target, files, steps }, () =>
    [
      `Created ${printable(shown(target))} with ${files.join(', ')}.`,
      '',
      'Next:',
      ...steps.map((step) => `    ${step}`),
    ].join('\n'),
  );
  return EXIT.passed;
}

function create(target: string, skeleton: Skeleton, checkout: string | null): void {
  const { example, files, support } = skeleton;
  mkdirSync(target, { recursive: true });
  // The cases of known bugs are those of a released version.
  const copied = files.filter((file) => file !== KNOWN || checkout === null);
  for (const file of copied) cpSync(join(EXAMPLES, example, file), join(target, file), { recursive: true });
  if (support !== null) cpSync(join(SDK, support.from), join(target, support.to), { recursive: true });
  rmSync(join(target, 'target'), { recursive: true, force: true });
  // The examples find these files in this package.
  if (support !== null) {
    const path = relative(join(EXAMPLES, example), join(SDK, support.from)).replaceAll('\\', '/');
    for (const file of readdirSync(target, { recursive: true, encoding: 'utf8' }).filter((each) =>
      /\.(mod|toml|sh)$/.test(each),
    )) {
      const text = readFileSync(join(target, file), 'utf8');
      writeFileSync(join(target, file), text.replaceAll(path, support.to));
    }
  }
  const changed = checkout === null ? null : skeleton.useCheckout(target, checkout);
  writeFileSync(join(target, 'README.md'), readmeOf(skeleton, target, changed));
}

/** In these examples, a folder with a case for each known bug of the library. */
const KNOWN = 'known';
const SEEDS = 200;

function hasKnown(target: string): boolean {
  return existsSync(join(target, KNOWN));
}

function stepsOf({ build, system }: Skeleton, target: string): readonly string[] {
  const folder = shown(target);
  return [
    ...(build === null ? [] : [build.replace('build.sh', shellWord(`${folder}/build.sh`))]),
    commandLine(
      'campaign',
      '--system',
      `${folder}/${system}`,
      '--seeds',
      SEEDS,
      ...(hasKnown(target) ? ['--known', `${folder}/${KNOWN}`] : []),
    ),
  ];
}

function readmeOf(skeleton: Skeleton, target: string, changed: string | null): string {
  const { about, build, system } = skeleton;
  // The commands are for this folder, and the program is elsewhere.
  const program = `node '${quoted(resolve(process.argv[1] ?? ''))}'`;
  const command = (words: string): string => `    ${program} ${words} --system ./${system}`;
  const building = build === null ? '' : `Build it:\n\n    ${build}\n\n`;
  const bugs =
    `\nThis release of the library has bugs. The folder \`${KNOWN}\` has a case for each of them, ` +
    'and `--known` leaves them out of the result. `check-adapter`\ncan report them too.\n';
  return `# ${basename(target)}

This folder connects a Raft library to Whitewater. ${about}
${changed === null ? '' : `${changed}\n`}
${building}In this folder, run a campaign, and check that the library is connected correctly:

${command(`campaign --seeds ${SEEDS}${hasKnown(target) ? ` --known ${KNOWN}` : ''}`)}
${command('check-adapter')}
${hasKnown(target) ? bugs : ''}`;
}

function packageName(checkout: string): string {
  const manifest: unknown = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));
  return typeof manifest === 'object' && manifest !== null && 'name' in manifest
    ? String(manifest.name)
    : basename(checkout);
}

/** For a text between single quotes in a shell script. */
function quoted(path: string): string {
  return path.replaceAll("'", String.raw`'\''`);
}
