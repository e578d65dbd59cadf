import type { Outcome, ReplyParams } from './protocol.ts'
import { ScheduledEvent, type SimulationState, type NodeRuntime } from './simulation-state.ts'
import type { OperationRecord } from './world.ts'

/**
 * A client ends its operation. The first answer after `unknown` only annotates; another one, or one to what this client never asked
 * (a message may have been tampered with), says nothing.
 */
export function endRequest(
  core: SimulationState,
  shell: NodeRuntime,
  { id, outcome: claimed, value, key }: ReplyParams,
  cause: number,
): void {
  // A response that was tampered with can contain anything.
  const outcome: Outcome = claimed === 'ok' || claimed === 'failed' ? claimed : 'unknown'
  const open = core.operations[shell.open]
  const late = open?.op.id !== id
  const place = late ? lateFor(core, shell, id) : shell.open
  if (place < 0) return
  core.trace?.push({
    id: core.traced,
    at: core.at,
    step: core.steps,
    cause,
    kind: 'return',
    node: shell.planned.id,
    op: id,
    outcome,
    ...(value !== undefined && { value }),
    ...(key !== undefined && { key }),
    late,
  })
  const ret = core.traced++
  const record = placed(core.operations[place] as OperationRecord, key)
  const given = { outcome, ...(value !== undefined && { value }) }
  if (late) {
    core.operations[place] = { ...record, late: { at: core.at, ...given } }
    return
  }
  // Quicker than a spread, and each request ends here.
  core.operations[place] = Object.assign({}, record, given, { ret, returnedAt: core.at })
  shell.open = -1
  if (outcome === 'unknown') shell.life++
  if (shell.queue.length > 0) core.agenda.push(new ScheduledEvent(core.at, core.seq++, 'nextOp', shell.index, ret))
}

/** From now on it is known which key it is about. */
const placed = (record: OperationRecord, key: string | undefined): OperationRecord =>
  key === undefined ? record : { ...record, op: { ...record.op, key } }

/** The place of this client's operation that ended as unknown and has had no answer since; -1 if there is none. */
const lateFor = (core: SimulationState, shell: NodeRuntime, id: string): number =>
  core.operations.findLastIndex(
    (each) => each.op.id === id && each.client === shell.planned.id && each.outcome === 'unknown' && !each.late,
  )

/** A client that crashes never learns what became of its operation. */
export function abandonRequest(core: SimulationState, shell: NodeRuntime, cause: number): void {
  const open = core.operations[shell.open]
  if (open) endRequest(core, shell, { id: open.op.id, outcome: 'unknown' }, cause)
}
