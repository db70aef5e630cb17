/** The codes of the characters that have a meaning in EDN, and their classes. */

const TAB = 9;
const SPACE = 32;
export const QUOTE = 34;
export const HASH = 35;
export const OPEN_LIST = 40;
export const CLOSE_LIST = 41;
const COMMA = 44;
export const SEMICOLON = 59;
export const OPEN_VECTOR = 91;
export const BACKSLASH = 92;
export const CLOSE_VECTOR = 93;
export const OPEN_MAP = 123;
export const CLOSE_MAP = 125;

export function isDigit(code: number): boolean {
  return code >= 48 && code <= 57;
}

export function isBlank(code: number): boolean {
  return (
    code === SPACE || code === COMMA || (code >= TAB && code <= 13) || code === 0x85 || code === 0xa0 || code === 0xfeff
  );
}

/** 1 for the code of each character that ends a word. */
const DELIMITERS = new Uint8Array(256);
for (const character of ' ,\t\n\v\f\r\u0085\u00a0"();[]{}') DELIMITERS[character.charCodeAt(0)] = 1;

export function isDelimiter(code: number): boolean {
  return DELIMITERS[code] === 1 || code === 0xfeff;
}
