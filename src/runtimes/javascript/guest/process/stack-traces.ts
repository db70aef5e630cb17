/** The text of `error.stack`. It names the files of the program, and is the same in all versions of Node.js. */
import { host } from '../host.ts';

interface Place {
  getFileName(): string | null | undefined;
  getLineNumber(): number | null;
  getColumnNumber(): number | null;
  getFunctionName(): string | null;
  isConstructor(): boolean;
}

const PROGRAM = 'whitewater:program';

export function installStackTraces(): void {
  Reflect.set(Error, 'prepareStackTrace', (error: Error, places: readonly Place[]): string => {
    const frames = places.filter((place) => place.getFileName() === PROGRAM).map(frameOf);
    return [headOf(error), ...frames.filter((frame) => frame !== null)].join('\n    at ');
  });
}

function headOf(error: Error): string {
  try {
    return String(error);
  } catch {
    return 'Error';
  }
}

/** Null: a part of the bundle that is in no file. */
function frameOf(place: Place): string | null {
  const name = place.getFunctionName();
  const where = host.placeOf(place.getLineNumber() ?? 1, place.getColumnNumber() ?? 1);
  if (where === null) return null;
  return name === null || name === '' ? where : `${place.isConstructor() ? 'new ' : ''}${name} (${where})`;
}
