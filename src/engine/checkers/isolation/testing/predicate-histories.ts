import type { OpOutcome, Value } from '#engine/simulator/protocol.ts'
import { matchesRowPredicate, type RowPredicate } from '#engine/simulator/protocol/row-predicate.ts'
import { parseElleNotation } from './elle-notation.ts'
import type { GeneratedHistory } from './random-histories.ts'

/** Generates test histories whose transactions read, write and select rows from possibly stale snapshots. */

export interface TestPredicateTxnPlan {
  readonly outcome: OpOutcome
  readonly steps: readonly {
    readonly kind: 'read' | 'write' | 'delete' | RowPredicate
    readonly key: string
    /** The step reads a snapshot that is this many commits old. */
    readonly lag: number
  }[]
}

export function generatePredicateHistory(
  initialValues: ReadonlyMap<string, Value>,
  plans: readonly TestPredicateTxnPlan[],
): GeneratedHistory {
  const states = [initialValues]
  const versions = new Map<string, readonly Value[]>()
  let next = 1
  const txns = plans.map(({ outcome, steps }) => {
    const writes = new Map<string, Value>()
    const ops = steps.map(({ kind, key, lag }): readonly Value[] => {
      const snapshot = new Map([...(states[Math.max(0, states.length - 1 - lag)] ?? initialValues), ...writes])
      if (kind === 'read') return ['read', key, snapshot.get(key) ?? null]
      if (kind === 'write' || kind === 'delete') {
        const value = kind === 'delete' ? null : next++
        writes.set(key, value)
        return ['write', key, value]
      }
      return ['select', kind, [...snapshot].filter(([, value]) => matchesRowPredicate(kind, value))]
    })
    if (outcome !== 'failed') {
      states.push(new Map([...(states.at(-1) ?? initialValues), ...writes]))
      for (const [key, value] of writes) versions.set(key, [...(versions.get(key) ?? []), value])
    }
    return { ops, outcome }
  })
  return { history: parseElleNotation('rw-register', txns, { value: null }), versions }
}
