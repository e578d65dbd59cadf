import type { Reducer, Protocol } from '../engine/protocol.ts'
import type { Checker, CheckInput, Finding } from './checker.ts'
import type { Installed } from './reducers/installed-versions.ts'
import { historyOf } from './run-to-history.ts'
import { forbidden } from './isolation/anomalies.ts'
import { allowsLevel, checkIsolation } from './isolation/check.ts'
import { isRuledOut } from './isolation/levels.ts'
import type { Level } from './isolation/levels.ts'
import type { Isolation } from './isolation/result.ts'
import type { Evidence } from './verdict.ts'

/** The levels that databases offer by name. */
const offered = {
  'read-uncommitted': 'Read uncommitted',
  'read-committed': 'Read committed',
  'repeatable-read': 'Repeatable read, by the textbook',
  'snapshot-isolation': 'Snapshot isolation',
  serializable: 'Serializable',
  'strict-serializable': 'Strictly serializable',
} as const satisfies Partial<Record<Level, string>>

/** What the transactions of a run allow to be said of their isolation. Which version followed which is no guess: the nodes show it. */
export function isolator(protocol: Protocol, installed: Reducer<Installed>): (facts: CheckInput) => Isolation {
  return ({ operations, recall }) => {
    const { given: first, versions: later } = recall(installed)
    const given = new Map([...first].map(([key, { value }]) => [key, value]))
    // A value that a key had twice has no place among its versions: then their order is told by what was read.
    const versions = new Map(
      [...later].flatMap(([key, copies]) => {
        const values = copies.map(({ value }) => value)
        const all = [...values, given.get(key) ?? null]
        return new Set(all).size < all.length ? [] : [[key, values] as const]
      }),
    )
    const history = historyOf(operations, protocol)
    const calls = history.calls.filter(({ does }) => does === 'txn')
    // Before the first transaction it is not yet a history of transactions.
    return checkIsolation({ ...history, model: 'rw-register', calls }, { versions, given })
  }
}

/** For each level, whether the transactions of a run keep it: a level is told by the anomalies that it forbids (Adya 1999). */
export const isolationChecks = (judge: (facts: CheckInput) => Isolation): readonly Checker[] =>
  Object.entries(offered).map(([id, title]) => ({
    id,
    title,
    judge: (facts) => judgeLevel(id as Level, judge(facts), facts),
  }))

function judgeLevel(level: Level, isolation: Isolation, { operations }: CheckInput): Finding {
  const { anomalies, holds, why, whyIncomplete } = isolation
  const worst = anomalies.find((anomaly) => isRuledOut(level, forbidden([anomaly])))
  if (worst === undefined || allowsLevel(isolation, level)) {
    if (whyIncomplete) return { holds: null, why: whyIncomplete }
    return holds === null ? { holds, why } : { holds: true, why: 'No transaction saw what it forbids.' }
  }
  const settled = operations.find(({ returnId: ret }) => ret === worst.at)
  const evidence: Evidence = {
    operations: worst.transactions,
    ...(settled?.returnId !== undefined && { trace: settled.returnId }),
  }
  return {
    holds: false,
    ...(settled?.returnedAt !== undefined && { at: settled.returnedAt }),
    why: `${capital(worst.called ?? worst.type)}: ${worst.why}`,
    evidence,
  }
}

const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)
