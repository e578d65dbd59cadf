import type { Locator, Page } from '@playwright/test'
import jsQR from 'jsqr'

/** Decodes the QR code on screen from a screenshot, as a phone camera would. */

/** A fake public origin. On localhost the app shows no QR code, because no phone could open the link. */
export const publicOrigin = { baseURL: 'https://faultline.example/' }

/** Serves the build at `publicOrigin` for every page in this browser context. */
export async function serveAtPublicOrigin(page: Page): Promise<void> {
  await page.context().route(`${publicOrigin.baseURL}**`, async (route) => {
    const { pathname } = new URL(route.request().url())
    const url = `http://127.0.0.1:${process.env['E2E_PORT']}${pathname}`
    try {
      // The server may close an idle connection just as it is reused.
      await route.fulfill({ response: await route.fetch({ url, maxRetries: 3 }) })
    } catch {
      // The page navigated away before the response arrived.
    }
  })
}

export const qrCode = (page: Page): Locator => page.getByRole('img', { name: /^QR code/ })

/** Returns the decoded text and the size of one QR module (square). */
export async function scanQrCode(page: Page) {
  const box = await qrCode(page).boundingBox()
  if (!box) throw new Error('no code is shown')
  const screenshot = (await page.screenshot({ clip: box })).toString('base64')
  const { pixels, width, height } = await page.evaluate(async (data) => {
    const bytes = Uint8Array.from(atob(data), (char) => char.codePointAt(0) ?? 0)
    const image = await createImageBitmap(new Blob([bytes], { type: 'image/png' }))
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d')
    if (!context) throw new Error('no canvas')
    context.drawImage(image, 0, 0)
    const imageData = context.getImageData(0, 0, image.width, image.height)
    // Return one string, because serializing a million numbers is slow.
    const text = Array.from(imageData.data, (byte) => String.fromCodePoint(byte)).join('')
    return { pixels: text, width: imageData.width, height: imageData.height }
  }, screenshot)
  const modules = Number((await qrCode(page).getAttribute('viewBox'))?.split(' ')[2])
  const decoded = jsQR(
    Uint8ClampedArray.from(pixels, (char) => char.codePointAt(0) ?? 0),
    width,
    height,
  )
  if (!decoded) throw new Error('The QR code cannot be decoded')
  return { text: decoded.data, modulePx: box.width / modules }
}
