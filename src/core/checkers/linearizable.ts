import { isSameList } from '../../lib/lists.ts'
import type { ReplicaEntry, Reducer, Protocol } from '../engine/protocol.ts'
import type { OperationRecord } from '../engine/world.ts'
import { byKey } from './history.ts'
import type { Checker, CheckInput } from './checker.ts'
import type { Call, OpKind, Initial, ModelName } from './history.ts'
import { historyOf, modelOf } from './run-to-history.ts'
import { firstFailed, judgeCalls } from './linearizability/check.ts'
import type { Linearizability } from './linearizability/result.ts'
import { apartFromSiblings } from './siblings.ts'
import { counted } from './strings.ts'

/** Configurations that are tried for one key before it is left undecided: a page has no time for more while it plays. */
const LIMIT = 50_000

/**
 * Judges a run at one moment after another. Only an answer can change the verdict, and only that of its key: the rest is
 * remembered.
 */
export function linearizer(
  protocol: Protocol,
  given: Reducer<readonly ReplicaEntry[]>,
): (facts: CheckInput) => Linearizability {
  let known: ReadonlyMap<string, Judged> = new Map()
  let last: { readonly answered: readonly OperationRecord[]; readonly result: Linearizability } | undefined
  return ({ operations, recall }) => {
    const answered = operations.filter(({ outcome }) => outcome === 'ok')
    if (last && isSameList(last.answered, answered)) return last.result
    const onDisks = new Set(recall(given).map(({ key }) => key))
    const { calls } = historyOf(operations, protocol)
    const judged = new Map<string, Judged>()
    for (const [key, about] of byKey(calls.filter(({ does }) => does !== 'txn'))) {
      const answers = about.filter(({ outcome }) => outcome === 'ok').toSorted((a, b) => a.end - b.end)
      const before = known.get(key)
      const isKnown = before !== undefined && stillHolds(before, answers)
      const judge = () => judgeApart(key, about, modelOf(about, protocol), onDisks.has(key))
      judged.set(key, isKnown ? before : { answers, result: judge() })
    }
    known = judged
    last = { answered, result: sum(judged, calls) }
    return last.result
  }
}

interface Judged {
  /** In the order in which they came. */
  readonly answers: readonly Call[]
  readonly result: Linearizability
}

/** Nothing new was answered; or the answer that left no order is behind, and what came after it cannot mend that. */
function stillHolds({ answers, result }: Judged, now: readonly Call[]): boolean {
  if (result.holds !== false) return isSameList(answers, now, isSameCall)
  const settled = answers.findIndex(({ id }) => id === result.culprit) + 1
  return isSameList(answers.slice(0, settled), now.slice(0, settled), isSameCall)
}

const isSameCall = (a: Call, b: Call): boolean =>
  a.id === b.id && a.start === b.start && a.end === b.end && JSON.stringify(a.output) === JSON.stringify(b.output)

/** A broken register stays broken, whatever it is asked and answers later. */
function judgeApart(key: string, calls: readonly Call[], model: ModelName, isOnDisk: boolean): Linearizability {
  const { others, why } = apartFromSiblings(calls)
  const result = judgeKey(key, others, model, isOnDisk)
  return why === undefined || result.holds === false ? result : { holds: null, why }
}

function judgeKey(key: string, calls: readonly Call[], model: ModelName, isOnDisk: boolean): Linearizability {
  if (calls.every(({ does }) => does === 'write' || does === 'append' || does === 'add')) {
    const inTurn = calls.filter(({ outcome }) => outcome === 'ok').toSorted((a, b) => a.end - b.end)
    return {
      holds: true,
      why: 'Nobody read anything, so there is nothing to explain.',
      order: inTurn.map(({ id }) => id),
    }
  }
  const kinds = new Set(calls.map(({ does }) => kindOf[does] ?? ''))
  kinds.delete('')
  if (kinds.size > 1) {
    return {
      holds: null,
      why: `${key} is used as ${[...kinds].join(' and ')} at once; there is no model of that.`,
    }
  }
  const initial: Initial = isOnDisk ? 'any' : { value: model === 'list' || model === 'set' ? [] : null }
  if (isOnDisk && model !== 'register' && model !== 'cas-register') {
    return {
      holds: null,
      why: `${key} was on a disk when the run began; this check cannot tell what it held at first.`,
    }
  }
  return judgeCalls(model, initial, calls, { limit: LIMIT })
}

/** What a key is used as; a read goes with each. */
const kindOf: Readonly<Partial<Record<OpKind, string>>> = {
  write: 'a register',
  cas: 'a register',
  append: 'a list',
  add: 'a set',
  acquire: 'a lock',
  release: 'a lock',
  enqueue: 'a queue',
  dequeue: 'a queue',
}

/** Linearizability is local (Herlihy & Wing 1990, §3.1): so is the earliest moment that settles it. */
function sum(judged: ReadonlyMap<string, Judged>, calls: readonly Call[]): Linearizability {
  const results = [...judged.values()].map(({ result }) => result)
  const order = results.flatMap((result) => (result.holds ? result.order : []))
  const why = `One order of the ${counted(order.length, 'operation')} explains every answer and agrees with real time.`
  return firstFailed(results, calls) ?? { holds: true, why, order }
}

/** The answer that leaves no order comes first, then those that it contradicts: the last that had been given before it. */
function byNearness(
  { culprit, part }: Extract<Linearizability, { holds: false }>,
  { operations }: CheckInput,
): readonly string[] {
  const returned = new Map(operations.map(({ op, returnedAt }) => [op.id, returnedAt ?? Infinity]))
  const end = returned.get(culprit) ?? Infinity
  const agoOf = (id: string) => {
    const ago = end - (returned.get(id) ?? Infinity)
    return ago < 0 ? Infinity : ago
  }
  const others = part.filter((id) => id !== culprit)
  return [culprit, ...others.toSorted((a, b) => (agoOf(a) < agoOf(b) ? -1 : agoOf(a) > agoOf(b) ? 1 : 0))]
}

/** Herlihy & Wing 1990. */
export function linearizable(judge: (facts: CheckInput) => Linearizability): Checker {
  return {
    id: 'linearizable',
    title: 'Linearizable',
    judge(facts) {
      const result = judge(facts)
      const { holds, why } = result
      if (result.holds !== false) return { holds, why }
      const record = facts.operations.find(({ op }) => op.id === result.culprit)
      return {
        holds,
        ...(record?.returnedAt !== undefined && { at: record.returnedAt }),
        why,
        evidence: {
          operations: byNearness(result, facts),
          ...(record?.returnId !== undefined && { trace: record.returnId }),
        },
      }
    },
  }
}
