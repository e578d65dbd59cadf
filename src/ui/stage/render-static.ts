import type { Micros, NodeId } from '../../core/engine/protocol.ts'
import { usesRingLayout } from '../../view-model/scene/layout/ring-threshold.ts'
import type { StageBox } from '../../view-model/scene/layout/stage-sizes.ts'
import type { Run } from '../../runtime/run.ts'
import { getAtRiskWrites } from '../state/at-risk-writes.ts'
import { keepAnswers } from './draw/answers.ts'
import { StageRenderer } from './draw/stage-renderer.ts'
import { shownOf } from './draw/frame-diff.ts'
import { showClash } from './draw/conflict-line.ts'
import { hasPicture, loadPicture, pictureAt } from './overlay/registry.ts'

/** A stage that stands still: what is in its `svg.stage`, and the sizes that the style sheet asks for, as `--u` and `--small`. */
export interface Still {
  readonly markup: string
  readonly unit: string
  readonly small: string
}

/**
 * One moment of a run that has been played so far, in a box of so many px. It needs a document, and no layout: the build draws it without a
 * browser. `veil`: it shows nothing of what is lost or broken, nor of these nodes.
 */
export async function drawStill(
  run: Run,
  at: Micros,
  box: StageBox,
  veil?: { readonly hidden: ReadonlySet<NodeId> },
): Promise<Still> {
  const { timeline, plan } = run
  const moment = timeline.momentAt(at)
  await loadPicture(plan.protocol)
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg')
  const drawing = new StageRenderer(svg, () => true)
  drawing.resize(box)
  drawing.draw({
    ...shownOf(run, moment, at),
    ...veil,
    risks: veil ? new Map() : getAtRiskWrites(run, moment),
    picture: hasPicture(plan.protocol) ? pictureAt(run, moment, at) : undefined,
    isPlaying: false,
  })
  // The layout of very many nodes has to be loaded: the drawing has asked for it before.
  if (usesRingLayout(plan.nodes.length)) await import('../../view-model/scene/layout/ring-layout.ts')
  if (!veil) {
    keepAnswers(drawing)
    showClash(drawing, run, moment)
  }
  drawing.dispose()
  return stillIn(svg)
}

/** Nobody can reach what is in it, and what cannot be seen need not be there. */
export function stillIn(svg: SVGSVGElement): Still {
  for (const element of svg.querySelectorAll('[visibility="hidden"], .overlay, .number, title')) element.remove()
  for (const element of svg.querySelectorAll('*')) {
    for (const name of element.getAttributeNames()) {
      if (/^(?:aria-|role$|tabindex$|visibility$|data-selected$)/.test(name)) element.removeAttribute(name)
    }
  }
  for (const group of [...svg.querySelectorAll('g')].toReversed()) if (group.childNodes.length === 0) group.remove()
  const { style } = svg
  return {
    markup: svg.innerHTML,
    unit: style.getPropertyValue('--u'),
    small: style.getPropertyValue('--small'),
  }
}
