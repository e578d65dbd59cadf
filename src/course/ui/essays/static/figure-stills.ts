import { renderStaticStage } from '#ui/stage/static-stage.ts'
import { hasMainDiagram } from '#core/engine/scenario/main-diagram.ts'
import { renderStaticDiagram } from '#ui/timeline/spacetime/picture.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { getNonTextInlineNodes, getEssaySectionTexts, type Essay } from '#view-model/essay/ast.ts'
import type { EssayFigure } from '#view-model/essay/figure/types.ts'
import { getFigureStartTime, buildFigureScenario } from '#view-model/essay/figure/scenario.ts'
import { getFigureCaption } from '#view-model/essay/captions/caption.ts'
import { seekToFigureOutcome, skipPlaybackWarmUp } from '#view-model/essay/figure/playback.ts'
import { findAnswer } from '#view-model/results/answer.ts'
import { loadResultRules } from '#content/protocol-displays.ts'
import { loadProtocolFor } from '#content/protocol-registry.ts'
import type { StageViewport } from '#view-model/scene/layout/stage-sizes.ts'
import { createPlayer } from '#runtime/player/player.ts'
import { Run } from '#runtime/run.ts'
import { renderStaticGanttChart } from '#ui/timeline/gantt/static-chart.ts'
import { figureStillSizesPx, type FigureStills } from '../components/StaticFigure.tsx'
import { getRulesLabel } from '#view-model/narration/rules-label.ts'

/** Renders the static images and caption that stand in for a figure before it loads. Needs a DOM. */
export async function renderFigureStills(
  figure: EssayFigure,
  origin: Scenario,
  { sections }: Essay,
): Promise<FigureStills> {
  const scenario = buildFigureScenario(figure, origin)
  const player = createPlayer({
    run: Run.create(scenario, await loadProtocolFor(scenario)),
    at: getFigureStartTime(figure, scenario),
  })
  if (figure.runs === 'live') {
    const elements = sections.flatMap(getEssaySectionTexts).flatMap(getNonTextInlineNodes)
    const [first] = elements.flatMap((element) =>
      element.is === 'act' && element.figure === figure.name ? [element.act] : [],
    )
    skipPlaybackWarmUp(player)
    if (first !== undefined) player.intervene(...(figure.acts[first] ?? []))
    seekToFigureOutcome(figure, {}, player)
  }
  const run = player.run()
  const { at, moment } = player.getState()
  const rules = await loadResultRules(scenario.protocol)
  const { strip } = figure
  const still = async (size: Pick<StageViewport, 'width' | 'height'>) =>
    strip
      ? renderStaticGanttChart(run, strip, { ...size, scale: 1 })
      : (hasMainDiagram(scenario) ? renderStaticDiagram : renderStaticStage)(run, at, { ...size, scale: 1 })
  return {
    caption: getFigureCaption({ figure, setting: {}, run, moment }, (explained) => findAnswer(run, explained, rules)),
    rulesLabel: getRulesLabel(run.plan, player.world().config),
    narrow: await still(figureStillSizesPx.narrow),
    wide: await still(figureStillSizesPx.wide),
  }
}
