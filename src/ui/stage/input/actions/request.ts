import type { ServerArgument, NodeId, OperationSpec } from '../../../../core/engine/protocol.ts'
import type { Plan } from '../../../../core/engine/plan.ts'
import type { NodeView, World } from '../../../../core/engine/world.ts'
import type { UntimedIntervention } from '../../../../runtime/player/player.ts'
import { translate } from '../../../../lib/i18n.ts'
import { getNodeName } from '../../../../view-model/scene/display-names.ts'
import {
  canDirectClientTo,
  getServerArgumentOptions,
  formatServerArgument,
} from '../../../../view-model/scene/request-targets.ts'
import { canSubmitFromForm, nextUnusedValue } from '../../../../view-model/scene/format-requests.ts'
import type { Action, FieldSpec } from './action.ts'
import { strings } from './strings.ts'

/** What clients can ask of this server. */
export function requestsTo(server: NodeId, world: World, plan: Plan): readonly Action[] {
  const clients = idsOf(world, (view) => view.client && canDirectClientTo(view.state.id, server, plan, world.config))
  const [first] = clients
  if (first === undefined) return []
  const who = clients.length > 1 ? [choiceOf('client', strings.client(), clients, plan)] : []
  return operationsBy('client', plan).map((operation) => {
    const line: UntimedIntervention = { do: 'op', client: first, op: operation.op, to: server }
    return actOf(operation, line, [...who, ...fieldsOf(operation, world, plan, server)])
  })
}

/** What this client can ask, and of whom, where that makes a difference. */
export function clientRequests(client: NodeId, world: World, plan: Plan): readonly Action[] {
  const servers = idsOf(world, (view) => !view.client && canDirectClientTo(client, view.state.id, plan, world.config))
  const only = servers.length === 1 ? servers[0] : undefined
  return operationsBy('client', plan).map((operation) => {
    const line: UntimedIntervention = {
      do: 'op',
      client,
      op: operation.op,
      ...(only !== undefined && { to: only }),
    }
    const fields = fieldsOf(operation, world, plan, only)
    if (servers.length < 2) return actOf(operation, line, fields)
    // Who names somebody else has to know who is asked.
    const anybody = operation.serverArgument?.except === 'asked' ? undefined : strings.whomItKnows()
    return actOf(operation, line, [...fields, choiceOf('to', strings.to(), servers, plan, anybody)])
  })
}

/** What this server would do, as far as there is anybody to do it with. */
export const operatorActs = ({ state: now }: NodeView, world: World, plan: Plan): readonly Action[] =>
  operationsBy('operator', plan)
    .filter((operation) => !operation.leaderOnly || plan.protocol.view(now).kind === 'leader')
    .map((operation) =>
      actOf(operation, { do: 'op', node: now.id, op: operation.op }, fieldsOf(operation, world, plan, now.id)),
    )
    .filter(({ form = [] }) => form.every((field) => field.kind !== 'choice' || field.choices.length > 0))

const idsOf = (world: World, chosen: (view: NodeView) => boolean): readonly NodeId[] =>
  world.nodes.filter(chosen).map((view) => view.state.id)

const operationsBy = (by: OperationSpec['by'], plan: Plan): readonly OperationSpec[] =>
  plan.protocol.operations.filter((operation) => operation.by === by && canSubmitFromForm(operation))

const actOf = ({ op, label }: OperationSpec, line: UntimedIntervention, form: readonly FieldSpec[]): Action => {
  const id = `op-${op}`
  const act = translate(label)
  return form.length > 0 ? { id, label: strings.asksMore({ act }), line, form } : { id, label: act, line }
}

/** With `none`, the first choice is to leave it open. */
function choiceOf(name: string, label: string, ids: readonly NodeId[], plan: Plan, none?: string): FieldSpec {
  const choices = ids.map((id) => ({ value: id, label: getNodeName(plan, id) }))
  if (none !== undefined) choices.unshift({ value: '', label: none })
  return { name, label, kind: 'choice', value: choices[0]?.value ?? '', choices }
}

interface Asked {
  readonly op: string
  readonly key?: string | undefined
}

const keysIn = (asks: readonly Pick<Asked, 'key'>[]): readonly string[] => asks.flatMap(({ key }) => key ?? [])

/** What is appended to a list is not seen beside what is written in its place, nor the other way round. */
function keysOfOthers({ semantics: does }: OperationSpec, asks: readonly Asked[], plan: Plan): ReadonlySet<string> {
  const doesOf = (op: string) => plan.protocol.operations.find((each) => each.op === op)?.semantics
  const others = does === 'append' ? ['write', 'cas'] : does === 'write' || does === 'cas' ? ['append'] : []
  return new Set(keysIn(asks.filter(({ op }) => others.includes(doesOf(op) ?? ''))))
}

/** Key and value, with the key in use and a value that nobody has written yet; for a compare-and-set also the one written last. */
function fieldsOf(operation: OperationSpec, world: World, plan: Plan, asked?: NodeId): readonly FieldSpec[] {
  const { takes, serverArgument: names } = operation
  const asks = world.operations.map(({ op }) => op)
  const named = names && namesField(names, world, plan, asked)
  const isOther = keysOfOthers(operation, [...asks, ...plan.workload], plan)
  const known = (keys: readonly string[]) => keys.filter((each) => !isOther.has(each))
  const key = known(keysIn(asks)).at(-1) ?? known(keysIn(plan.workload))[0] ?? 'x'
  const keyField: FieldSpec =
    named?.name === 'key' ? named : { name: 'key', label: strings.key(), kind: 'text', value: key }
  const value = nextUnusedValue(operation, asks)
  const valueField = (name: string, label: string, number: number): FieldSpec => ({
    name,
    label,
    kind: 'value',
    value: String(number),
  })
  const valueFields =
    named?.name === 'value'
      ? [named]
      : typeof value === 'number'
        ? [valueField('value', strings.value(), value)]
        : [valueField('value.0', strings.expected(), value[0]), valueField('value.1', strings.next(), value[1])]
  return [...(takes.includes('key') ? [keyField] : []), ...(takes.includes('value') ? valueFields : [])]
}

/** Servers by their names; without `asked`, people say in the same form who that is. */
function namesField(names: ServerArgument, world: World, plan: Plan, asked?: NodeId): FieldSpec {
  const servers = idsOf(world, (view) => !view.client)
  const label = translate(names.label)
  const choices = getServerArgumentOptions(names, servers, asked).map((value) => ({
    value,
    label: formatServerArgument(value, plan),
  }))
  const view = world.nodes.find((each) => each.state.id === asked)
  const now = view && names.candidates?.(view.state)
  const known = choices.filter(({ value }) => now?.includes(value) ?? true)
  if (names.in === 'value') {
    return { name: 'value', label, kind: 'several', value: known.map(({ value }) => value), choices }
  }
  const unlike = names.except === 'asked' && asked === undefined
  const value = known[unlike ? 1 : 0]?.value ?? ''
  return { name: 'key', label, kind: 'choice', value, choices: known, ...(unlike && { unlike: 'to' }) }
}
