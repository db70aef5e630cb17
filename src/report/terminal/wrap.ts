/** Breaks lines of text for terminals. */
import { printable } from '../../base/printable.ts';

/**
 * Breaks a text between words, so that no line is longer than `width` unless a single word is. Control
 * characters are escaped, because messages may contain text from users' files and systems. Colours must
 * therefore be added afterwards.
 */
export function wrap(text: string, width: number): readonly string[] {
  return breakLines(printable(text), width);
}

/** Breaks a text in the same way, but without escaping anything. */
export function breakLines(text: string, width: number): readonly string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ')) {
    if (line !== '' && line.length + 1 + word.length > width) {
      lines.push(line);
      line = word;
    } else {
      line = line === '' ? word : `${line} ${word}`;
    }
  }
  lines.push(line);
  return lines;
}

/** The same as `wrap`, with every line indented. */
export function indented(text: string, width: number, indent = '  '): readonly string[] {
  return wrap(text, width - indent.length).map((line) => `${indent}${line}`);
}
