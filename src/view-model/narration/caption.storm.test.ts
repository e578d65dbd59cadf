import { describe, expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import { loadProtocol, loadProtocolFor } from '../../content/protocol-registry.ts'
import { breakStory, storiesOf, storyOf } from './counterfactual/testing/stories.ts'
import { actsText } from './counterfactual/testing/trial.ts'
import { Witness } from './counterfactual/testing/witness.ts'
import { slipsIn } from './counterfactual/testing/wording.ts'
import { openShareLink } from '../../runtime/share-link/share-run.ts'
import { Run } from '../../runtime/run.ts'
import type { Micros } from '../../core/engine/protocol.ts'
import { countText } from './counterfactual/phrases.ts'
import { timeText } from '../scene/display-names.ts'
import { standingAt } from './run-status.ts'
import { captionAt, type Caption } from './caption.ts'

/** Where there is time, more seeds are played, and others. */
const SEEDS = Number(process.env['SEEDS'] ?? 15)
const FIRST_SEED = Number(process.env['FIRST_SEED'] ?? 1)
const FAILURES_MAX = 12

const stories = await Promise.all(
  scenarioIds.map(async (id) => {
    const scenario = await loadScenario(id)
    return storiesOf(scenario, await loadProtocol(scenario.protocol))
  }),
)

/** Where the caption says of writes what no server, and no disk, bears out. */
function liesIn({ text }: Caption, run: Witness, at: Micros): readonly string[] {
  const lost = run.lostAt(at).length
  const [, many] = /told OK for (\w+) writes that are lost\.$/.exec(text) ?? []
  const said = /told OK for .* It is lost\.$/.test(text) ? 'one' : many
  return said !== undefined && said !== countText(lost) ? [`${lost} are lost`] : []
}

function problemsAt(run: Run, witness: Witness, at: Micros): readonly string[] {
  const { plan, timeline } = run
  const moment = timeline.momentAt(at)
  const caption = captionAt(run, moment)
  const { broken, undecided, holding, untested } = standingAt(run, moment)
  const said = [
    caption.text,
    caption.detail,
    ...[...broken, ...undecided, ...holding, ...untested].map(({ why }) => why),
  ]
  const isSurvival = ({ check }: { readonly check: string }) => check === 'acked-writes-survive'
  const lost = witness.lostAt(at)
  const isLie = lost.length > 0 ? holding.some(isSurvival) : broken.some(isSurvival)
  return [
    ...said.filter((text) => text !== '').flatMap((text) => slipsIn(text, plan).map((slip) => `${slip}: ${text}`)),
    ...liesIn(caption, witness, at).map((lie) => `${lie}: ${caption.text}`),
    ...(isLie ? [`the verdict says otherwise: lost are ${lost.join(', ') || 'none'}`] : []),
  ]
}

function problemOf(seed: number): string | undefined {
  const story = breakStory(storyOf(stories, seed), seed)
  const { run, looks } = story
  const { plan } = run
  const witness = new Witness(plan.scenario, plan.protocol)
  for (const at of looks) {
    const [problem] = problemsAt(run, witness, at)
    if (problem === undefined) continue
    const link = story.linkTo(at)
    return `Seed ${seed}, ${plan.scenario.id}: ${actsText(story)}
  at ${timeText(at, plan)}, ${problem}
  see it on the page: ${link}
  pin it:             '${link}': ${JSON.stringify(problem)},`
  }
  return undefined
}

/** Moments at which the page once said what was not so, and what that was. A seed would name another run with each new scenario. */
const pinned: Readonly<Record<string, string>> = {
  '#AV93pO8LfFqOPctig5S59J2YzvQLLmDiVa0sS95qNcU6ZH9GQ6KSCJfbgRZM7xveFeWtN0gbRjMtPXdswdV27WANUA3WArYVE8kIm6pqHAMnkBjxe4vIuBQST':
    'a response with a tampered outcome had no caption',
  '#AKJdnMAgHbrp70JVMA-VDkFf15QbFblLIwY1kc3RkjB1D6MfTNyLdiBWZGg': 'a row that was deleted was “null”',
  '#AHKvJMhQZw-QVYinMvvhWZ4VJEW--BTnRZU4wqvtwpw': 'a read that had found nothing “answered null”',
}

describe('caption and verdicts say what is so, whoever did what', () => {
  test(`${SEEDS} seeds from ${FIRST_SEED}`, { timeout: 120_000 + 3000 * SEEDS }, () => {
    const failures: string[] = []
    for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS && failures.length < FAILURES_MAX; seed++) {
      failures.push(...[problemOf(seed) ?? []].flat())
    }
    expect(failures.join('\n\n')).toBe('')
  })

  test.each(Object.entries(pinned))('%s: %s', async (link) => {
    const {
      scenario,
      authored: told,
      moment,
    } = await openShareLink(link, { ids: scenarioIds, loadScenario, loadProtocolFor })
    const run = Run.create(scenario, await loadProtocol(scenario.protocol), told)
    run.timeline.advanceTo(run.plan.endsAt)
    const witness = new Witness(run.plan.scenario, run.plan.protocol)
    expect(problemsAt(run, witness, moment?.at ?? run.plan.endsAt)).toEqual([])
  })
})
