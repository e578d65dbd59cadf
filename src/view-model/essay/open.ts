import { loadScenario } from '../../content/scenario-registry.ts'
import { inputLimits } from '../../core/engine/input-limits.ts'
import { LimitExceededError, ScenarioError } from '../../core/engine/errors.ts'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { chapters } from './chapters.ts'
import { EssayError, inFigure } from './error.ts'
import type { Essay } from './essay.ts'
import type { Figure } from './figure.ts'
import { fittedRuns, nodesOf } from './validate-ranges.ts'
import { playing } from './play.ts'
import { readEssay, type Found } from './parser/read-essay.ts'
import { tableOf, type Ground } from './table.ts'

/** Is waited for between turns of about a frame, so that a page stays alive. */
export type Pause = () => Promise<void>

/**
 * A chapter's Markdown as an essay that is ready to be shown: every link leads somewhere, every figure fits its scenario, and those over
 * many runs have their tables. With `pause` it is a stranger's file, which no test has played: then each figure is also played to its end,
 * at the edges of what can be set, and refused if that takes too much. Throws an `EssayError` for the first thing that is wrong.
 */
export async function openEssay(markdown: string, pause?: Pause): Promise<Essay> {
  const { essay, links, lineOf } = readEssay(markdown)
  for (const link of links) await refuseDeadEnd(link)
  const play = inTurns(pause)
  const figures: Figure[] = []
  for (const figure of essay.figures) {
    try {
      const ground = await groundOf(figure)
      const runs = fittedRuns(figure, ground)
      refuseUnknownNodes(figure, nodesOf(runs), links)
      for (const run of pause ? runs : []) await play(playing(run))
      figures.push(figure.over === undefined ? figure : { ...figure, table: await play(tableOf(figure, ground)) })
    } catch (error) {
      throw inFigure(error, figure.name, (path) => lineOf(figure, path))
    }
  }
  return { ...essay, figures }
}

/** Throws a `ScenarioError` that lists the scenarios there are. */
export async function groundOf({ scenario }: Figure): Promise<Ground> {
  const origin = await loadScenario(scenario)
  return { origin, protocol: await loadProtocolFor(origin) }
}

/** All that is played for one essay shares one budget. */
function inTurns(pause: Pause | undefined): <T>(turns: Generator<number, T>) => Promise<T> {
  let steps = 0
  return async (turns) => {
    for (;;) {
      const turn = turns.next()
      await pause?.()
      if (turn.done) return turn.value
      steps += turn.value
      if (steps > inputLimits.precomputedSteps) {
        throw new LimitExceededError(
          'runs',
          `more than ${inputLimits.precomputedSteps} steps in the figures up to here`,
          'shorter runs, or fewer',
        )
      }
    }
  }
}

async function refuseDeadEnd({ mark, line }: Found): Promise<void> {
  if (mark.is === 'essay' && !chapters.some(({ number }) => number === mark.chapter)) {
    throw new EssayError(line, `there is no chapter ${mark.chapter}. The book has 1 to ${chapters.length}.`)
  }
  if (mark.is !== 'scenario') return
  try {
    const scenario = await loadScenario(mark.scenario)
    if (mark.variant) applyVariant(scenario, mark.variant)
  } catch (error) {
    throw error instanceof ScenarioError ? new EssayError(line, `in a link, ${error.message}.`) : error
  }
}

function refuseUnknownNodes({ name }: Figure, nodes: readonly string[], links: readonly Found[]): void {
  for (const { mark, line } of links) {
    if (mark.is !== 'node' || mark.figure !== name || nodes.includes(mark.node)) continue
    throw new EssayError(line, `the nearest figure, “${name}”, has no node “${mark.node}”. It has ${nodes.join(', ')}.`)
  }
}
