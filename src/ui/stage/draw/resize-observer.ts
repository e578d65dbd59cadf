import { LABEL_FONT_PX, type StageBox } from '../../../view-model/scene/layout/stage-sizes.ts'
import { forgetWidths } from './text-measure.ts'

/** The stage's size now, and that of its type; undefined while it has none. */
function boxOf(svg: SVGSVGElement): StageBox | undefined {
  const { width, height } = svg.getBoundingClientRect()
  if (width === 0 || height === 0) return undefined
  const style = getComputedStyle(svg)
  const type = Number(style.getPropertyValue('--stage-scale')) || 1
  // What stands over its edge is left to it.
  const taken = Number(style.getPropertyValue('--stage-taken')) || 0
  // On a wall the whole page's type is larger, and so is the stage's.
  const larger = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16
  // In a hall the last row reads it, however many pixels the wall has.
  const share = Number(style.getPropertyValue('--stage-type-share')) || 0
  const leastScale = type * larger
  const scale = Math.max(leastScale, (innerHeight * share) / LABEL_FONT_PX)
  return { width: width - taken * larger, height, scale, minScale: leastScale }
}

/** Tells of the element's size: at once, whenever it has another one, and when letters have come that are wider. */
export function watchSize(svg: SVGSVGElement, resize: (box: StageBox) => void) {
  let known = ''
  const measure = () => {
    const box = boxOf(svg)
    const measured = JSON.stringify(box)
    // An observer tells of the first size as well.
    if (!box || measured === known) return
    known = measured
    resize(box)
  }
  const onFonts = () => {
    forgetWidths()
    known = ''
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
