import { isSameList } from '../../lib/lists.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { ReplicaEntry, OpSemantics, Reducer, Protocol } from '../engine/protocol.ts'
import type { OperationRecord } from '../engine/world.ts'
import type { Checker, CheckInput } from './checker.ts'
import { buildRunHistory, inferWriteKeys } from './run-to-history.ts'
import type { Call, History } from './history.ts'
import type { ConsistencyViolation, ConsistencyResult } from './history-result.ts'
import { createOpKindLookup } from './operations.ts'

/**
 * Turns a check of histories into a checker of runs. A violation is permanent: a later write of the same value cannot
 * justify an earlier read.
 */
export function createHistoryChecker(
  id: string,
  title: string,
  historyAt: (input: CheckInput) => History,
  checkFn: (history: History, input: CheckInput) => ConsistencyResult,
): Checker {
  let last: { readonly history: History; readonly result: ConsistencyResult } | undefined
  let violation: { readonly result: ConsistencyViolation; readonly responses: readonly Call[] } | undefined
  const checkCached = (history: History, input: CheckInput): ConsistencyResult => {
    if (violation && isSameList(responsesUntil(history, violation.result.culprit), violation.responses, isSameResponse))
      return violation.result
    const result = checkFn(history, input)
    if (result.holds === false) violation = { result, responses: responsesUntil(history, result.culprit) }
    return result
  }
  return {
    id,
    title,
    check(input) {
      const history = historyAt(input)
      if (last?.history !== history) last = { history, result: checkCached(history, input) }
      const { result } = last
      const { holds, why } = result
      if (holds !== false) return { holds, why }
      const { culprit, operations } = result
      const { when, end: trace } = culprit
      const at = when.end
      return {
        holds,
        ...(at !== undefined && { at }),
        why,
        evidence: { operations, trace },
      }
    },
  }
}

/**
 * Creates a function that returns the client history for a check input. It returns the same object until another
 * operation completes, so results can be cached during playback. Writes to keys that were never read are omitted. If
 * the run started with data on disk, the initial value is `any`.
 */
export function createHistoryGetter(initialData: Reducer<readonly ReplicaEntry[]>): (input: CheckInput) => History {
  let last: { readonly ended: readonly OperationRecord[]; readonly history: History } | undefined
  return memoizeWeak((input: CheckInput) => {
    const { operations, protocol } = input
    const ended = operations.filter(({ outcome }) => outcome !== 'open')
    if (last === undefined || !isSameList(last.ended, ended)) {
      const keys = getObservedKeys(ended, protocol)
      const history = buildRunHistory(
        inferWriteKeys(operations, protocol).filter(({ op }) => keys.has(op.key)),
        protocol,
      )
      const hasInitialData = input.stateOf(initialData).length > 0
      last = { ended, history: hasInitialData ? { ...history, initial: 'any' } : history }
    }
    return last.history
  })
}

function getObservedKeys(ended: readonly OperationRecord[], protocol: Protocol): ReadonlySet<string | undefined> {
  const kindOf = createOpKindLookup(protocol)
  const blindKinds = new Set<OpSemantics | undefined>(['write', 'append', 'add', undefined])
  return new Set(ended.filter((record) => !blindKinds.has(kindOf(record))).map(({ op }) => op.key))
}

const responsesUntil = ({ calls }: History, { end }: Call): readonly Call[] =>
  calls.filter((call) => call.outcome === 'ok' && call.end <= end)

const isSameResponse = (a: Call, b: Call): boolean => a.id === b.id && a.end === b.end && a.output === b.output
