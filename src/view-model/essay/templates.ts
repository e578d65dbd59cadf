import { msToMicros } from '../../core/engine/protocol.ts'
import { durationText } from '../scene/units.ts'
import { countText } from '../narration/counterfactual/phrases.ts'
import { numberText } from '../narration/measures.ts'
import type { Condition, Saying, Sentence } from './figure.ts'
import type { Reading, Readings } from './metrics.ts'

/** One of a figure's sentences: whether it holds, and its words. */

/** `{ok}`; `{waitMs:time}` as `1.5 s`; `{ok|One page is|# pages are}`. */
const PLACEHOLDER = /\{([\w.-]+)(?::(time)|\|([^|{}]*)\|([^|{}]*))?\}/g

const placeholdersIn = ({ say }: Saying): readonly string[] =>
  Array.from(say.matchAll(PLACEHOLDER), ([, name = '']) => name)

/** All that it measures. */
export const namesIn = (saying: Saying): readonly string[] => [
  ...saying.if.map(({ measure }) => measure),
  ...placeholdersIn(saying),
]

/** Whether its braces are all placeholders. */
export const isWellFormed = ({ say }: Saying): boolean => !/[{}]/.test(say.replaceAll(PLACEHOLDER, ''))

/** A sentence that has a gap where there is nothing to measure does not hold. */
export const holds = (saying: Saying, readings: Readings): boolean =>
  saying.if.every((condition) => isMet(condition, readings(condition.measure))) &&
  placeholdersIn(saying).every((name) => readings(name) !== null)

function isMet({ min, max, is }: Condition, value: Reading): boolean {
  if (value === null || (is !== undefined && value !== is)) return false
  if (min === undefined && max === undefined) return true
  return typeof value === 'number' && value >= (min ?? -Infinity) && value <= (max ?? Infinity)
}

export function worded({ say }: Saying, readings: Readings): Sentence {
  const text = say.replaceAll(
    PLACEHOLDER,
    (_, name: string, time: string | undefined, one: string | undefined, many = '', place: number = 0) => {
      const value = readings(name)
      if (typeof value !== 'number') return value ?? ''
      if (time) return durationText(msToMicros(value))
      const count = Math.round(value)
      if (one === undefined) return digitsOf(count)
      const isFirst = /(?:^|[.?!](?:\*\*)? )(?:\*\*)?$/.test(say.slice(0, place))
      const words = String(count === 1 ? one : many).replaceAll(
        '#',
        count > 0 && count <= SPELT ? countText(count) : digitsOf(count),
      )
      return isFirst ? words.charAt(0).toUpperCase() + words.slice(1) : words
    },
  )
  const [, lead = '', rest = text] = /^\*\*(.+?)\*\*(.*)$/s.exec(text) ?? []
  return { lead, rest }
}

/** Things are counted in words up to this. */
const SPELT = 12

const digitsOf = (count: number): string => numberText(count).replace('-', '−')
