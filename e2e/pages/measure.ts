import { expect, type Page } from '@playwright/test'
import axe from 'axe-core'

/** What can be measured on any screen, whatever is on it. */

/** What axe finds in a part of the page, by all its rules or by some: `color-contrast: <span …>`. */
export async function violations(page: Page, part = 'html', rules?: string[]): Promise<readonly string[]> {
  // Half a megabyte, which stays until the page is left.
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source)
  const options: axe.RunOptions = { resultTypes: ['violations'], ...(rules && { runOnly: rules }) }
  const found = await page.evaluate(
    ([selector, asked]) => (window as unknown as { axe: typeof axe }).axe.run(selector, asked),
    [part, options] as const,
  )
  return found.violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join('\n')}`)
}

/** Nothing is beyond the screen, and nothing that can be pressed is too small for a finger. */
export async function expectWithinReach(page: Page, state: string): Promise<void> {
  const found = await page.evaluate(() => {
    const { scrollWidth, scrollHeight } = document.documentElement
    // Marks of a chart are as close as what they stand for, and lists tell the same; links in a sentence are as high as it.
    const spared = '.cell, .chart *, .many-bars *, p a'
    const small = [...document.querySelectorAll('button, a, summary, select, input, textarea')]
      .filter((control) => !control.matches('[type=checkbox], [type=radio], [type=file]'))
      .filter((control) => !control.matches(spared) && control.checkVisibility())
      .map((control) => ({ control, box: control.getBoundingClientRect() }))
      .filter(({ box }) => box.width > 1 && (box.width < 43.9 || (box.height < 43.9 && box.height > 1)))
    return {
      tooWide: Math.max(0, scrollWidth - innerWidth),
      tooHigh: Math.max(0, scrollHeight - innerHeight),
      small: small.map(({ control }) => control.outerHTML.slice(0, 120)),
    }
  })
  expect(found, state).toEqual({ tooWide: 0, tooHigh: 0, small: [] })
}

/** Whether what has the focus can be seen, and that it has it: `seen`, its markup if not, or `end` after the last stop of Tab. */
export const focusedIs = (page: Page): Promise<string> =>
  page.evaluate(() => {
    const at = document.activeElement
    if (!at || at === document.body) return 'end'
    const { top, bottom, left, right } = at.getBoundingClientRect()
    const bar = document.querySelector('.page-timeline')
    const floor = bar && !bar.contains(at) ? bar.getBoundingClientRect().top : innerHeight
    const isSeen = bottom > 0 && top < floor && right > 0 && left < innerWidth
    // On the ring for now, where the slider is. A sign for a radio button carries its outline.
    const ring = at.querySelector('.lanes-now')
    const { outlineStyle, outlineWidth } = ring ? getComputedStyle(ring, '::after') : getComputedStyle(at)
    const isMarked = outlineStyle !== 'none' && parseFloat(outlineWidth) >= 2
    // On the stage a ring of its own is drawn.
    const isDrawn = at.closest('svg.stage') !== null
    return isSeen && (isMarked || isDrawn) ? 'seen' : at.outerHTML.slice(0, 120)
  })

/** The words and nodes that what is told for a moment lies on. */
export const underTheToast = (page: Page): Promise<readonly string[]> =>
  page.evaluate(() => {
    const over = document.querySelector('.toast > div')?.getBoundingClientRect()
    // Then the sentence says it.
    if (!over) return []
    const isUnder = ({ left, right, top, bottom, width }: DOMRect) =>
      width > 1 && left < over.right && over.left < right && top < over.bottom && over.top < bottom
    const hidden: string[] = []
    for (const part of document.querySelectorAll('.stage .node, .page-caption, .answers')) {
      const texts = document.createTreeWalker(part, NodeFilter.SHOW_TEXT)
      while (texts.nextNode()) {
        const range = document.createRange()
        range.selectNode(texts.currentNode)
        const isShown = texts.currentNode.parentElement?.checkVisibility({ visibilityProperty: true })
        if (isShown && [...range.getClientRects()].some(isUnder)) hidden.push(range.toString())
      }
    }
    return hidden
  })

/** Controls that stand out of the header, of the timeline, or of the tools of time, whatever the language. */
export async function beyondTheBars(page: Page): Promise<readonly string[]> {
  const tools = page.locator('.page-timeline .timeline-tools')
  await tools.locator('> button').click()
  await tools.locator('fieldset fieldset').last().waitFor()
  return page.evaluate(() =>
    ['.page-header', '.page-timeline', '.page-timeline .timeline-tools > fieldset'].flatMap((bar) => {
      const { left, right } = document.querySelector(bar)!.getBoundingClientRect()
      return [...document.querySelectorAll(`${bar} :is(button, fieldset)`)]
        .filter((control) => control.checkVisibility())
        .filter((control) => {
          const box = control.getBoundingClientRect()
          return box.right > Math.min(right, innerWidth) || box.left < left
        })
        .map((control) => control.outerHTML.slice(0, 80))
    }),
  )
}

/** In px, of what is seen. */
export const leastType = (page: Page, selector: string): Promise<number> =>
  page.locator(selector).evaluateAll((all) => {
    const seen = all.filter((one) => one.getBoundingClientRect().width > 0)
    return Math.min(...seen.map((one) => Number.parseFloat(getComputedStyle(one).fontSize)))
  })

/** What is asked or answered in a hall, and longer than its place. */
export const cutOff = (page: Page): Promise<readonly string[]> =>
  page.locator('.said-band, .said-why, .answers, .answer, .ways').evaluateAll((all) => {
    const isCut = (one: Element) => one.scrollHeight > one.clientHeight + 1 || one.scrollWidth > one.clientWidth + 1
    return all.filter(isCut).map((one) => one.textContent)
  })
