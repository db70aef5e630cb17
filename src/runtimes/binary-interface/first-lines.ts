const SHOWN_LINES = 8;

/** Shortens what a library has printed before it failed. Native programs usually say first what went wrong. */
export function firstLines(text: string): string {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
    .slice(0, SHOWN_LINES)
    .join(' | ');
}
