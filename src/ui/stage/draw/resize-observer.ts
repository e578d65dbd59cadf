import { LABEL_FONT_PX, type StageViewport } from '#view-model/scene/layout/stage-sizes.ts'
import { clearTextWidthCache } from './svg/text-width.ts'

function measureStage(svg: SVGSVGElement): StageViewport | undefined {
  const { width, height } = svg.getBoundingClientRect()
  if (width === 0 || height === 0) return undefined
  const style = getComputedStyle(svg)
  const stageScale = Number(style.getPropertyValue('--stage-scale')) || 1
  // Width reserved for controls that overlap the stage's edge.
  const reserved = Number(style.getPropertyValue('--stage-reserved')) || 0
  // Follow the root font size, which is larger on a projector.
  const rootScale = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16
  // In presentation mode, text is a fraction of the screen height, so that it is legible at any resolution.
  const fontFraction = Number(style.getPropertyValue('--stage-font-fraction')) || 0
  const minScale = stageScale * rootScale
  const scale = Math.max(minScale, (innerHeight * fontFraction) / LABEL_FONT_PX)
  const isSmall = style.getPropertyValue('--stage-small') !== ''
  return { width: width - reserved * rootScale, height, scale, minScale, isSmall }
}

/** Calls `onResize` immediately, on each size change, and after fonts load (which changes text widths). */
export function observeStageSize(svg: SVGSVGElement, onResize: (box: StageViewport) => void) {
  let lastJson = ''
  const measure = () => {
    const box = measureStage(svg)
    const json = JSON.stringify(box)
    // Skip duplicates: `ResizeObserver` also reports the initial size.
    if (!box || json === lastJson) return
    lastJson = json
    onResize(box)
  }
  const onFonts = () => {
    clearTextWidthCache()
    lastJson = ''
    measure()
  }
  const observer = new ResizeObserver(measure)
  observer.observe(svg)
  document.fonts.addEventListener('loadingdone', onFonts)
  measure()
  return {
    measure,
    stop: () => {
      observer.disconnect()
      document.fonts.removeEventListener('loadingdone', onFonts)
    },
  }
}
