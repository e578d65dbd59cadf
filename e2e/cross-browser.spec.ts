import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test } from '@playwright/test'
import { root } from '../scripts/process.mjs'
import { createPuppeteerLauncher } from './cross-browser/puppeteer.ts'
import { checkHistoryInSingleFileBuild, runSmokeTest } from './cross-browser/smoke-test.ts'
import { startErrorProxy } from './cross-browser/error-proxy.ts'
import { launchWebKit } from './cross-browser/webkit.ts'
import { checkProgramLinks, solveFirstChallenge } from './cross-browser/workshop.ts'

/** Runs the same smoke test in every browser engine, at laptop and phone sizes. */

const folders = [...(process.env['PATH'] ?? '').split(delimiter), '/Applications/Firefox.app/Contents/MacOS']
const findExecutable = (...names: readonly string[]): string | undefined =>
  folders.flatMap((folder) => names.map((name) => join(folder, name))).find((path) => existsSync(path))

const sizes = [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
]

const engines = [
  {
    name: 'Chromium',
    path: process.env['CHROME_PATH'],
    launch: createPuppeteerLauncher('chrome'),
    packages: 'chromium',
  },
  {
    name: 'Firefox',
    path: process.env['FIREFOX_PATH'] ?? findExecutable('firefox', 'firefox-esr'),
    launch: createPuppeteerLauncher('firefox'),
    packages: 'firefox-esr',
  },
  {
    name: 'WebKit',
    path: findExecutable('xvfb-run') && findExecutable('WebKitWebDriver'),
    launch: launchWebKit,
    packages: 'webkit2gtk-driver and xvfb',
  },
]

for (const { name, path, launch, packages } of engines) {
  if (path === undefined) {
    test.skip(`${name} is not installed (Debian: ${packages}) @soak`, () => {})
    continue
  }
  test(`${name}: programs match the CLI, both served and in the single-file build @soak`, async ({ baseURL }) => {
    test.setTimeout(300_000)
    const proxy = await startErrorProxy(baseURL ?? '')
    const driver = await launch(path, { width: 1280, height: 720 })
    try {
      for (const url of [proxy.url, pathToFileURL(join(root, 'dist/faultline.html')).href]) {
        await solveFirstChallenge(driver, url)
        await checkProgramLinks(driver, url)
      }
      expect(proxy.errors).toEqual([])
    } finally {
      await driver.close()
      proxy.close()
    }
  })
  for (const size of sizes) {
    const { width, height } = size
    test(`${name}, ${width} × ${height}: runs match the CLI, and the UI works @soak`, async ({ baseURL }) => {
      test.setTimeout(300_000)
      const proxy = await startErrorProxy(baseURL ?? '')
      const driver = await launch(path, size)
      try {
        await runSmokeTest(driver, proxy.url)
        await checkHistoryInSingleFileBuild(driver)
        expect(proxy.errors).toEqual([])
      } finally {
        await driver.close()
        proxy.close()
      }
    })
  }
}
