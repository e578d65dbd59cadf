import { testRulesAreNecessary } from '../testing/safety-rule-suite.ts'
import { testFaultTolerance } from '../testing/fault-tolerance-suite.ts'
import type { FaultTestOptions } from '../testing/fault-tolerance-suite.ts'
import { protocol } from './protocol.ts'
import { levels } from './definitions.ts'
import type { Level } from './definitions.ts'
import { sessions } from './testing/storm.ts'

/** What each level promises in Adya's terms. MySQL's repeatable read lets through what `repeatable read` forbids there, on purpose. */
const promised: Readonly<Record<Level, string>> = {
  'read uncommitted': 'read-uncommitted',
  'read committed': 'read-committed',
  'repeatable read': 'read-committed',
  snapshot: 'snapshot-isolation',
  serializable: 'serializable',
}

const storms = (level: Level): FaultTestOptions => ({
  protocol,
  checks: [promised[level]],
  overrides: (dice) => sessions(dice, level),
})

const TWICE = 'Read skew: a transaction was sent whole and came twice, the second time after many others.'

const pinned: Partial<Record<Level, Readonly<Record<number, string>>>> = {
  'read committed': { 1_797_763_215: 'Garbage read: c3@2803 read 332 in x although nobody wrote it.' },
  snapshot: { 1_797_811_791: TWICE },
  serializable: { 1_797_811_791: TWICE },
}

for (const level of levels) {
  testFaultTolerance(`${level} is kept, and what is committed stays, whatever happens`, {
    ...storms(level),
    minAverages: { commits: [20, (run) => run.getMetric('commits')] },
    regressionSeeds: pinned[level] ?? {},
  })
}

testFaultTolerance('sent whole, transactions are serializable even where they may read what is not committed', {
  protocol,
  checks: ['serializable'],
  overrides(dice) {
    const weather = sessions(dice, 'read uncommitted')
    return { ...weather, knobs: { ...weather.knobs, sentAs: 'whole' } }
  },
  regressionSeeds: { 1_797_811_552: TWICE, 1_797_811_791: TWICE },
  minAverages: { commits: [20, (run) => run.getMetric('commits')] },
})

testRulesAreNecessary(storms('read uncommitted'), { 'write-locks': { seed: 1, checkId: 'no-dirty-writes' } })
testRulesAreNecessary(storms('snapshot'), { 'first-updater-wins': { seed: 1, checkId: 'snapshot-isolation' } })
testRulesAreNecessary(storms('serializable'), { 'pivots-abort': { seed: 1, checkId: 'serializable' } })
testRulesAreNecessary(storms('read committed'), { 'commit-is-durable': { seed: 1, checkId: 'commits-stay' } })
