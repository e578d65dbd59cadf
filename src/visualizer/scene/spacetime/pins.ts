import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import { msToMicros, type Micros } from '#engine/simulator/protocol.ts'

/**
 * The place in the columns to which the user has dragged a fault or the head of an arrow. Columns do not show time, so
 * without a pin the mark could be drawn far from the pointer. A pin affects only the drawing, and is not part of a link.
 */
export interface Pin {
  readonly at: Micros
  readonly column: number
  /** How far into the column it is, from 0 to 1. */
  readonly progress: number
}

const pins = new WeakMap<Intervention, { readonly pin: Pin; readonly earlier: readonly Intervention[] }>()

const getEarlier = (script: readonly Intervention[], { at }: Pin): readonly Intervention[] =>
  script.filter(({ atMs }) => msToMicros(atMs) < at)

/** Pins an entry of `script`. */
export function setPin(entry: Intervention, script: readonly Intervention[], pin: Pin): void {
  pins.set(entry, { pin, earlier: getEarlier(script, pin) })
}

/** Returns the pin of an entry of `script`. It is gone once the script before it has changed, as the columns then do. */
export function getPin(entry: Intervention, script: readonly Intervention[]): Pin | undefined {
  const pinned = pins.get(entry)
  if (!pinned) return undefined

  const earlier = getEarlier(script, pinned.pin)
  const isSame = earlier.length === pinned.earlier.length && earlier.every((other, i) => other === pinned.earlier[i])
  return isSame ? pinned.pin : undefined
}
