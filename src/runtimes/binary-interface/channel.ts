/** How a foreign library is called: in this process, or in another one. */
export interface Channel {
  /** Counts how often the library was loaded. Earlier nodes do not exist any more. */
  readonly life: number;
  /** Sends a request and waits for the answer. Throws a `LibraryFailure` if there is none. */
  call(request: Uint8Array, length: number): Answered;
}

/** The answer is the first `length` bytes. The memory is used again by the next call. */
export interface Answered {
  readonly bytes: Uint8Array;
  readonly length: number;
}

/**
 * The library has crashed, has not returned, or has reported that it can't continue. This is a finding about the
 * library.
 */
export class LibraryFailure extends Error {
  override readonly name = 'LibraryFailure';
  readonly source = 'docs/reference/api/libraries.md: a library handles every event';
}

/** The library has not returned in time, or has used too much memory. */
export class LibraryOverrun extends Error {
  override readonly name = 'LibraryOverrun';
}

/** The library can't be used at all, for example because its file is missing. */
export class LoadFailure extends Error {
  override readonly name = 'LoadFailure';
}

/** Makes the first call of a library, which describes it. A library that fails this call can't be used. */
export function firstCall<T>(call: () => T): T {
  try {
    return call();
  } catch (error) {
    throw error instanceof Error && !(error instanceof LoadFailure) ? new LoadFailure(error.message) : error;
  }
}

/** Adds the library and the event to the message of an error. */
export function located(error: unknown, library: string, event: string): unknown {
  if (error instanceof Error) error.message = `${library}, event ${event}: ${error.message}`;
  return error;
}
