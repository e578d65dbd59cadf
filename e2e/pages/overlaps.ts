import type { Page } from '@playwright/test'

/**
 * What cannot be read on the stage: words that lie on other words, or on or under a thing that is not theirs (`ok on S1`), and words that are
 * cut short or stand beyond its edge (`cut: Append x…`).
 */
export const clashes = (page: Page, which = 'svg.stage'): Promise<readonly string[]> =>
  page.evaluate((selector) => {
    const stage = document.querySelector(selector)
    if (!stage) return ['there is no stage']
    const owners = '.cell, .packet, .receipt, .reply, .node, .callout, .end, .tally, .clash'
    const solids =
      '.cell .box, .packet[data-dot="false"] .body, .paper, .outer, .badge-box, .callout .box, .end .rim, .octagon'
    const shown = [...stage.querySelectorAll(`text, ${solids}`)].flatMap((part) => {
      const { left, right, top, bottom } = part.getBoundingClientRect()
      if (right - left <= 1 || !part.checkVisibility({ visibilityProperty: true, opacityProperty: true })) return []
      const isText = part.tagName === 'text'
      // A line's box is higher than its letters.
      const air = isText ? (bottom - top) * 0.2 : 1
      const owner = part.closest(owners)
      const what = `${(owner ?? part).classList.item(owner?.matches('.thing') ? 1 : 0)} ${part.textContent}`.trim()
      const box = { left: left + 1, right: right - 1, top: top + air, bottom: bottom - air }
      return [{ ...box, part, owner, isText, what }]
    })
    type Shown = (typeof shown)[number]
    const reaches = (text: Shown, { part, left, right, top, bottom }: Shown): boolean => {
      if (text.right <= left || right <= text.left || text.bottom <= top || bottom <= text.top) return false
      if (part.tagName !== 'circle') return true
      const [x, y] = [(left + right) / 2, (top + bottom) / 2]
      const away = [Math.max(text.left - x, x - text.right, 0), Math.max(text.top - y, y - text.bottom, 0)]
      return Math.hypot(...away) < (right - left) / 2
    }
    const edge = stage.getBoundingClientRect()
    const isCut = ({ part, left, right, top, bottom }: Shown): boolean =>
      /.…$/.test(part.textContent) || left < edge.left || right > edge.right || top < edge.top || bottom > edge.bottom
    return shown.flatMap((text, i) => {
      if (!text.isText) return []
      const others = shown.filter((other, j) => (other.isText ? j > i : other.owner !== text.owner))
      return [
        ...(isCut(text) ? [`cut: ${text.what}`] : []),
        ...others.filter((other) => reaches(text, other)).map(({ what }) => `${text.what} on ${what}`),
      ]
    })
  }, which)
