import type { Checker, CheckInput } from './checker.ts'
import { historyCheck } from './history-checker.ts'
import type { History } from './history.ts'
import type { Linearizability } from './linearizability/result.ts'
import { judgeSequential } from './sequential/check.ts'
import { apartFromSiblings } from './siblings.ts'

/** Configurations that are tried before it is left undecided: a page has no time for more while it plays. */
const LIMIT = 20_000

/** Lamport 1979. What is linearizable is sequential. */
export function sequential(
  historyAt: (facts: CheckInput) => History,
  linearized: (facts: CheckInput) => Linearizability,
): Checker {
  return historyCheck('sequential', 'Sequentially consistent', historyAt, (history, facts) => {
    // Transactions have no part in what is linearizable.
    const known = history.calls.some(({ does }) => does === 'txn') ? { holds: null } : linearized(facts)
    const { others, why } = apartFromSiblings(history.calls)
    const judgement = judgeSequential(why === undefined ? history : { ...history, calls: others }, LIMIT, known)
    return why === undefined || judgement.holds === false ? judgement : { holds: null, why }
  })
}
