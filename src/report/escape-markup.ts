/**
 * Escapes text for HTML, SVG and XML. All text in markup must pass through this file, because cases can
 * contain any characters.
 */

/** The result can be used inside an element, and in an attribute with single or double quotes. */
export function escapeMarkup(text: string): string {
  return text.replaceAll(UNFIT, (character) => ENTITIES.get(character) ?? '\u{fffd}');
}

/**
 * Characters with a meaning in markup, and characters that XML 1.0 does not allow in any form: control
 * characters and halves of surrogate pairs.
 */
// eslint-disable-next-line no-control-regex -- matches control characters on purpose
const UNFIT = /[&<>"'\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f\ufffe\uffff\p{Cs}]/gu;

const ENTITIES: ReadonlyMap<string, string> = new Map([
  ['&', '&amp;'],
  ['<', '&lt;'],
  ['>', '&gt;'],
  ['"', '&quot;'],
  ["'", '&#39;'],
]);
