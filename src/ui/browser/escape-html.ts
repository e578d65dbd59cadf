import { toXmlSafeText } from '../../core/engine/xml-safe-text.ts'

/** As text and values of attributes stand in HTML, SVG and XML. */
export const escaped = (text: string): string =>
  toXmlSafeText(text).replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;')
