import type { Config, StepInfo, Invariant, Metric, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { microsToMs } from '../../../core/engine/protocol.ts'
import type { RequestMessage } from '../../../core/protocol-kit/client-messages.ts'
import { partitionOf } from './cluster.ts'
import { isOpen } from './rules/calls.ts'
import { rowsIn, tableOf } from './table.ts'
import type { Copy, Row } from './table.ts'
import { leadingOf, leads } from './definitions.ts'
import type { Host } from './definitions.ts'
import { isServing } from './view.ts'

interface Answer {
  readonly client: NodeId
  readonly partition: number
  readonly key: string
  /** It shows what the calls up to this one have written. */
  readonly call: number
  readonly waitedMs: number
}

/** The reads that this host has answered in this step: one that has come, or those that have waited for the other copies. */
function readsAnswered(
  { type, message, from = '', mono }: StepInfo,
  before: NodeState<Host>,
  after: NodeState<Host>,
  { reads }: Config,
): readonly Answer[] {
  if (!isServing(after)) return []
  const { cluster, copies, leading } = after.context
  if (type === 'request' && reads === 'fast') {
    const { op, key = '' } = message as RequestMessage
    const partition = partitionOf(cluster.catalog, key)
    const copy = copies[partition]
    if (op === 'read' && copy) return [{ client: from, partition, key, call: copy.calls, waitedMs: 0 }]
  }
  if (leading === before.context.leading) return []
  return Object.entries(before.context.leading).flatMap(([name, { pending }]) => {
    const partition = Number(name)
    const { settled } = leadingOf(after.context, partition)
    return pending
      .filter(({ call, number }) => call.procedure === 'read' && number <= settled)
      .map(({ call: { key }, client, number, sentAt }): Answer => {
        return { client, partition, key, call: number, waitedMs: microsToMs(mono - sentAt) }
      })
  })
}

interface Shown {
  readonly client: NodeId
  readonly partition: number
  readonly key: string
  readonly row: Row
  readonly by: NodeId
  readonly epoch: number
}

interface Led {
  readonly by: NodeId
  readonly epoch: number
  readonly copy: Copy
}

interface Reads {
  /** By the operation that has written the row: who was the last to be shown it. */
  readonly shown: Readonly<Record<string, Shown>>
  /** Of each partition what its leader has, in the last cluster that there was. */
  readonly led: Readonly<Record<number, Led>>
}

function withShown(h: Reads, answers: readonly Answer[], { id: by, context }: NodeState<Host>): Reads {
  if (answers.length === 0) return h
  const { copies, cluster } = context
  const shown = { ...h.shown }
  for (const { client, partition, key, call } of answers) {
    const copy = copies[partition]
    for (const row of copy ? rowsIn(tableOf(copy, key), call) : [])
      shown[row.op] = { client, partition, key, row, by, epoch: cluster.epoch }
  }
  return { ...h, shown }
}

/** A leader that does not take calls yet may still be given what others have. */
function withLed(h: Reads, before: NodeState<Host>, { id: by, context }: NodeState<Host>): Reads {
  const { copies, leading, cluster } = context
  if (copies === before.context.copies && leading === before.context.leading) return h
  const { epoch } = cluster
  const led = Object.entries(copies).flatMap(([name, copy]): readonly (readonly [number, Led])[] => {
    const partition = Number(name)
    const known = h.led[partition]
    const isLast = known === undefined || epoch > known.epoch || (epoch === known.epoch && by === known.by)
    const isNew = isLast && copy !== known?.copy && leads(context, partition) && isOpen(context, partition)
    return isNew ? [[partition, { by, epoch, copy }]] : []
  })
  return led.length === 0 ? h : { ...h, led: { ...h.led, ...Object.fromEntries(led) } }
}

/** Shown before it was on every copy, and whoever went on does not have it. */
const takenBack = ({ shown, led }: Reads): readonly Shown[] =>
  Object.values(shown).filter(({ partition, key, row, epoch }) => {
    const last = led[partition]
    if (last === undefined || last.epoch <= epoch) return false
    return !tableOf(last.copy, key).taken.some(({ op }) => op === row.op)
  })

const start = (): Reads => ({ shown: {}, led: {} })

const step: Metric<Reads, Host>['step'] = (h, event, before, after, config) =>
  isServing(after) ? withLed(withShown(h, readsAnswered(event, before, after, config), after), before, after) : h

export const noDirtyReads: Invariant<Reads, Host> = {
  id: 'no-dirty-reads',
  title: 'What somebody has read is not taken back',
  of: 'read',
  start,
  step(then, event, before, after, config) {
    const h = step(then, event, before, after, config)
    const [gone] = h === then ? [] : takenBack(h)
    if (!gone) return { state: h }
    const { client, key, row, by, partition } = gone
    const name = `${key} ${row.number} = ${String(row.value)}`
    const next = h.led[partition]?.by ?? after.id
    const why = `${by} showed ${client} ${name}, and ${next} has gone on without it.`
    return { state: h, violation: { why, nodes: [by, next], entries: [name] } }
  },
}

export const dirtyReads: Metric<Reads, Host> = {
  id: 'dirtyReads',
  unit: 'rows',
  of: 'read',
  start,
  step,
  value: (h) => takenBack(h).length,
}

interface Waited {
  readonly reads: number
  readonly ms: number
}

/** For the other copies, on average. */
export const readWaitMs: Metric<Waited, Host> = {
  id: 'readWaitMs',
  title: 'Mean time that a read waits for the other copies',
  unit: 'ms',
  of: 'read',
  start: () => ({ reads: 0, ms: 0 }),
  step: (h, event, before, after, config) =>
    readsAnswered(event, before, after, config).reduce(
      ({ reads, ms }, { waitedMs }) => ({ reads: reads + 1, ms: ms + waitedMs }),
      h,
    ),
  value: ({ reads, ms }) => (reads === 0 ? null : Math.round(ms / reads)),
}
