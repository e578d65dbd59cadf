import { expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import { getUserEditsUpTo } from '../../core/engine/user-edits.ts'
import type { Moment } from '../../core/engine/timeline.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { calledOf, timeText } from '../scene/display-names.ts'
import { quoted } from '../scene/requests.ts'
import type { Run } from '../../runtime/run.ts'
import { captionAt } from './caption.ts'
import { findingOf } from './counterfactual/change.ts'
import { countText, writeText } from './counterfactual/phrases.ts'
import { sentencesOf } from './counterfactual/sentences.ts'
import { breakStory, storiesOf, storyOf } from './counterfactual/testing/stories.ts'
import { actsText } from './counterfactual/testing/trial.ts'
import { twinsBy } from './counterfactual/run-pair.ts'
import { verdictsOf } from './compare/verdict.ts'
import { writeStatusLabels } from '../../lib/write-status.ts'
import { ledgerOf } from './ledger.ts'

const scenarios = await Promise.all(scenarioIds.map(loadScenario))

/** Where there is time, more seeds are played, and others. */
const SEEDS = Number(process.env['SEEDS'] ?? 20)
const FIRST_SEED = Number(process.env['FIRST_SEED'] ?? 1)

const FATE = `(?<fate>${Object.values(writeStatusLabels).join('|')})`
/** `ten acknowledged writes are lost`, `none of Ana’s writes is lost`, `told OK for two writes that are lost` */
const MANY = new RegExp(
  `(?<number>\\w+) (?:acknowledged writes?|of (?<who>[^,.]+?)’s writes|writes that) (?:is|are) ${FATE}`,
  'gi',
)
/** `Ana’s x = 2 is lost`, `Ana was told OK for x = 2. It is lost` */
const ONE = new RegExp(`(?<who>[^,.:]+?)(?:’s| was told OK for) (?<what>[^,:]+?)(?: is|\\. It is) ${FATE}`, 'gi')

/** Where a sentence says another word of a write than the list of what its client was told, or counts others. */
function disagreements(text: string, run: Run, moment: Moment): readonly string[] {
  const { plan, timeline } = run
  const { operations } = timeline.worldAt(moment)
  const rows = ledgerOf(run, moment).flatMap(({ op: id, words }) => {
    const record = operations.find(({ op }) => op.id === id)
    if (!record) return []
    const who = calledOf(plan, record.client)
    return [{ who, names: [writeText(record, plan), `${who}’s ${quoted(record.op, plan)}`], words }]
  })
  const having = (fate: string, who?: string) =>
    rows.filter(
      (row) =>
        (who === undefined || who.toLowerCase().endsWith(row.who.toLowerCase())) &&
        (fate === writeStatusLabels.kept ? row.words === 'OK' : row.words.endsWith(fate)),
    )
  const counted = [...text.matchAll(MANY)].flatMap(({ 0: said, groups = {} }) => {
    const { number = '', who, fate = '' } = groups
    const { length } = having(fate, who)
    const isSo = /^no(ne)?$/i.test(number) ? length === 0 : number.toLowerCase() === countText(length)
    return isSo ? [] : [`“${said}”: the list has ${length}`]
  })
  const named = [...text.matchAll(ONE)].flatMap(({ 0: said, groups = {} }) => {
    const { who = '', what = '', fate = '' } = groups
    // `of Ana’s writes` was counted.
    if (/writes( that)?$/.test(what)) return []
    const own = having(fate, who).filter(({ names }) => names.some((name) => name.endsWith(`’s ${what}`)))
    return own.length > 0 ? [] : [`“${said}”: the list says otherwise`]
  })
  return [...counted, ...named]
}

test(
  `whatever part of the page speaks of a write says the same word, and as many: ${SEEDS} seeds from ${FIRST_SEED}`,
  { timeout: 120_000 + 3000 * SEEDS },
  async () => {
    // Where nothing else is at stake, the story is about writes that were answered OK.
    const about = scenarios.filter(({ stakes }) => stakes === undefined)
    const stories = await Promise.all(
      about.map(async (scenario) => storiesOf(scenario, await loadProtocol(scenario.protocol))),
    )
    const failures: string[] = []
    for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS && failures.length < 20; seed++) {
      const story = breakStory(storyOf(stories, seed), seed)
      const { run, looks } = story
      for (const at of looks) {
        const act = getUserEditsUpTo(run.plan, at).at(-1)
        if (!act) continue
        const twins = twinsBy(run, act)
        const here = run.timeline.momentAt(at)
        const { now, without = '' } = sentencesOf(findingOf(twins, here), run.plan, at >= run.plan.endsAt)
        const there = twins.without.timeline.momentAt(at)
        const [yours, other] = verdictsOf({ run, moment: here }, { run: twins.without, moment: there }) ?? []
        const said = (where: string, text = '', which = run, moment = here) =>
          disagreements(text, which, moment).map((problem) => `${where} ${problem}`)
        const problems = [
          ...said('caption', captionAt(run, here).text),
          ...said('change', now),
          ...said('change', without, twins.without, there),
          ...said('compare', yours?.text),
          ...said('compare', other?.text, twins.without, there),
        ]
        if (problems.length > 0)
          failures.push(
            `Seed ${seed}, ${run.plan.scenario.id}: ${actsText(story)}
  at ${timeText(at, run.plan)}, ${problems.join('\n       ')}
  see it on the page: ${story.linkTo(at)}`,
          )
      }
    }
    expect(failures.join('\n\n')).toBe('')
  },
)
