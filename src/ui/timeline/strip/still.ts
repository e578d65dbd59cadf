import { toStaticStage, type StaticStage } from '../../stage/render-static.ts'
import type { StripSpec } from '../../../view-model/essay/figure.ts'
import type { StageBox } from '../../../view-model/scene/layout/stage-sizes.ts'
import type { Run } from '../../../runtime/run.ts'
import { drawStrip } from './draw.ts'
import { stripOf } from './strip.ts'

/** A whole run's strip in a box of so many px, as `renderStaticStage` has a stage. It needs a document, and no layout. */
export function stillStrip(run: Run, spec: StripSpec, box: StageBox): StaticStage {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg')
  drawStrip(svg, stripOf(run, spec), spec, box)
  return { ...toStaticStage(svg), unit: '1', small: '14px' }
}
