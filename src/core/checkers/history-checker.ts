import { isSameList } from '../../lib/lists.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { ReplicaEntry, OpSemantics, Reducer, Protocol } from '../engine/protocol.ts'
import type { OperationRecord } from '../engine/world.ts'
import type { Checker, CheckInput } from './checker.ts'
import { historyOf, withKeys } from './run-to-history.ts'
import type { Call, History } from './history.ts'
import type { Broken, CheckResult } from './history-result.ts'
import { readerOf } from './operations.ts'

/**
 * What is said of a history, said of a run up to a moment. What an answer has broken stays broken while the run goes on: that somebody
 * writes the same value later explains nothing.
 */
export function historyCheck(
  id: string,
  title: string,
  historyAt: (facts: CheckInput) => History,
  judge: (history: History, facts: CheckInput) => CheckResult,
): Checker {
  let last: { readonly history: History; readonly judgement: CheckResult } | undefined
  let broken: { readonly judgement: Broken; readonly answers: readonly Call[] } | undefined
  const judgeOnce = (history: History, facts: CheckInput): CheckResult => {
    if (broken && isSameList(answersUntil(history, broken.judgement.culprit), broken.answers, isSameAnswer))
      return broken.judgement
    const judgement = judge(history, facts)
    if (judgement.holds === false) broken = { judgement, answers: answersUntil(history, judgement.culprit) }
    return judgement
  }
  return {
    id,
    title,
    judge(facts) {
      const history = historyAt(facts)
      if (last?.history !== history) last = { history, judgement: judgeOnce(history, facts) }
      const { judgement } = last
      const { holds, why } = judgement
      if (holds !== false) return { holds, why }
      const { culprit, operations } = judgement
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
 * The clients' history up to a moment: the same object until another operation ends, since nothing else changes what is said of it.
 * While a run plays, most moments bring none. Writes to a key that was never asked for are left out: nothing can be said of them.
 * A run that began with something on its disks does not say what was there at first.
 */
export function answeredHistory(given: Reducer<readonly ReplicaEntry[]>): (facts: CheckInput) => History {
  let last: { readonly ended: readonly OperationRecord[]; readonly history: History } | undefined
  return memoizeWeak((facts: CheckInput) => {
    const { operations, protocol } = facts
    const ended = operations.filter(({ outcome }) => outcome !== 'open')
    if (last === undefined || !isSameList(last.ended, ended)) {
      const keys = keysAskedFor(ended, protocol)
      const history = historyOf(
        withKeys(operations, protocol).filter(({ op }) => keys.has(op.key)),
        protocol,
      )
      const isGiven = facts.recall(given).length > 0
      last = { ended, history: isGiven ? { ...history, initial: 'any' } : history }
    }
    return last.history
  })
}

function keysAskedFor(ended: readonly OperationRecord[], protocol: Protocol): ReadonlySet<string | undefined> {
  const doesOf = readerOf(protocol)
  const tellsNothing = new Set<OpSemantics | undefined>(['write', 'append', 'add', undefined])
  return new Set(ended.filter((record) => !tellsNothing.has(doesOf(record))).map(({ op }) => op.key))
}

const answersUntil = ({ calls }: History, { end }: Call): readonly Call[] =>
  calls.filter((call) => call.outcome === 'ok' && call.end <= end)

const isSameAnswer = (a: Call, b: Call): boolean => a.id === b.id && a.end === b.end && a.output === b.output
