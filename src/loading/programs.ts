/** Loads the program of a Maelstrom node, whatever its language. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { loadGoProgram } from '../runtimes/go/go-program.ts';
import { type JavaScriptProgram, loadJavaScript } from '../runtimes/javascript/load-javascript.ts';
import { nativeProgram } from '../runtimes/process/native-program.ts';
import { ProgramLoadError } from '../runtimes/program.ts';
import type { MaelstromProgram } from '../systems/maelstrom/system.ts';

/** Throws a `ProgramLoadError` that says what to do instead. */
export async function loadProgram(file: string): Promise<MaelstromProgram> {
  if (statSync(file).isDirectory()) throw new ProgramLoadError('this is a folder; give the program in it');
  const bytes = readFileSync(file);
  if (/\.[cm]?[jt]s$/.test(file)) {
    const program = await loadScript(file, bytes.toString('latin1', 0, bytes.indexOf('\n')));
    if (program !== null) return { program, isRepeatable: true };
  }
  if (file.endsWith('.wasm') || bytes.toString('latin1', 0, 4) === '\0asm') {
    return { program: loadGoProgram(bytes), isRepeatable: true };
  }
  if (/\.(go|c|cc|cpp|rs|java|clj)$/.test(file)) {
    throw new ProgramLoadError(
      `this is source code; ${file.endsWith('.go') ? BUILD_GO : 'compile it, and give the program'}`,
    );
  }
  const program = nativeProgram(file);
  checkTarget(bytes);
  return { program, isRepeatable: false };
}

/** The first bytes of executable files, in hexadecimal digits. */
const TARGETS = [
  ['7f454c46', 'Linux'],
  ['cffaedfe', 'macOS'],
  ['cafebabe', 'macOS'],
  ['4d5a', 'Windows'],
  ['2321', 'any'],
] as const;

/** The processors that Linux programs name in their header, and the values of `process.arch` that execute them. */
const PROCESSORS = new Map<number, { readonly name: string; readonly runsOn: readonly string[] }>([
  [0x03, { name: 'x86', runsOn: ['ia32', 'x64'] }],
  [0x3e, { name: 'amd64', runsOn: ['x64'] }],
  [0x28, { name: 'arm', runsOn: ['arm', 'arm64'] }],
  [0xb7, { name: 'arm64', runsOn: ['arm64'] }],
  [0xf3, { name: 'riscv64', runsOn: ['riscv64'] }],
]);
const PROCESSOR_OFFSET = 18;

function checkTarget(bytes: Buffer): void {
  const start = bytes.toString('hex', 0, 4);
  const target = TARGETS.find(([magic]) => start.startsWith(magic))?.[1];
  if (target === undefined) {
    throw new ProgramLoadError('a script must name its interpreter in the first line, such as #!/usr/bin/env python3');
  }
  if (target === 'any') {
    checkInterpreter(bytes.toString('utf8', 0, 256).split('\n')[0] ?? '');
    return;
  }
  if (target !== (process.platform === 'darwin' ? 'macOS' : 'Linux')) throw builtFor(target);
  const processor =
    target === 'Linux' && bytes.length >= PROCESSOR_OFFSET + 2
      ? PROCESSORS.get(bytes.readUInt16LE(PROCESSOR_OFFSET))
      : undefined;
  if (processor?.runsOn.includes(process.arch) === false) throw builtFor(`Linux on ${processor.name}`);
}

function builtFor(target: string): ProgramLoadError {
  return new ProgramLoadError(
    `it was built for ${target}; compile it on this computer, or if it is written in Go, ${BUILD_GO}`,
  );
}

function checkInterpreter(firstLine: string): void {
  if (firstLine.endsWith('\r')) {
    throw new ProgramLoadError(
      "its first line ends with a Windows line break, so its interpreter can't be found; " +
        "convert it with: perl -pi -e 's/\\r$//' FILE",
    );
  }
  const [, interpreter] = /^#!\s*(\/\S+)/.exec(firstLine) ?? [];
  if (interpreter !== undefined && !existsSync(interpreter)) {
    throw new ProgramLoadError(
      `its first line names the interpreter ${interpreter}, which does not exist; install it, or correct this line`,
    );
  }
}

/** What only Deno and Bun have, such as a loop over the lines of the input, and modules from addresses. */
const OTHER_RUNTIMES = ['Deno.', 'Bun.', ' of console)', 'require("https:'];

/** Returns null if the program needs Deno or Bun, which its first line names. */
async function loadScript(file: string, firstLine: string): Promise<JavaScriptProgram | null> {
  if (!/^#!.*\b(?:deno|bun)\b/.test(firstLine)) return await loadJavaScript(file);
  try {
    const program = await loadJavaScript(file);
    return OTHER_RUNTIMES.some(program.mentions) ? null : program;
  } catch (error) {
    // Deno has registries of its own.
    if (error instanceof ProgramLoadError) return null;
    throw error;
  }
}

const BUILD_GO = 'build it with: GOOS=js GOARCH=wasm go build -o node.wasm .';
