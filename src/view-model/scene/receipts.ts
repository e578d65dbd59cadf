import type { NodeId, Op } from '../../core/engine/protocol.ts'
import type { Plan } from '../../core/engine/plan.ts'
import type { TraceEvent } from '../../core/engine/trace.ts'
import type { OperationRecord } from '../../core/engine/world.ts'
import { fillTemplate } from '../../lib/i18n.ts'
import { commas, listOf, nameOf } from './display-names.ts'
import { answerText, shortRequest, valueText } from './requests.ts'
import { bundlesOf, type Risks } from './node-storage.ts'
import { strings } from './strings.ts'

/** What a client was told OK, and can no longer rely on. */
export interface Receipt {
  readonly client: NodeId
  /** `x = 52–61`; where that does not fit, `10 entries`. */
  readonly what: readonly string[]
  /** `OK, said S1`; where that does not fit, `OK`. */
  readonly said: readonly string[]
  readonly count: number
  /** Nobody serves it any more. */
  readonly isTorn: boolean
}

/** One a client: what is lost counts more than what is at risk. */
export function receiptsOf(
  operations: readonly OperationRecord[],
  risks: Risks,
  trace: readonly TraceEvent[],
  plan: Plan,
): readonly Receipt[] {
  if (risks.size === 0) return []
  return plan.nodes.flatMap(({ id, client }): readonly Receipt[] => {
    const told = client ? operations.filter((record) => record.client === id && risks.has(record.op.id)) : []
    const lost = told.filter(({ op }) => risks.get(op.id) === 'lost')
    const shown = lost.length > 0 ? lost : told
    if (shown.length === 0) return []
    const whole = shown.map((record) => ({ text: ownWords(record, plan) ?? shortRequest(record.op, plan) }))
    const texts = [...new Set(whole.map(({ text }) => text))]
    const [same = '', ...others] = texts
    const what = others.length === 0 ? same : commas(bundlesOf(whole, new Map(), true).map(({ text }) => text))
    const tally = strings.entries({ count: shown.length })
    const servers = new Set(shown.flatMap((record) => answererOf(record, trace)))
    return [
      {
        client: id,
        what: shown.length > 1 && what !== tally ? [what, tally] : [what],
        said: [
          ...(servers.size > 0
            ? [strings.saidOk({ server: listOf([...servers].map((each) => nameOf(plan, each))) })]
            : []),
          strings.ok(),
        ],
        // `10 entries` are counted already.
        count: what === tally ? 1 : shown.length,
        isTorn: lost.length > 0,
      },
    ]
  })
}

/** What the scenario's `stage` has for the answers to such a request; empty: the usual words. */
export function wordsFor({ op }: Op, { scenario }: Plan): string | undefined {
  const answers = scenario.stage?.answers
  return answers && Object.hasOwn(answers, op) ? answers[op] : undefined
}

/** An answer in the scenario's own words, if it has any. */
export function ownWords({ op, value }: OperationRecord, plan: Plan): string | undefined {
  const words = wordsFor(op, plan)
  return words
    ? fillTemplate(words, { key: op.key ?? '', value: valueText(op.value), answer: answerText(value) })
    : undefined
}

/** Whose message made the client count it as done. */
export function answererOf({ returnId: ret }: OperationRecord, trace: readonly TraceEvent[]): readonly NodeId[] {
  let event = ret === undefined ? undefined : trace[ret]
  while (event && event.kind !== 'deliver') event = trace[event.cause]
  return event ? [event.birth.from] : []
}
