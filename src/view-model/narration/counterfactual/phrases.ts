import { createOpKindLookup } from '../../../core/checkers/operations.ts'
import type { OpSemantics, NodeId, Op, Value } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import { listOf, calledOf } from '../../scene/display-names.ts'
import { quoted, valueText } from '../../scene/requests.ts'
import { fillTemplate, translate } from '../../../lib/i18n.ts'
import type { Claim, Write } from './claims.ts'
import { strings } from './strings.ts'

const NUMBERS = [
  'none',
  'one',
  'two',
  'three',
  'four',
  'five',
  'six',
  'seven',
  'eight',
  'nine',
  'ten',
  'eleven',
  'twelve',
]

export const countText = (count: number): string => NUMBERS[count] ?? String(Math.round(count))

export function stakeText(phrases: readonly string[] = [], count: number): string {
  const text = phrases[Math.min(count, phrases.length - 1)] ?? ''
  return fillTemplate(translate(text), { count: countText(count) })
}

export const namesOf = (ids: readonly string[], plan: Plan): string => listOf(ids.map((id) => calledOf(plan, id)))

/** `Ana’s “read x”` */
export function requestOf(client: NodeId, op: Op, plan: Plan): string {
  const who = calledOf(plan, client)
  return op.txn ? strings.transactionOf({ who }) : strings.requestOf({ who, request: quoted(op, plan) })
}

export function writeText({ client, op }: Write, plan: Plan): string {
  const name = calledOf(plan, client)
  const does = createOpKindLookup(plan.protocol)({ op })
  if (typeof op.value === 'string' && op.value.includes(name)) return strings.ownWriteOf({ name })
  // What is appended has a name of its own: Ana’s “x”.
  const isRow = does === 'write' && isNumber(op.key ?? '')
  const write = isRow
    ? keyText(op.key ?? '', plan)
    : does === 'append' && typeof op.value === 'string'
      ? strings.called({ text: op.value })
      : quoted(op, plan)
  return strings.writeOf({ name, write })
}

/** `ten of Ana’s writes`, `no acknowledged write` */
export function amountText(
  { writes, whose }: Pick<Extract<Claim, { is: 'writes' }>, 'writes' | 'whose'>,
  plan: Plan,
): string {
  const [count, number] = [writes.length, countText(writes.length)]
  if (whose !== undefined) return strings.writesOf({ number, name: calledOf(plan, whose) })
  return count === 0 ? strings.noWrite() : strings.writes({ count, number })
}

/** Read where nothing was written, or all was removed. */
export const isNothing = (value: Value | undefined): boolean =>
  value === undefined || value === null || (Array.isArray(value) && value.length === 0)

/** The answer says no more than that it is done. */
export const isOnlyDone = (value: Value | undefined, does: OpSemantics | undefined): boolean =>
  value === undefined || does === 'txn' || (does !== undefined && isNothing(value))

const isNumber = (key: string): boolean => /^\d+$/.test(key)

const keyText = (key: string, plan: Plan): string =>
  isNumber(key) ? strings.row({ number: key }) : calledOf(plan, key)

/** `x = blue`, `m1 and m3`, `no x`. */
export function heldText(key: string, values: readonly Value[], plan: Plan): string {
  const shown = keyText(key, plan)
  const list = values.length === 0 ? strings.nothing() : listOf(values.map(valueText))
  // What was taken from somebody’s account.
  if (plan.nodes.some(({ name, client }) => client && name === key)) return strings.from({ what: list, name: key })
  if (values.length === 0) return key === '' ? list : strings.nothingOf({ key: shown })
  return key === '' ? list : strings.keyIs({ key: shown, value: list })
}
