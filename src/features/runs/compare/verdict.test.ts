import { expect, test } from 'vitest'
import { getAtRiskWrites } from '../../../ui/state/at-risk-writes.ts'
import { loadScenario, scenarioIds } from '../../../content/scenario-registry.ts'
import { createOpKindLookup } from '../../../core/checkers/operations.ts'
import { microsToMs } from '../../../core/engine/protocol.ts'
import type { Run } from '../../../runtime/run.ts'
import { runToEnd, type FinishedRun } from '../../../runtime/verdicts.ts'
import { openPreset } from '../../../ui/state/workspace.ts'
import { translate } from '../../../lib/i18n.ts'
import { priceIn } from './fix-cost.ts'
import { getFixedRun } from '../../../ui/state/variant-runs.ts'
import { summarizeOutcomes, type RunSnapshot } from '../../../view-model/narration/compare/outcomes.ts'

/** What the page says of a story and of the same with its fix, once both have been played to their end. */

const scenarios = await Promise.all(scenarioIds.map(loadScenario))
/** Logs are mended by reading them otherwise. */
const mended = scenarios.flatMap(({ id, logs }) => (logs === undefined ? [id] : []))

async function compare(id: string) {
  const work = await openPreset(id)
  const run = work.player.run()
  const fixed = getFixedRun(run, work)
  if (!fixed) throw new Error('it has no fix')
  const [a, b] = [run, fixed].map((one) => {
    const { timeline, plan } = one
    timeline.advanceTo(plan.endsAt)
    return { run: one, moment: timeline.momentAt(plan.endsAt) }
  })
  return {
    ended: { broken: finished(run), fixed: finished(fixed) },
    price: priceIn(run, fixed, work),
    verdicts: a && b && summarizeOutcomes(a, b),
  }
}

/** Judged by itself, without a screen. */
const finished = ({ plan }: Run) => runToEnd(plan.scenario, plan.protocol)

const compared = new Map<string, ReturnType<typeof compare>>()

/** Each is played once, whoever asks. */
function comparedTo(id: string): ReturnType<typeof compare> {
  const known = compared.get(id) ?? compare(id)
  compared.set(id, known)
  return known
}

/** Settings and measures; how many requests of all and of each client came out in which way, and how long each took. */
function numbersIn({ plan, measures, world: { operations } }: FinishedRun): readonly number[] {
  const counts = new Map<string, number>()
  const count = (what: string) => counts.set(what, (counts.get(what) ?? 0) + 1)
  for (const { client, outcome } of operations) for (const what of ['all', client, outcome]) count(what)
  const waits = operations.map(({ calledAt, returnedAt = calledAt }) => microsToMs(returnedAt - calledAt))
  const settings = Object.values(plan.config)
    .flat()
    .filter((value) => typeof value === 'number')
  return [...settings, ...counts.values(), ...waits, ...Object.values(measures).filter((value) => value !== null)]
}

const fractionOf = (number: string): number => number.split('.')[1]?.length ?? 0

test.each(mended)('%s: verdicts and price are true of both runs', async (id) => {
  const { ended, price, verdicts } = await comparedTo(id)
  const both = [ended.broken, ended.fixed]
  const broken = both.map((one) =>
    one.verdicts.flatMap((each) => (each.holds === false ? [translate(each.title)] : [])),
  )
  expect(verdicts?.map((said) => said.broken)).toEqual(broken)
  // The fix wins: it breaks nothing that the story keeps.
  expect(broken[1]?.filter((title) => !broken[0]?.includes(title))).toEqual([])
  expect(verdicts?.[1].tone).not.toBe('broken')
  expect(verdicts?.[0].text).not.toBe(verdicts?.[1].text)

  // Every number of the price was set, measured or counted in one of the two, as exactly as it is said.
  const numbers = price?.text.match(/\b\d+(?:\.\d+)?/g) ?? []
  const known = both.flatMap(numbersIn)
  const isKnown = (number: string) =>
    known.some((value) => [1, 1000].some((scale) => (value / scale).toFixed(fractionOf(number)) === number))
  expect(numbers.filter((number) => !isKnown(number))).toEqual([])
  for (const { text } of price?.bars ?? []) expect(numbers).toContain(text.split(' ')[0])
})

/** How long each write took that was answered OK, or each read. */
const timesOf = ({ plan, world }: FinishedRun, measure: string): ReadonlySet<number> =>
  new Set(
    world.operations.flatMap((record) => {
      const isRead = createOpKindLookup(plan.protocol)(record) === 'read'
      const { calledAt, returnedAt = calledAt, outcome } = record
      return outcome === 'ok' && isRead === (measure === 'readLatencyMs') ? [returnedAt - calledAt] : []
    }),
  )

test.each(mended)('%s: what the price gives for all is so for each, or it says that it is typical', async (id) => {
  const { ended, price } = await comparedTo(id)
  const { name = '' } = price?.measured ?? {}
  const isOfAll = /^(ack|read)LatencyMs$/.test(name) && timesOf(ended.fixed, name).size > 1
  expect(isOfAll && !/typical/i.test(price?.text ?? '') ? price?.text : undefined).toBeUndefined()
})

test('as people read it', async () => {
  const lines = []
  for (const id of mended) {
    const { verdicts, price } = await comparedTo(id)
    const said = verdicts?.map(({ tone, text, cost: instead = '' }) => `${tone}: ${text} ${instead}`.trim())
    lines.push([id, ...(said ?? []), price?.text, price?.bars?.map(({ text }) => text).join(' → ')].join('\n  '))
  }
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('golden/fixes.txt')
})

test('as many writes are said to be at risk as the stage marks', async () => {
  const work = await openPreset('J5')
  const run = work.player.run()
  const sides = [run, getFixedRun(run, work) ?? run].map((one) => {
    one.timeline.advanceTo(one.plan.endsAt)
    return { run: one, moment: one.timeline.momentAt(5_500_000) }
  })
  const [one, other] = sides as [RunSnapshot, RunSnapshot]
  expect(getAtRiskWrites(other.run, other.moment).size).toBe(24)
  expect(summarizeOutcomes(one, other)?.[1].text).toBe('24 of Ana’s writes are out of reach.')
})
