/**
 * Makes text from users' files and systems safe to print on one line of a report.
 */

/**
 * Escapes control characters, line breaks and characters that change the direction of text. Otherwise a key
 * such as `\n::error::` could start a line that a CI system executes as a command, and an escape sequence
 * could reach the terminal.
 */
export function printable(text: string): string {
  return text.replace(/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu, escaped);
}

function escaped(character: string): string {
  const short = { '\n': '\\n', '\r': '\\r', '\t': '\\t' }[character];
  const code = character.charCodeAt(0);
  return (
    short ?? (code < 0x100 ? `\\x${code.toString(16).padStart(2, '0')}` : `\\u${code.toString(16).padStart(4, '0')}`)
  );
}
