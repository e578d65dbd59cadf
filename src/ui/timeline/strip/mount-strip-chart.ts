import { observeStageSize } from '../../stage/draw/resize-observer.ts'
import type { MountedEssayFigure } from '../../stage/figure/mount-figure.ts'
import type { StripChartSpec } from '../../../view-model/essay/figure-types.ts'
import type { Run } from '../../../runtime/run.ts'
import { drawStripChart } from './draw-strip-chart.ts'
import { buildStripChart } from './build-strip-chart.ts'
import './strip.css'

/** Simulates the run to its end and draws it in `svg` as a Gantt-style chart. Redraws on resize. */
export function mountStripChart(svg: SVGSVGElement, run: Run, spec: StripChartSpec): MountedEssayFigure {
  const strip = buildStripChart(run, spec)
  svg.dataset['figure'] = 'static'
  const size = observeStageSize(svg, (box) => drawStripChart(svg, strip, spec, box))
  return {
    pointAt(id) {
      const lanes = [...svg.querySelectorAll<SVGElement>('.strip-lane')]
      const hasLane = lanes.some(({ dataset }) => dataset['node'] === id)
      for (const { dataset } of lanes) dataset['dimmed'] = String(hasLane && dataset['node'] !== id)
    },
    unmount() {
      size.stop()
      svg.replaceChildren()
    },
  }
}
