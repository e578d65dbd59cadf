import type { EngineEffect, Micros, NodeState, Protocol } from '#core/engine/protocol.ts'
import type { Interner } from './interner.ts'

/** The search holds the clocks and the random numbers still, so it misses the executions that depend on their values. */

export type FixedInput = 'clock' | 'random'

/** The values that a node reads in one step. */
export interface InputValues {
  readonly mono: Micros
  readonly wall: Micros
  readonly random: number
}

export interface StepResult extends Pick<NodeState, 'leaf' | 'context'> {
  readonly effects: readonly unknown[]
}

/** Every random number that a node draws. */
export const FIXED_RANDOM = 0.5

const OTHER_RANDOM_NUMBERS = [0, 0.15, 0.35, 0.65, 0.85, 0.999_999]
/** From a millisecond to about two weeks. */
const LATER_US = [1001, 30_007, 700_001, 20_000_003, 1_200_000_000_007]

const namesInPrograms: Readonly<Record<FixedInput, RegExp>> = { clock: /\bDate\b/, random: /\brandom\b/ }

/** A program is given the time and a random number in every event, whether or not it uses them. */
export const mayUse = ({ source }: Protocol, input: FixedInput): boolean =>
  source === undefined || namesInPrograms[input].test(source.text)

/** Returns the values of a step, with each of several other values for one input. */
export function varyInput(input: FixedInput, values: InputValues): readonly InputValues[] {
  if (input === 'random') return OTHER_RANDOM_NUMBERS.map((random) => ({ ...values, random }))
  return LATER_US.map((us) => ({ ...values, mono: values.mono + us, wall: values.wall + us }))
}

export const startsTimer = ({ effects }: StepResult): boolean =>
  (effects as readonly EngineEffect[]).some(({ type }) => type === 'startTimer')

/** Returns a text that is equal for two steps if they differ at most in the durations of their timers. */
export function summarizeStep({ leaf, context, effects }: StepResult, interner: Interner): string {
  const untimed = (effects as readonly EngineEffect[]).map((effect) =>
    effect.type === 'startTimer' ? effect.params.name : effect,
  )
  return `${leaf.path} ${interner.keyOf([context, untimed])}`
}
