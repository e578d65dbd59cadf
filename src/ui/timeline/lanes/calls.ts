import type { DurabilityByWrite } from '../../../core/checkers/write-status.ts'
import { createOpKindLookup, observesState } from '../../../core/checkers/operations.ts'
import type { Evidence, Verdict } from '../../../core/checkers/verdict.ts'
import type { OpSemantics, Micros } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import { wasAwaited, type OperationRecord, type World } from '../../../core/engine/world.ts'
import { getMedianServerDelay } from '../../../view-model/scene/median-delay.ts'
import { isNegativeResponse } from '../../../view-model/scene/format-requests.ts'

/** ok: answered so, and true. bad: told OK and lost or at risk, or the answer that broke a promise. none: refused, or nobody knows. */
type Told = 'ok' | 'bad' | 'none' | 'waits'

/** What a client's lane shows of one thing that it asked for. */
export interface Call {
  readonly op: string
  readonly from: Micros
  /** When it was answered, or given up; Infinity while it waits. */
  readonly to: Micros
  readonly told: Told
}

interface Known {
  readonly fates: DurabilityByWrite
  readonly broken: readonly Pick<Verdict, 'evidence'>[]
  /** Nothing is red before the first question of a story is answered. */
  readonly isVeiled: boolean
}

/** Of every client, in the order in which they were answered. An answer that came late is there beside the wait that was given up. */
export function callsOf(plan: Plan, { at, operations }: World, known: Known): ReadonlyMap<string, readonly Call[]> {
  const doesOf = createOpKindLookup(plan.protocol)
  // A write has the time that a copy needs there and back before it counts as kept by one server alone.
  const settledBefore = at - 2 * getMedianServerDelay(plan)
  const answers = operations.filter((record) => !known.fates.has(record.op.id) || observesState(doesOf(record)))
  const untrue = new Set(known.broken.flatMap(({ evidence }) => untrueIn(evidence, answers)))
  const isBad = ({ op, returnedAt = at }: OperationRecord): boolean => {
    if (known.isVeiled) return false
    const fate = known.fates.get(op.id)?.fate
    return untrue.has(op.id) || fate === 'lost' || (fate === 'atRisk' && returnedAt <= settledBefore)
  }
  const calls = new Map<string, Call[]>()
  for (const record of operations) {
    const { op, client, calledAt, returnedAt = Infinity, outcome, late } = record
    const does = doesOf(record)
    const said = toldBy(record, does)
    const told = outcome === 'open' ? 'waits' : said === 'ok' && isBad(record) ? 'bad' : said
    const own = calls.get(client) ?? []
    calls.set(client, own)
    // Who never waited has given up nothing.
    if (!late || wasAwaited(record)) own.push({ op: op.id, from: calledAt, to: returnedAt, told })
    if (late) own.push({ op: op.id, from: late.at, to: late.at, told: toldBy(late, does) })
  }
  return new Map([...calls].map(([client, own]) => [client, own.toSorted((a, b) => a.to - b.to)]))
}

const toldBy = (answer: Pick<OperationRecord, 'outcome' | 'value'>, does: OpSemantics | undefined): 'ok' | 'none' =>
  answer.outcome === 'ok' && !isNegativeResponse(answer, does) ? 'ok' : 'none'

/**
 * The answer at which a promise broke; where none stands out, all that it names. The others that show it were true, and what a write was
 * told is as true as its fate.
 */
function untrueIn({ operations = [], trace }: Evidence, answers: readonly OperationRecord[]): readonly string[] {
  const named = answers.filter(({ op }) => operations.includes(op.id))
  const culprit = named.filter(({ returnId: ret }) => ret === trace)
  return (culprit.length > 0 ? culprit : named).map(({ op }) => op.id)
}
