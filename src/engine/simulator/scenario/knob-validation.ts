import type { Protocol } from '../protocol.ts'
import type { ProtocolKnob } from '../protocol/settings.ts'
import { invalidValueError, formatAllowedValues, ScenarioError, formatValueForError } from './errors.ts'

const MAX_KNOB_TEXT_CHARS = 500

/** Returns `value` if the protocol has this knob and the value is valid, else throws a `ScenarioError`. */
export function validateKnob(protocol: Protocol, name: string, value: unknown, path: string, valuePath = path) {
  const knob = Object.hasOwn(protocol.knobs, name) ? protocol.knobs[name] : undefined
  if (!knob) {
    const found = `the unknown setting ${formatValueForError(name)}`
    throw new ScenarioError(path, found, formatAllowedValues(Object.keys(protocol.knobs)))
  }

  if (!isValidValue(knob, value)) throw invalidValueError(valuePath, value, describeValidValues(knob))
  return value
}

function isValidValue(knob: ProtocolKnob, value: unknown): boolean {
  switch (knob.kind) {
    case 'number':
      return isWithin(value, knob) && (!isCount(knob) || Number.isInteger(value))
    case 'range': {
      if (!Array.isArray(value) || value.length !== 2) return false

      const [min, max] = value
      return isWithin(min, knob) && isWithin(max, knob) && min <= max
    }
    case 'choice':
      return typeof value === 'string' && knob.choices.includes(value)
    case 'flag':
      return typeof value === 'boolean'
    case 'text':
      return typeof value === 'string' && value.length <= MAX_KNOB_TEXT_CHARS
  }
}

const isCount = ({ step, unit }: Extract<ProtocolKnob, { kind: 'number' }>): boolean => step === 1 && unit === undefined

const isWithin = (value: unknown, { min, max }: { readonly min: number; readonly max: number }): boolean =>
  typeof value === 'number' && value >= min && value <= max

function describeValidValues(knob: ProtocolKnob): string {
  const unit = knob.unit ? ` ${knob.unit}` : ''
  switch (knob.kind) {
    case 'number':
      return `a ${isCount(knob) ? 'whole ' : ''}number from ${knob.min} to ${knob.max}${unit}`
    case 'range':
      return `[min, max] with ${knob.min} ≤ min ≤ max ≤ ${knob.max}${unit}`
    case 'choice':
      return formatAllowedValues(knob.choices)
    case 'flag':
      return 'true or false'
    case 'text':
      return `text of at most ${MAX_KNOB_TEXT_CHARS} characters`
  }
}
