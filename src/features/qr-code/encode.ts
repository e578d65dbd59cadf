import { encode } from 'uqr'
import { toShareUrl, shareLinkDeployment } from '../share/share-url.ts'

/** Capacity of a version 12 QR code (65×65) at level L. A denser code won't scan from the back of a room. */
export const MAX_QR_URL_BYTES = 367
const MAX_VERSION = 12

/** Width of the light margin around a code, in modules (ISO/IEC 18004 §9.1). */
const QUIET_ZONE = 4

/** Rows of modules, true for dark, with the quiet zone around them. */
export type QrModules = readonly (readonly boolean[])[]

export const utf8ByteLength = (url: string): number => new TextEncoder().encode(url).length

/** Encodes a URL, or returns `undefined` if too long. Prefers large modules to error correction, for projection. */
export function encodeQrCode(url: string): QrModules | undefined {
  if (utf8ByteLength(url) > MAX_QR_URL_BYTES) return undefined
  return encode(url, { ecc: 'L', boostEcc: true, maxVersion: MAX_VERSION, border: QUIET_ZONE }).data
}

/** Returns the dark modules as an SVG path, in module units. Each horizontal run is one rectangle. */
export function qrToSvgPath(modules: QrModules): string {
  const rectangles = modules.map((row, y) => {
    let path = ''
    for (let x = 0; x < row.length; x++) {
      if (!row[x]) continue
      const from = x
      while (row[x + 1]) x++
      path += `M${from} ${y}h${x + 1 - from}v1H${from}z`
    }
    return path
  })
  return rectangles.join('')
}

/** False if share links work only on this machine. */
export const isReachableFromPhones = shareLinkDeployment.reach !== 'machine' && shareLinkDeployment.reach !== 'nowhere'

export const fitsInQrCode = (link: string): boolean => utf8ByteLength(toShareUrl(link)) <= MAX_QR_URL_BYTES
