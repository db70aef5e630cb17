/**
 * A page as a single HTML document. It loads no other files, so it can be opened from a disk, sent by mail
 * and printed. It follows the reader's choice of a light or dark theme. Its only script makes the copy
 * buttons work.
 */
import { COPY_SCRIPT, COPY_SCRIPT_HASH } from './copy-button.ts';
import { html, type Markup, markupText, trustedMarkup } from './markup.ts';
import { PAGE_STYLE } from './page-style.ts';

export interface HtmlPage {
  readonly title: string;
  /** The content of the `<main>` element. */
  readonly body: Markup;
  /**
   * Styles that this page needs in addition to those of all pages. They must not contain text from outside.
   */
  readonly style?: string;
}

/**
 * The page may use its own styles, embedded images and the one script. The browser blocks everything else,
 * even if a name contained HTML that was not escaped.
 */
const POLICY =
  `default-src 'none'; script-src '${COPY_SCRIPT_HASH}'; style-src 'unsafe-inline'; ` +
  `img-src data:; base-uri 'none'; form-action 'none'`;

export function htmlPage({ title, body, style = '' }: HtmlPage): string {
  return markupText(
    html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<title>${title}</title>
<link rel="icon" href="data:,">
<style>${trustedMarkup(PAGE_STYLE)}${trustedMarkup(style)}</style>
</head>
<body>
<main>
${body}
</main>
<script>${trustedMarkup(COPY_SCRIPT)}</script>
</body>
</html>
`,
  );
}
