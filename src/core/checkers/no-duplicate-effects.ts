import type { Reducer } from '../engine/protocol.ts'
import { getReadabilityReducer } from '../engine/program-readability.ts'
import type { OperationRecord } from '../engine/world.ts'
import { answered, brokenWith, textOf } from './answers.ts'
import type { Checker, CheckInput, Finding } from './checker.ts'
import { listIn } from './liveness.ts'
import { lackingData } from './missing-data.ts'
import type { Duplicates } from './reducers/duplicates.ts'
import { atMs, operationText } from './strings.ts'

export function noDuplicateEffects(duplicates: Reducer<Duplicates>): Checker {
  return {
    id: 'no-duplicate-effects',
    title: 'No effect is applied twice',
    judge(facts) {
      const { found } = facts.recall(duplicates)
      if (getReadabilityReducer(facts.protocol)) return judgeProgram(facts, found)
      if (found === undefined) return { holds: true, why: 'No node holds the same effect twice.' }
      const { node, op, at, trace } = found
      const record = facts.operations.find((each) => each.op.id === op)
      const what = record === undefined ? op : operationText(record)
      const why = `${what} took effect a second time on ${node}, at ${atMs(at)}.`
      return { holds: false, at, why, evidence: { operations: [op], nodes: [node], trace } }
    },
  }
}

/** A program can store a retry twice and apply it once, so only a read can show a duplicate effect. */
function judgeProgram(facts: CheckInput, found: Duplicates['found']): Finding {
  const appends = facts.operations.filter(({ op }) => op.op === 'append')
  const reads = answered(facts, 'read')
  const timesIn = (read: OperationRecord, { op }: OperationRecord): number =>
    read.op.key === op.key ? listIn(read).filter((value) => textOf(value) === textOf(op.value)).length : 0
  for (const read of reads) {
    const values = listIn(read).map(textOf)
    for (const repeated of values.filter((value, i) => values.indexOf(value) < i)) {
      const same = appends.filter(({ op }) => op.key === read.op.key && textOf(op.value) === repeated)
      const [append] = same
      if (!append || timesIn(read, append) <= same.length) continue
      const why = `${operationText(append)} took effect more than once: ${operationText(read)} returned its value ${timesIn(read, append)} times.`
      const operations = [append.op.id, read.op.id]
      const nodes = found?.op === append.op.id && { nodes: [found.node] }
      return { ...brokenWith(why, read), evidence: { operations, ...nodes, trace: read.returnId ?? read.callId } }
    }
  }
  const record = facts.operations.find(({ op }) => op.id === found?.op)
  const isReadBack =
    record?.op.op === 'append' && reads.some((read) => read.calledAt > (found?.at ?? 0) && timesIn(read, record) > 0)
  if (!found || !record || isReadBack) return { holds: true, why: 'No read shows a request that took effect twice.' }
  return lackingData(
    `${found.node} has committed ${operationText(record)} twice, but it may have applied it only once. This check needs “append” requests and a later read of the list.`,
  )
}
