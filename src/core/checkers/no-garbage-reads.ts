import { memoizeWeak } from '../../lib/memoize.ts'
import type { ReplicaEntry, Reducer } from '../engine/protocol.ts'
import type { Checker, CheckInput, Finding } from './checker.ts'
import { isLive } from './reducers/replica.ts'
import { checkNoGarbageReads } from './garbage-reads.ts'
import { historyCheck } from './history-checker.ts'
import type { History } from './history.ts'
import { nameOf } from './session-guarantees/whole-reads.ts'
import { hasFailedWrite } from './vacuity.ts'
import { operationText, valueText } from './strings.ts'

const id = 'no-ghosts'
const title = 'Nothing comes from nowhere'

/** What was read must have been written, and what is held at the end of a run must not be what failed. */
export function noGarbageReads(
  historyAt: (facts: CheckInput) => History,
  given: Reducer<readonly ReplicaEntry[]>,
): Checker {
  const namesOf = memoizeWeak((copies: readonly ReplicaEntry[]) => new Set(copies.map(({ value }) => nameOf(value))))
  const reads = historyCheck(id, title, historyAt, (history, facts) =>
    checkNoGarbageReads(history, namesOf(facts.recall(given))),
  )
  return {
    id,
    title,
    judge(facts) {
      const verdict = reads.judge(facts)
      if (!verdict.holds || facts.at < facts.endsAt) return verdict
      const ghost = ghostCopy(facts, facts.recall(given))
      if (ghost || !hasFailedWrite(facts)) return ghost ?? verdict
      return { ...verdict, why: `${verdict.why} No running server holds what had failed.` }
    },
  }
}

function ghostCopy(facts: CheckInput, given: readonly ReplicaEntry[]): Finding | undefined {
  const { nodes, operations, protocol } = facts
  const asked = new Map(operations.map((record) => [record.op.id, record]))
  const known = new Set(given.map(({ op }) => op))
  for (const node of nodes) {
    for (const copy of protocol.replica(node)) {
      if (copy.op === undefined || known.has(copy.op) || !isLive(node, copy)) continue
      const record = asked.get(copy.op)
      if (record !== undefined && record.outcome !== 'failed') continue
      const held = `${node.id} holds ${copy.key} = ${valueText(copy.value)}`
      const why = record
        ? `${held} at the end, though ${operationText(record)} had failed.`
        : `${held} at the end, and nobody asked for it.`
      const evidence = {
        ...(record && { operations: [copy.op] }),
        nodes: [node.id],
        entries: [`${copy.key} = ${valueText(copy.value)}`],
        ...(record && { trace: record.returnId ?? record.callId }),
      }
      return { holds: false, at: facts.endsAt, why, evidence }
    }
  }
  return undefined
}
