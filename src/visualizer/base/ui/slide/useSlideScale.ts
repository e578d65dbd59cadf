import { useLayoutEffect } from 'react'
import { pageScale, toWindowQuery } from '#visualizer/base/ui/browser/page-scale.ts'
import './slide-scale.css'

/** At this height, the smallest text of a presentation (20 px) is 1/40 of the slide. */
const SLIDE_HEIGHT_PX = 800
/** In a window that is narrower than 5:4, the slide keeps this width and gets taller. */
const MIN_SLIDE_WIDTH_PX = 1001

/** Lays the page out as a slide with the window's aspect ratio, and scales it to fill the window. */
export function useSlideScale(isEnabled: boolean): void {
  useLayoutEffect(() => {
    if (!isEnabled) return undefined
    const root = document.documentElement
    const fit = () => setScale(Math.min(innerHeight / SLIDE_HEIGHT_PX, innerWidth / MIN_SLIDE_WIDTH_PX))
    root.toggleAttribute('data-slide', true)
    fit()

    const listeners = new AbortController()
    const { signal } = listeners
    addEventListener('resize', fit, { signal })
    // A part of the page that loads later brings its own style sheet.
    const onLoad = ({ target }: Event) => scaleStyleSheet((target as Partial<LinkStyle>).sheet)
    document.head.addEventListener('load', onLoad, { signal, capture: true })

    return () => {
      listeners.abort()
      root.toggleAttribute('data-slide', false)
      setScale(1)
    }
  }, [isEnabled])
}

function setScale(scale: number): void {
  document.documentElement.style.setProperty('--page-scale', String(scale))
  pageScale.setState(scale)
  for (const sheet of document.styleSheets) scaleStyleSheet(sheet)
}

/** Makes every breakpoint refer to the size of the slide, so that its layout does not depend on the window's size. */
function scaleStyleSheet(sheet: CSSStyleSheet | null | undefined): void {
  // A browser extension or a translator can add a style sheet that the page may not read.
  const isForeign = sheet?.href && new URL(sheet.href).origin !== location.origin
  if (sheet && !isForeign) scaleRules(sheet.cssRules)
}

const authoredQueries = new WeakMap<CSSMediaRule, string>()

function scaleRules(rules: CSSRuleList): void {
  for (const rule of rules) {
    if (rule instanceof CSSGroupingRule) scaleRules(rule.cssRules)
    if (!(rule instanceof CSSMediaRule)) continue

    const authored = authoredQueries.get(rule) ?? rule.media.mediaText
    authoredQueries.set(rule, authored)
    rule.media.mediaText = toWindowQuery(authored)
  }
}
