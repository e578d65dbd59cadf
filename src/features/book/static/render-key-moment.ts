import { renderStaticStage } from '../../../ui/stage/render-static.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { getInlineElements, getSectionTexts, type Essay } from '../../../view-model/essay/essay.ts'
import type { Figure } from '../../../view-model/essay/figure.ts'
import { getFigureStartTime, buildFigureScenario } from '../../../view-model/essay/figure-scenario.ts'
import { getFigureCaption } from '../../../view-model/essay/figure-caption.ts'
import { seekToKeyMoment, skipWarmUp } from '../../../view-model/essay/key-moment.ts'
import { loadProtocolFor } from '../../../content/protocol-registry.ts'
import type { StageBox } from '../../../view-model/scene/layout/stage-sizes.ts'
import { createPlayer } from '../../../runtime/player/player.ts'
import { Run } from '../../../runtime/run.ts'
import { renderStaticStrip } from '../../../ui/timeline/strip/render-static.ts'
import { stillSizes, type KeyMoment } from '../components/FigureBox.tsx'

/** A whole figure as it stands at first; a live one with what has come of the first thing that the prose does to it. Needs a document. */
export async function tellingOf(figure: Figure, origin: Scenario, { sections }: Essay): Promise<KeyMoment> {
  const scenario = buildFigureScenario(figure, origin)
  const player = createPlayer({
    run: Run.create(scenario, await loadProtocolFor(scenario)),
    at: getFigureStartTime(figure, scenario),
  })
  if (figure.runs === 'live') {
    const marks = sections.flatMap(getSectionTexts).flatMap(getInlineElements)
    const [first] = marks.flatMap((mark) => (mark.is === 'act' && mark.figure === figure.name ? [mark.act] : []))
    skipWarmUp(player)
    if (first !== undefined) player.intervene(...(figure.acts[first] ?? []))
    seekToKeyMoment(figure, {}, player)
  }
  const run = player.run()
  const { at, moment } = player.getState()
  const { strip } = figure
  const still = async (size: Pick<StageBox, 'width' | 'height'>) =>
    strip ? renderStaticStrip(run, strip, { ...size, scale: 1 }) : renderStaticStage(run, at, { ...size, scale: 1 })
  return {
    sentence: getFigureCaption(figure, {}, run, moment),
    narrow: await still(stillSizes.narrow),
    wide: await still(stillSizes.wide),
  }
}
