/** Receives the messages of long work, which prints nothing itself. */
export interface Messages {
  /** Receives information that is not part of the result. */
  readonly note: (message: string) => void;
  /** Receives a problem that does not stop the work at once. */
  readonly warn: (message: string) => void;
}
