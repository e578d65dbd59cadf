import type { NodeId } from '../../core/engine/protocol.ts'
import type { Plan } from '../../core/engine/plan.ts'
import type { TraceEvent } from '../../core/engine/trace.ts'
import { wasAwaited, type OperationRecord, type World } from '../../core/engine/world.ts'
import { nameOf } from './display-names.ts'
import { named } from './node-face.ts'
import { answererOf, ownWords, wordsFor } from './receipts.ts'
import { answerText, isReadOnly, recordText, requestText } from './requests.ts'
import { strings } from './strings.ts'

/** What a client was told last. */
export interface LastResponse {
  readonly client: NodeId
  /** `gate = 5`; of what was not answered, the request. */
  readonly what: string
  /** `said C`, `refused`, `no answer`; empty where there is only one server, or several have answered together. */
  readonly said: string
  readonly isGiven: boolean
  /** Else it was to change something. */
  readonly isQuestion: boolean
}

/**
 * For each client, what came of the question that ended last. Other requests count where the scenario's `stage` has words for their
 * answers.
 */
export function answersOf(
  { nodes, operations }: World,
  trace: readonly TraceEvent[],
  plan: Plan,
): readonly LastResponse[] {
  const last = new Map<NodeId, OperationRecord>()
  for (const record of operations) {
    const { op, client, returnId: ret = -1 } = record
    if (ret <= (last.get(client)?.returnId ?? -1) || !wasAwaited(record)) continue
    if (wordsFor(op, plan) !== undefined || isReadOnly(op, plan.protocol)) last.set(client, record)
  }
  return nodes.flatMap(({ state: now, client }) => {
    const record = client ? last.get(now.id) : undefined
    return record ? answerOf(record, trace, plan) : []
  })
}

function answerOf(record: OperationRecord, trace: readonly TraceEvent[], plan: Plan): LastResponse {
  const { client, op, outcome } = record
  const asked = { client, isQuestion: isReadOnly(op, plan.protocol) }
  if (outcome !== 'ok') {
    const said = outcome === 'failed' ? strings.refused() : strings.noAnswer()
    return { ...asked, what: requestText(op, plan), said, isGiven: false }
  }
  const [server] = answererOf(record, trace)
  const isOneOfMany = plan.nodes.filter((node) => !node.client).length > 1
  const isAlone = isOneOfMany && server !== undefined && askedBy(record, trace).size === 1
  const what = named(ownWords(record, plan) ?? usualWords(record, plan), (id) => nameOf(plan, id))
  return {
    ...asked,
    what,
    said: isAlone ? strings.saidBy({ server: nameOf(plan, server) }) : '',
    isGiven: true,
  }
}

function usualWords(record: OperationRecord, plan: Plan): string {
  const { op, key } = record.op
  const isRead = plan.protocol.operations.some((each) => each.op === op && each.semantics === 'read')
  if (record.value === undefined && !isRead) return strings.wasDone({ request: requestText(record.op, plan) })
  return isRead && key !== undefined ? `${key} = ${answerText(record.value)}` : recordText(record, plan)
}

/** The servers that the client turned to in the step in which it asked: what it makes of several answers is no one server's word. */
function askedBy({ callId: call, client }: OperationRecord, trace: readonly TraceEvent[]): ReadonlySet<NodeId> {
  const asked = new Set<NodeId>()
  for (let id = call; id < trace.length && trace[id]?.step === trace[call]?.step; id++) {
    const event = trace[id]
    if (event?.kind === 'send' && event.node === client) asked.add(event.birth.to)
  }
  return asked
}
