import { toStaticStage, type StaticStage } from '../../stage/render-static.ts'
import type { StripSpec } from '../../../view-model/essay/figure.ts'
import type { StageBox } from '../../../view-model/scene/layout/stage-sizes.ts'
import type { Run } from '../../../runtime/run.ts'
import { drawStrip } from './draw-strip.ts'
import { buildStrip } from './build-strip.ts'

/** Renders a run's time strip as static SVG, like `renderStaticStage`. Needs a DOM but no layout. */
export function renderStaticStrip(run: Run, spec: StripSpec, box: StageBox): StaticStage {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg')
  drawStrip(svg, buildStrip(run, spec), spec, box)
  return { ...toStaticStage(svg), unit: '1', small: '14px' }
}
