import { launch, type KeyInput } from 'puppeteer-core'
import type { WindowSize, BrowserDriver } from './driver.ts'

export const createPuppeteerLauncher =
  (browser: 'chrome' | 'firefox') =>
  async (executablePath: string, size: WindowSize): Promise<BrowserDriver> => {
    const instance = await launch({
      browser,
      executablePath,
      headless: true,
      // The test's timeout guards against a hang.
      timeout: 0,
      defaultViewport: size,
      ...(browser === 'chrome' && { args: ['--no-sandbox', '--disable-gpu', '--font-render-hinting=none'] }),
    })
    const page = await instance.newPage()
    page.setDefaultTimeout(0)
    const locate = (xpath: string) => page.locator(`::-p-xpath(${xpath})`)
    return {
      goto: async (url) => {
        await page.goto(url)
      },
      click: (xpath) => locate(xpath).click(),
      type: async (characters) => {
        for (const key of characters) await page.keyboard.press(key as KeyInput)
      },
      evaluate: (fn, ...args) => page.evaluate(`(${String(fn)})(...${JSON.stringify(args)})`) as Promise<never>,
      resize: (next) => page.setViewport(next),
      screenshot: async () => Buffer.from(await page.screenshot()),
      close: () => instance.close(),
    }
  }
