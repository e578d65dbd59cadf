import { launch, type KeyInput } from 'puppeteer-core'
import type { Size, Visitor } from './visitor.ts'

export const visitIn =
  (browser: 'chrome' | 'firefox') =>
  async (executablePath: string, size: Size): Promise<Visitor> => {
    const window = await launch({
      browser,
      executablePath,
      headless: true,
      defaultViewport: size,
      ...(browser === 'chrome' && { args: ['--no-sandbox'] }),
    })
    const page = await window.newPage()
    const at = (place: string) => page.locator(`::-p-xpath(${place})`)
    return {
      go: async (address) => {
        await page.goto(address)
      },
      click: (place) => at(place).click(),
      type: async (characters) => {
        for (const key of characters) await page.keyboard.press(key as KeyInput)
      },
      ask: (look, ...given) => page.evaluate(`(${String(look)})(...${JSON.stringify(given)})`) as Promise<never>,
      leave: () => window.close(),
    }
  }
