/**
 * The data of a run's page: plain JSON in an element of the page. The page parses and checks it like any
 * other input.
 */

/** The id of the element that contains the data. */
export const PAGE_DATA_ID = 'whitewater-run';

export interface PageData {
  /** The case, as in its file. The page runs it. Null if the page shows a recording. */
  readonly case: unknown;
  /**
   * The recording of a run, if its system is not a built-in one. It is the JSON of `packRecording`, compressed
   * with gzip and encoded in base64.
   */
  readonly recording: string | null;
  /**
   * The module of the recorded system, as the body of a CommonJS module. The page uses it to continue the run.
   * Absent if the page cannot contain it.
   */
  readonly code?: string;
  /**
   * The same for a library that was compiled to WebAssembly: its module, compressed with gzip and encoded in base64.
   */
  readonly wasm?: string;
  /** Why the page contains no code, as the end of a sentence. */
  readonly withoutCode?: string;
  /** The command that repeats the run. Empty if there is none. */
  readonly command: string;
  /** The digest of the run, as computed by the program that wrote the page. */
  readonly digest: string;
}
