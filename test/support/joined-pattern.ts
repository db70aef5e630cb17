/** Joins the parts of a regular expression that is too long for one line. The flags are those of the last part. */
export function joinedPattern(...parts: readonly RegExp[]): RegExp {
  return new RegExp(parts.map(({ source }) => source).join(''), parts.at(-1)?.flags);
}
