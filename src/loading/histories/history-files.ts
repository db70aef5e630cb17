/** Reads recorded histories from files, or from the folder of a test that Jepsen stored. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { printable } from '../../base/printable.ts';
import { failure, reasonOf, usageError } from '../../io/exit.ts';

/** The size limit. It is close to the maximum length of a string in JavaScript. */
const HISTORY_FILE_BYTES = 500 * 1024 * 1024;
/** The files of a stored test that contain its history. The first existing one is used. */
const STORED: readonly string[] = ['history.edn', 'history.txt', 'jepsen.log'];

/** Returns the file to read. For a folder, this is the history in it or in its subfolder `latest`. */
export function historyFileAt(path: string): string {
  if (!isFolder(path)) return path;
  const folder = existsSync(join(path, 'latest')) ? join(path, 'latest') : path;
  const found = STORED.find((name) => existsSync(join(folder, name)));
  if (found !== undefined) return join(folder, found);
  const names = readdirSync(folder).slice(0, 5).join(', ');
  throw failure(
    `${printable(path)}: the folder contains no history (${STORED.join(', ')}); ` +
      `it has ${printable(names === '' ? 'no files' : names)}`,
  );
}

export function sizeOf(file: string): number {
  return attempt(file, () => statSync(file).size);
}

/** Returns the text of a file in UTF-8 or UTF-16. */
export function readHistoryFile(file: string): string {
  if (sizeOf(file) > HISTORY_FILE_BYTES) {
    throw usageError(
      `${printable(file)}: too large; a history can have at most ${HISTORY_FILE_BYTES / (1024 * 1024)} MB. ` +
        'Any part from the beginning can be judged by itself',
    );
  }
  const bytes = attempt(file, () => readFileSync(file));
  if (isStoredTest(file, bytes)) {
    const beside = STORED.find((name) => existsSync(join(dirname(file), name)));
    const other = beside === undefined ? 'the history.edn of the same test' : join(dirname(file), beside);
    throw usageError(`${printable(file)}: this is Jepsen's binary format; give ${printable(other)} instead`);
  }
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) {
    throw usageError(`${printable(file)}: the file is compressed; decompress it first, for example with gunzip`);
  }
  const encoding = encodingOf(bytes);
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    const before = new TextDecoder(encoding).decode(bytes).split('\uFFFD', 1).join('');
    throw usageError(
      `${printable(file)}: line ${before.split('\n').length}: ` +
        `not valid ${encoding.toUpperCase()}; save the file as UTF-8`,
    );
  }
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}

/** Whether this is Jepsen's binary format: `test.jepsen`, or `test.fressian` of earlier versions. */
function isStoredTest(file: string, bytes: Uint8Array): boolean {
  return (
    /\.(jepsen|fressian)$/.test(basename(file)) || new TextDecoder('latin1').decode(bytes.subarray(0, 6)) === 'JEPSEN'
  );
}

/** Detects the encoding by the byte order mark, or by zero bytes next to the first characters. */
function encodingOf([first, second, third, fourth]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0 && third !== 0 && fourth === 0)) {
    return 'utf-16le';
  }
  return (first === 0xfe && second === 0xff) || (first === 0 && second !== 0 && third === 0) ? 'utf-16be' : 'utf-8';
}

function attempt<T>(file: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw failure(
      `${printable(file)}: cannot be read (${printable(reasonOf(error))}); give the file of a recorded history`,
    );
  }
}
