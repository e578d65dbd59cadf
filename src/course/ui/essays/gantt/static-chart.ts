import { svgToStaticMarkup, type StaticStageMarkup } from '#ui/stage/static-stage.ts'
import type { GanttChartSpec } from '#view-model/essay/figure/types.ts'
import type { StageViewport } from '#view-model/scene/layout/stage-sizes.ts'
import type { Run } from '#runtime/run.ts'
import { drawGanttChart } from './drawing.ts'
import { buildGanttChart } from './model.ts'

/** Renders a Gantt-style chart of a run as static SVG markup. Needs a DOM, but no browser layout. */
export function renderStaticGanttChart(run: Run, spec: GanttChartSpec, box: StageViewport): StaticStageMarkup {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg')
  drawGanttChart(svg, buildGanttChart(run, spec), spec, box)
  return { ...svgToStaticMarkup(svg), unit: '1', small: '14px' }
}
