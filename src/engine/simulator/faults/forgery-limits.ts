import { hasWrongChunkedListLength } from '../primitives/chunked-list.ts'
import type { Message, Protocol } from '../protocol.ts'

/** A receiver pads its list up to a position, or visits every position before it. This keeps that step short. */
const MAX_JUMP = 1000

type Field = readonly [path: string, value: unknown]

/** Lists a value and all values in it, with paths such as `promise.entries.slot`. A list's items share its path. */
function listFields(value: unknown, path: string): readonly Field[] {
  const children = typeof value === 'object' && value !== null ? Object.entries(value) : []
  const nested = children.flatMap(([key, child]) => listFields(child, Array.isArray(value) ? path : `${path}.${key}`))
  return [[path, value], ...nested]
}

/** Returns why the simulator cannot deliver `forged` in place of `real`, or undefined if it can. */
export function whyForgeryRefused(
  { positionFields = [], choiceFields = {} }: Protocol,
  real: Message,
  forged: Message,
): string | undefined {
  const toName = ([path]: Field) => path.slice(forged.type.length + 1)
  const isPosition = ([path, value]: Field) =>
    typeof value !== 'object' && positionFields.some((name) => `.${path}`.endsWith(`.${name}`))
  const fields = listFields(forged, forged.type)

  for (const [name, choices] of Object.entries(choiceFields)) {
    const unknown = fields.find(([path, value]) => path.endsWith(`.${name}`) && !choices.includes(String(value)))
    if (unknown) return `“${toName(unknown)}” must be ${choices.join(' or ')}`
  }

  const list = fields.find(([, value]) => hasWrongChunkedListLength(value))
  if (list) return `“${toName(list)}.length” must be the number of items in that list`

  const realPositions = listFields(real, real.type).filter(isPosition)
  const highestReal = realPositions.reduce((highest, [, value]) => Math.max(highest, Number(value) || 0), 0)
  const max = highestReal + MAX_JUMP
  const far = fields.find((field) => isPosition(field) && Math.abs(Number(field[1])) > max)
  return far && `“${toName(far)}” must be from 0 to ${max}: the receiver would handle every position up to it`
}
