import { observeStageSize } from '../../stage/draw/resize-observer.ts'
import type { MountedFigure } from '../../stage/figure/mount-figure.ts'
import type { StripSpec } from '../../../view-model/essay/figure.ts'
import type { Run } from '../../../runtime/run.ts'
import { drawStrip } from './draw.ts'
import { stripOf } from './strip.ts'
import './strip.css'

/** A whole run as a strip of time in an `svg.stage` of an essay, at the size that the element has. Plays the run to its end. */
export function mountStrip(svg: SVGSVGElement, run: Run, spec: StripSpec): MountedFigure {
  const strip = stripOf(run, spec)
  svg.dataset['figure'] = 'seen'
  const size = observeStageSize(svg, (box) => drawStrip(svg, strip, spec, box))
  return {
    pointAt(id) {
      const lanes = [...svg.querySelectorAll<SVGElement>('.strip-lane')]
      const isThere = lanes.some(({ dataset }) => dataset['node'] === id)
      for (const { dataset } of lanes) dataset['back'] = String(isThere && dataset['node'] !== id)
    },
    unmount() {
      size.stop()
      svg.replaceChildren()
    },
  }
}
