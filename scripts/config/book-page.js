/// <reference lib="dom" />
/** The HTML document around a book page, for both the build and the dev server. */
import { fileURLToPath } from 'node:url'

/**
 * Returns the path of the Markdown file that is served as `book/<name>.md`.
 * @param {string} name
 */
export const getMarkdownPath = (name) =>
  fileURLToPath(new URL(`../../src/content/essays/${name === 'format' ? 'README' : name}.md`, import.meta.url))

/** Applies `?theme` and `?embed` before the first paint. Serialized to text, so it must be self-contained. */
function applyQueryParams() {
  const query = new URLSearchParams(location.search)
  const { dataset } = document.documentElement
  const theme = query.get('theme')
  if (theme === 'light' || theme === 'dark') dataset['theme'] = theme
  if (query.get('embed') === '1') dataset['embed'] = query.has('figure') ? 'figure' : 'chapter'
}

export const inlineHeadScript = `(${applyQueryParams.toString()})()`

/** @param {string} text */
const escapeHtml = (text) => text.replaceAll(/[&<"]/g, (char) => `&#${char.charCodeAt(0)};`)

/**
 * @param {{ title: string, description: string, body: string, figureData?: object }} page the result of `renderBookPage`
 * @param {string} head HTML for the CSP, scripts and styles
 */
export const renderBookDocument = ({ title, description, body, figureData }, head) => `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
${head}
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escapeHtml(title)}</title>
<meta name="description" content="${escapeHtml(description)}">
<meta property="og:type" content="article">
<meta property="og:title" content="${escapeHtml(title)}">
<meta property="og:description" content="${escapeHtml(description)}">
<link rel="icon" type="image/svg+xml" href="../icon.svg">
<script>${inlineHeadScript}</script>
</head>
<body>
${body}
${figureData ? `<script type="application/json" id="cast">${JSON.stringify(figureData).replaceAll('<', String.raw`\u003c`)}</script>` : ''}
</body>
</html>
`
