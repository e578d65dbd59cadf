import { describe, expect, test } from 'vitest'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import { getUserEdits, isAuthoredRun } from '../../../core/engine/user-edits.ts'
import { applyVariant } from '../../../core/engine/parse-scenario.ts'
import { getImpactAt } from '../../../view-model/narration/counterfactual/observable-state.ts'
import { getHarm } from '../../../view-model/narration/counterfactual/observable-state.ts'
import { runToEnd, metricAt } from '../../../runtime/verdicts.ts'
import { hasTestData, readTestData, testDataTitle } from '../../../testing/test-data.ts'
import { anomalies, levels, atLevel, playAll, openAt } from './grid.ts'

const played = await playAll()
const protocol = await loadProtocol('transactions')

const cells = anomalies.flatMap((anomaly, row) =>
  levels.map((level, column) => ({ anomaly, level, happens: played[row]?.[column] })),
)
const named = cells.map((cell) => [`${cell.anomaly.id} at ${cell.level.level}`, cell] as const)

// The columns are read uncommitted, read committed, MySQL's repeatable read, snapshot and serializable (Berenson et al. 1995).
test('the grid', () => {
  const lines = played.map((row, at) => [anomalies[at]?.id, ...row.map((is) => (is ? 'yes' : 'no'))].join(' '))
  expect(lines).toEqual([
    // Dirty read: only read uncommitted returns uncommitted versions.
    'I1 yes no no no no',
    // Read skew: a snapshot prevents it, and the last three levels read from one.
    'I2 yes yes no no no',
    // Write skew on a predicate: the writes go to different rows, so only serializable detects the conflict.
    'I3 yes yes yes yes no',
    // Lost update: the first updater wins from snapshot on. MySQL's repeatable read has no such rule.
    'I4 yes yes yes no no',
    // Write skew on rows: as for I3.
    'I5 yes yes yes yes no',
  ])
})

interface Found {
  readonly db: string
  readonly level: string
  readonly anomaly: string
  readonly prevents: boolean
  readonly sentence: string
}

const all: readonly Found[] = hasTestData() ? JSON.parse(readTestData('isolation/hermitage.json')) : []

/** Which of Hermitage's schedules is that of the scenario. */
const theirs: Readonly<Record<string, (found: Found) => boolean>> = {
  // Somebody reads what is then rolled back.
  I1: ({ anomaly }) => anomaly === 'G1a',
  // Of a transaction that only reads: MySQL keeps those apart, and not those that write by a predicate.
  I2: ({ anomaly, sentence }) => anomaly === 'G-single' && !sentence.includes('write predicate'),
  // Each writes a row that the other's search would have found. PMP is about one who searches twice, and sees another's row.
  I3: ({ anomaly }) => anomaly === 'G2',
  I4: ({ anomaly }) => anomaly === 'P4',
  I5: ({ anomaly }) => anomaly === 'G2-item',
}

const order = ['read uncommitted', 'read committed', 'repeatable read', 'serializable']

/** Where nobody has tried it: a stronger level prevents what a weaker one does, and a weaker one does not prevent what a stronger one lets through. */
function prevents(db: string, level: string, isIt: (found: Found) => boolean): boolean | undefined {
  const tried = all.filter((found) => found.db === db && isIt(found))
  const place = (name: string) => order.indexOf(name) - order.indexOf(level)
  const here = tried.filter((found) => place(found.level) === 0)
  if (here.length > 0) return here.every((found) => found.prevents)
  if (tried.some((found) => place(found.level) < 0 && found.prevents)) return true
  return tried.some((found) => place(found.level) > 0 && !found.prevents) ? false : undefined
}

const databases: Readonly<Record<string, readonly (readonly [db: string, level: string])[]>> = {
  'read uncommitted': [['mysql', 'read uncommitted']],
  'read committed': [
    ['mysql', 'read committed'],
    ['postgres', 'read committed'],
  ],
  'repeatable read': [['mysql', 'repeatable read']],
  snapshot: [['postgres', 'repeatable read']],
  serializable: [['postgres', 'serializable']],
}

describe.skipIf(!hasTestData())(testDataTitle('as in the real databases'), () => {
  test.each(named)('%s', (_name, { anomaly, level, happens }) => {
    const isIt = theirs[anomaly.id] ?? (() => false)
    const found = databases[level.level]?.map(([db, name]) => prevents(db, name, isIt))
    expect(found).toEqual(found?.map(() => !happens))
    expect(found).not.toEqual([])
  })
})

describe.each(named)('%s: what opens', (_name, { anomaly, level, happens }) => {
  test('is that run, and it has no words of another', async () => {
    const { origin, player } = await openAt(anomaly, level)
    const run = player.run()
    const { plan, timeline } = run
    expect(timeline.checksum()).toBe(runToEnd(atLevel(origin, level.level), protocol).checksum)
    expect(getUserEdits(plan)).toEqual([])
    const isWritten = [origin, ...(origin.variants ?? []).map(({ id }) => applyVariant(origin, id))].some(
      ({ stops }) => JSON.stringify(stops) === JSON.stringify(plan.scenario.stops),
    )
    expect(isAuthoredRun(plan)).toBe(isWritten)
  })

  test('ends as people would mind it, or not', async () => {
    const { origin, player } = await openAt(anomaly, level)
    const run = player.run()
    run.timeline.advanceTo(run.plan.endsAt)
    const end = run.timeline.momentAt(run.plan.endsAt)
    // What was sent without being paid has no phrase of its own.
    const { stakes } = origin
    const harm = stakes ? getHarm(getImpactAt(run, end) ?? 0, stakes) : metricAt(run, end, 'total')
    expect(harm !== 0).toBe(happens)
  })
})
