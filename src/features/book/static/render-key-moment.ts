import { drawStill } from '../../../ui/stage/render-static.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { marksIn, wordsIn, type Essay } from '../../../view-model/essay/essay.ts'
import type { Figure } from '../../../view-model/essay/figure.ts'
import { momentOf, scenarioOf } from '../../../view-model/essay/figure-scenario.ts'
import { sentenceAt } from '../../../view-model/essay/sentence.ts'
import { settle, warmUp } from '../../../view-model/essay/key-moment.ts'
import { loadProtocolFor } from '../../../content/protocol-registry.ts'
import type { Box } from '../../../view-model/scene/layout/sizes.ts'
import { createPlayer } from '../../../runtime/player/player.ts'
import { Run } from '../../../runtime/run.ts'
import { stillStrip } from '../../../ui/timeline/strip/still.ts'
import { stillSizes, type KeyMoment } from '../components/FigureBox.tsx'

/** A whole figure as it stands at first; a live one with what has come of the first thing that the prose does to it. Needs a document. */
export async function tellingOf(figure: Figure, origin: Scenario, { sections }: Essay): Promise<KeyMoment> {
  const scenario = scenarioOf(figure, origin)
  const player = createPlayer({
    run: Run.create(scenario, await loadProtocolFor(scenario)),
    at: momentOf(figure, scenario),
  })
  if (figure.runs === 'live') {
    const marks = sections.flatMap(wordsIn).flatMap(marksIn)
    const [first] = marks.flatMap((mark) => (mark.is === 'act' && mark.figure === figure.name ? [mark.act] : []))
    warmUp(player)
    if (first !== undefined) player.intervene(...(figure.acts[first] ?? []))
    settle(figure, {}, player)
  }
  const run = player.run()
  const { at, moment } = player.getState()
  const { strip } = figure
  const still = async (size: Pick<Box, 'width' | 'height'>) =>
    strip ? stillStrip(run, strip, { ...size, scale: 1 }) : drawStill(run, at, { ...size, scale: 1 })
  return {
    sentence: sentenceAt(figure, {}, run, moment),
    narrow: await still(stillSizes.narrow),
    wide: await still(stillSizes.wide),
  }
}
