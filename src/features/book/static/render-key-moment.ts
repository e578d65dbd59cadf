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
import { stillImageSizes, type KeyMoment } from '../components/FigureBox.tsx'

/** Renders a figure's still images and caption. A live figure shows the result of its first action. Needs a DOM. */
export async function renderKeyMoment(figure: Figure, origin: Scenario, { sections }: Essay): Promise<KeyMoment> {
  const scenario = buildFigureScenario(figure, origin)
  const player = createPlayer({
    run: Run.create(scenario, await loadProtocolFor(scenario)),
    at: getFigureStartTime(figure, scenario),
  })
  if (figure.runs === 'live') {
    const elements = sections.flatMap(getSectionTexts).flatMap(getInlineElements)
    const [first] = elements.flatMap((element) =>
      element.is === 'act' && element.figure === figure.name ? [element.act] : [],
    )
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
    caption: getFigureCaption(figure, {}, run, moment),
    narrow: await still(stillImageSizes.narrow),
    wide: await still(stillImageSizes.wide),
  }
}
