/** Delay before the object URL is revoked, because some browsers start the download late. */
const REVOKE_DELAY_MS = 10_000

export const downloadText = (name: string, text: string, type: string): void =>
  downloadBlob(name, new Blob([text], { type }))

export function downloadBlob(name: string, blob: Blob): void {
  const url = URL.createObjectURL(blob)
  const anchor = document.createElement('a')
  anchor.href = url
  anchor.download = name
  anchor.click()
  setTimeout(() => URL.revokeObjectURL(url), REVOKE_DELAY_MS)
}

export type ImageFormat = 'svg' | 'png'

export const downloadSvgAsImage = async (name: string, svg: string, format: ImageFormat): Promise<void> =>
  format === 'png' ? downloadBlob(name, await toPng(svg)) : downloadText(name, svg, 'image/svg+xml')

/** Decodes SVG markup into an image element. Rejects if the browser cannot parse it. */
export async function loadSvgImage(svg: string): Promise<HTMLImageElement> {
  const url = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }))
  try {
    const image = new Image()
    image.src = url
    await image.decode()
    return image
  } finally {
    URL.revokeObjectURL(url)
  }
}

/** Scale factor for PNG exports, so that they are sharp in print. */
const PNG_SCALE = 2

async function toPng(svg: string): Promise<Blob> {
  const image = await loadSvgImage(svg)
  const canvas = new OffscreenCanvas(image.width * PNG_SCALE, image.height * PNG_SCALE)
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
  return canvas.convertToBlob({ type: 'image/png' })
}

/** Builds a portable file name, `faultline-<words>.<extension>`, from the letters and digits of `name`. */
export function toSafeFileName(name: string, extension = 'json'): string {
  const words = name.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []
  return `${['faultline', ...words].join('-')}.${extension}`
}
