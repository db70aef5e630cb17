/** Names and comments for generated source code. */

/** The lines of each generated part of a file, by the name of the part. */
export type Parts = { readonly [name: string]: readonly string[] };

const COLUMNS = 120;

/** `changeMembers` and `change-members` become `change_members`. */
export function snakeCase(name: string): string {
  return name.replace(/-|(?=[A-Z])/g, '_').toLowerCase();
}

export function upperCase(name: string): string {
  return snakeCase(name).toUpperCase();
}

export function pascalCase(name: string): string {
  return name.replace(/(?:^|-)(.)/g, (_, letter: string) => letter.toUpperCase());
}

/** Breaks a text into lines that each start with `prefix`. */
export function wrapped(prefix: string, text: string, nextPrefix = prefix): string[] {
  const [first, ...words] = text.split(' ');
  const lines: string[] = [];
  let line = `${prefix}${first ?? ''}`;
  for (const word of words) {
    const fits = line.length + 1 + word.length <= COLUMNS;
    if (!fits) lines.push(line);
    line = fits ? `${line} ${word}` : `${nextPrefix}${word}`;
  }
  return [...lines, line];
}

/** A comment of C or TypeScript, on one line if it fits. */
export function blockComment(indent: string, opening: '/*' | '/**', text: string): string[] {
  const line = `${indent}${opening} ${text} */`;
  if (line.length <= COLUMNS) return [line];
  return [`${indent}${opening}`, ...wrapped(`${indent} * `, text), `${indent} */`];
}
