/** Some browsers fetch what they save a little later. */
const KEPT_MS = 10_000

/** Hands a text to the browser as a file to save. */
export const saveFile = (name: string, text: string, type: string): void => saveBlob(name, new Blob([text], { type }))

export function saveBlob(name: string, blob: Blob): void {
  const url = URL.createObjectURL(blob)
  const anchor = document.createElement('a')
  anchor.href = url
  anchor.download = name
  anchor.click()
  setTimeout(() => URL.revokeObjectURL(url), KEPT_MS)
}

export type PictureKind = 'svg' | 'png'

/** `svg`: what such a file says. */
export const savePicture = async (name: string, svg: string, kind: PictureKind): Promise<void> =>
  kind === 'png' ? saveBlob(name, await toPng(svg)) : saveFile(name, svg, 'image/svg+xml')

/** An SVG file as pixels. Throws where the browser cannot read it. */
export async function imageOf(svg: string): Promise<HTMLImageElement> {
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

/** Twice as fine as the screen's pixels: for print. */
const FINE = 2

async function toPng(svg: string): Promise<Blob> {
  const image = await imageOf(svg)
  const canvas = new OffscreenCanvas(image.width * FINE, image.height * FINE)
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
  return canvas.convertToBlob({ type: 'image/png' })
}

/** Letters and digits of any script, so that every system takes it. */
export function fileNameOf(name: string, ending = 'json'): string {
  const words = name.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []
  return `${['faultline', ...words].join('-')}.${ending}`
}
