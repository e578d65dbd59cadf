import { join } from 'node:path'
import type { Page } from '@playwright/test'
import type * as D3 from 'd3-selection'
import { root } from '../scripts/process.mjs'
import { percentile, measureFrameWorkMs } from './frame-profiler.ts'

/** The number of circles in the reference animation. Do not change it: frame budgets are relative to it. */
const ELEMENT_COUNT = 150

/** Returns the p95 frame time of a fixed D3 animation, as a measure of how fast the machine is right now. */
export async function measureReferenceFrameMs(page: Page): Promise<number> {
  await page.goto('about:blank')
  await page.setContent('<svg width="1000" height="600"></svg>')
  await page.addScriptTag({ path: join(root, 'node_modules/d3-selection/dist/d3-selection.min.js') })
  await page.evaluate((count) => {
    const { d3 } = globalThis as unknown as { d3: typeof D3 }
    const groups = d3
      .select('svg')
      .selectAll('g')
      .data(Array.from({ length: count }, (_, i) => i))
      .join('g')
    groups.append('circle').attr('r', 9)
    const labels = groups.append('text')
    const draw = (now: number): void => {
      groups.attr('transform', (i) => `translate(${500 + 400 * Math.sin(now / 1000 + i)},${4 * i})`)
      labels.text((i) => Math.round(now / 100) + i)
      requestAnimationFrame(draw)
    }
    requestAnimationFrame(draw)
  }, ELEMENT_COUNT)
  await page.waitForTimeout(500)
  return percentile(await measureFrameWorkMs(page, 2), 0.95)
}
