let fontCss: Promise<string> | undefined

/** Returns CSS with the page's loaded fonts inlined as data URLs, for exported images. Cached. */
export const getEmbeddedFontCss = (): Promise<string> => (fontCss ??= buildFontCss())

async function buildFontCss(): Promise<string> {
  const inUse = new Set([...document.fonts].filter(({ status }) => status === 'loaded').map(fontKey))
  const rules = [...document.styleSheets]
    .flatMap(({ cssRules }) => [...cssRules])
    .filter((rule) => rule instanceof CSSFontFaceRule)
    .filter(({ style }) => {
      const family = style.getPropertyValue('font-family')
      return inUse.has(fontKey({ family, unicodeRange: style.getPropertyValue('unicode-range') }))
    })
  const faces = await Promise.all(rules.map(inlineFontFace))
  return faces.join('\n')
}

/** Identifies a font file. Each family is split into several files by Unicode range. */
const fontKey = ({ family, unicodeRange }: Pick<FontFace, 'family' | 'unicodeRange'>): string =>
  `${family} ${unicodeRange}`.replaceAll(/["'\s]/g, '').toLowerCase()

const woffSignature = btoa('wOF')

/** Returns a `@font-face` rule with the font file embedded as a data URL, or '' if the download fails. */
async function inlineFontFace({ style, parentStyleSheet }: CSSFontFaceRule): Promise<string> {
  const [, url] = /url\("?([^")]+)"?\)/.exec(style.getPropertyValue('src')) ?? []
  if (url === undefined) return ''
  try {
    const response = await fetch(new URL(url, parentStyleSheet?.href ?? document.baseURI))
    const font = btoa(
      Array.from(new Uint8Array(await response.arrayBuffer()), (byte) => String.fromCharCode(byte)).join(''),
    )
    // The response may be an error page or a Wi-Fi login page.
    if (!font.startsWith(woffSignature)) return ''
    const family = style.getPropertyValue('font-family').replaceAll('"', "'")
    const weight = style.getPropertyValue('font-weight')
    return `@font-face{font-family:${family};font-weight:${weight};src:url(data:font/woff2;base64,${font}) format('woff2')}`
  } catch {
    return ''
  }
}
