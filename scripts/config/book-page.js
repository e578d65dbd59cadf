/// <reference lib="dom" />
/** The document around a page of the book, whether it is built or served while developing. */
import { fileURLToPath } from 'node:url'

/** The Markdown file that is served as `book/<name>.md`. @param {string} name */
export const sourceOf = (name) =>
  fileURLToPath(new URL(`../../src/content/essays/${name === 'format' ? 'README' : name}.md`, import.meta.url))

/** What the address asks for, before anything is painted. It is written out as text, and knows nothing but the document. */
function asked() {
  const query = new URLSearchParams(location.search)
  const { dataset } = document.documentElement
  const theme = query.get('theme')
  if (theme === 'light' || theme === 'dark') dataset['theme'] = theme
  if (query.get('embed') === '1') dataset['embed'] = query.has('figure') ? 'figure' : 'chapter'
}

export const earlyScript = `(${asked.toString()})()`

/** @param {string} text */
const escaped = (text) => text.replaceAll(/[&<"]/g, (sign) => `&#${sign.charCodeAt(0)};`)

/**
 * @param {{ title: string, description: string, body: string, cast?: object }} page as `src/features/book/static/pages.tsx` makes it
 * @param {string} head HTML: its policy, and what it loads
 */
export const documentOf = ({ title, description, body, cast }, head) => `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
${head}
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escaped(title)}</title>
<meta name="description" content="${escaped(description)}">
<meta property="og:type" content="article">
<meta property="og:title" content="${escaped(title)}">
<meta property="og:description" content="${escaped(description)}">
<link rel="icon" type="image/svg+xml" href="../icon.svg">
<script>${earlyScript}</script>
</head>
<body>
${body}
${cast ? `<script type="application/json" id="cast">${JSON.stringify(cast).replaceAll('<', String.raw`\u003c`)}</script>` : ''}
</body>
</html>
`
