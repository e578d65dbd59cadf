import { observeStageSize } from '../../stage/draw/resize-observer.ts'
import type { MountedFigure } from '../../stage/figure/mount-figure.ts'
import type { StripSpec } from '../../../view-model/essay/figure.ts'
import type { Run } from '../../../runtime/run.ts'
import { drawStrip } from './draw-strip.ts'
import { buildStrip } from './build-strip.ts'
import './strip.css'

/** Simulates the run to its end and draws it as a time strip in an essay's `svg.stage`. Redraws on resize. */
export function mountStrip(svg: SVGSVGElement, run: Run, spec: StripSpec): MountedFigure {
  const strip = buildStrip(run, spec)
  svg.dataset['figure'] = 'seen'
  const size = observeStageSize(svg, (box) => drawStrip(svg, strip, spec, box))
  return {
    pointAt(id) {
      const lanes = [...svg.querySelectorAll<SVGElement>('.strip-lane')]
      const hasLane = lanes.some(({ dataset }) => dataset['node'] === id)
      for (const { dataset } of lanes) dataset['back'] = String(hasLane && dataset['node'] !== id)
    },
    unmount() {
      size.stop()
      svg.replaceChildren()
    },
  }
}
