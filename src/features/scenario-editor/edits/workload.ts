import type { OperationSpec, Protocol, NodeId } from '../../../core/engine/protocol.ts'
import type { OpSpec, Scenario } from '../../../core/engine/scenario.ts'
import { canSubmitFromForm, nextUnusedValue } from '../../../view-model/scene/format-requests.ts'
import { listed, nodeOf } from './listed.ts'
import { omit } from '../../../lib/omit.ts'
import { parseNodeIds, getServerArgumentOptions } from '../../../view-model/scene/request-targets.ts'

const KEY = 'x'
/** By then every protocol has whom it needs to answer, a leader for one. */
const SERVED_MS = 500

export type Timing = 'once' | 'every' | 'poisson'

export const timingOf = ({ every, poissonPerSecond }: OpSpec): Timing =>
  every !== undefined ? 'every' : poissonPerSecond !== undefined ? 'poisson' : 'once'

/** Somebody who can ask for it: a client, or the server on which an operator does it. */
function whoAsks(scenario: Scenario, { by }: OperationSpec): Pick<OpSpec, 'client' | 'node'> | undefined {
  const { nodes, clients } = listed(scenario)
  const [node, client] = [nodes[0]?.id, clients[0]?.id]
  if (by === 'operator') return node === undefined ? undefined : { node }
  return client === undefined ? undefined : { client }
}

const opLine = (scenario: Scenario, operation: OperationSpec): OpSpec | undefined => {
  const asks = whoAsks(scenario, operation)
  return asks && { ...asks, op: operation.op, ...(operation.takes.includes('key') && { key: KEY }) }
}

/** What this scenario can ask for: with no client there is nothing for clients. */
export const operationsOf = (scenario: Scenario, protocol: Protocol): readonly OperationSpec[] =>
  protocol.operations.filter((operation) => canSubmitFromForm(operation) && whoAsks(scenario, operation) !== undefined)

export function addOp(scenario: Scenario, protocol: Protocol): Scenario {
  const [operation] = operationsOf(scenario, protocol)
  const line = operation && opLine(scenario, operation)
  const asked = scenario.workload ?? []
  if (!line) return scenario
  const atMs = Math.min(SERVED_MS * (asked.length + 1), Math.floor(scenario.endMs / 2))
  return withLines(scenario, [...asked, { ...completed(scenario, operation, line), atMs }])
}

export const removeOp = (scenario: Scenario, place: number): Scenario =>
  withLines(scenario, (scenario.workload ?? []).toSpliced(place, 1))

/** `change` gives the whole line anew. */
export const changeOp = (scenario: Scenario, place: number, change: (line: OpSpec) => OpSpec): Scenario =>
  withLines(
    scenario,
    (scenario.workload ?? []).map((line, i) => (i === place ? change(line) : line)),
  )

/** Another operation at the same times; which client asks stays, and about what, unless it was somebody. */
export function asOperation(scenario: Scenario, line: OpSpec, operation: OperationSpec): OpSpec {
  const { client, key } = line
  const times = omit(line, 'client', 'node', 'op', 'key', 'value', 'txn', 'to')
  const next = { ...times, op: operation.op, ...opLine(scenario, operation) }
  return completed(scenario, operation, {
    ...next,
    ...(next.client !== undefined && client !== undefined && { client }),
    ...(next.key !== undefined && key !== undefined && !nodeOf(scenario, key) && { key }),
  })
}

const EVERY_MS = 500
const PER_SECOND = 2

/** When it is asked for, in another way. */
export function asTiming({ every, poissonPerSecond, untilMs, ...line }: OpSpec, timing: Timing): OpSpec {
  if (timing === 'once') return line
  const until = untilMs !== undefined && { untilMs }
  if (timing === 'every') {
    return {
      ...line,
      every: every ?? (poissonPerSecond ? Math.max(1, Math.round(1000 / poissonPerSecond)) : EVERY_MS),
      ...until,
    }
  }
  return { ...line, poissonPerSecond: every ? 1000 / every : (poissonPerSecond ?? PER_SECOND), ...until }
}

const withLines = (scenario: Scenario, workload: readonly OpSpec[]): Scenario => ({ ...scenario, workload })

/** Whom this request can name: the first server is asked unless another one is. */
export function namedBy({ serverArgument: names }: OperationSpec, line: OpSpec, scenario: Scenario): readonly NodeId[] {
  const servers = listed(scenario).nodes.map(({ id }) => id)
  return names ? getServerArgumentOptions(names, servers, line.node ?? line.to ?? servers[0]) : []
}

/** With all that it takes: whom it names, and what. Who asks again and again counts by themselves. */
export function completed(scenario: Scenario, operation: OperationSpec, line: OpSpec): OpSpec {
  const { takes, serverArgument: names } = operation
  const whom = namedBy(operation, line, scenario)
  if (names?.in === 'value') {
    const named = parseNodeIds(line.value).filter((id) => whom.includes(id))
    return { ...line, value: line.value === undefined ? whom : named }
  }
  const isNamed = names === undefined || (line.key !== undefined && whom.includes(line.key))
  // The first server often has a job of its own.
  const key = isNamed ? line.key : names.in === 'pair' ? whom[0] : whom.at(-1)
  const repeats = line.every !== undefined || line.poissonPerSecond !== undefined
  const needsValue = takes.includes('value') && line.value === undefined && !repeats
  return {
    ...line,
    ...(key !== undefined && { key }),
    ...(needsValue && { value: nextUnusedValue(operation, scenario.workload ?? []) }),
  }
}
