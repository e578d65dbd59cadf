import type { EngineEffect } from '../../../core/engine/protocol.ts'
import { startTimerForRound } from '../../../core/protocol-kit/round-timer.ts'
import { floodSetSpec, formatFloodSetValues, getFloodSetRoundSchedule } from './definitions.ts'
import type {
  FloodSetEvent,
  FloodSetMessageEvent,
  FloodSetHandlerResult as Result,
  FloodSetState as State,
} from './definitions.ts'

const { note } = floodSetSpec
/** The delay of a slow node's messages, in rounds. */
const SLOW_DELAY_ROUNDS = 1.25

const union = (a: readonly number[], b: readonly number[]): readonly number[] =>
  [...new Set([...a, ...b])].toSorted((x, y) => x - y)

export const isFirstFloodSetBoot = ({ hasCrashed }: State): boolean => !hasCrashed

export const abstainFromFloodSet = (): Result => ({ effects: [note('staysOut')] })

export const awaitNextFloodSetRound = ({ round }: State, event: FloodSetEvent): Result => ({
  effects: [startTimerForRound(getFloodSetRoundSchedule(event.config), round + 1, event)],
})

export function floodKnownValues(node: State, { config }: FloodSetEvent): Result {
  const { known, early } = node
  const round = node.round + 1
  const message = { type: 'values', round, values: known }
  const isSlow = node.canBeSlow && !config.rules['synchronous-rounds']
  const delay = isSlow && { delayMs: SLOW_DELAY_ROUNDS * config.roundMs }
  const arrived = early.flatMap((other) => (other.round === round ? other.values : []))
  return {
    patch: { round, known: union(known, arrived), early: early.filter((other) => other.round > round) },
    effects: [
      note(isSlow ? 'floodsSlowly' : 'floods', { round, known: formatFloodSetValues(known) }),
      ...node.others.map((to): EngineEffect => ({ type: 'send', params: { to, message, ...delay } })),
    ],
  }
}

export const isCurrentFloodSetRound = ({ round }: State, { message }: FloodSetMessageEvent): boolean =>
  message.round === round

export function mergeFloodedValues(node: State, { from, message }: FloodSetMessageEvent): Result {
  const [known, values] = [union(node.known, message.values), formatFloodSetValues(message.values)]
  if (known.length === node.known.length) return { effects: [note('learnsNothing', { from, values }, 'routine')] }
  return { patch: { known }, effects: [note('learns', { from, values, known: formatFloodSetValues(known) })] }
}

export const isLaterFloodSetRound = (node: State, { message }: FloodSetMessageEvent): boolean =>
  message.round > node.round

export const bufferNextRoundMessage = ({ early }: State, { from, message }: FloodSetMessageEvent): Result => ({
  patch: { early: [...early, message] },
  effects: [note('keepsForLater', { from, round: message.round })],
})

export const discardPastRoundMessage = (_node: State, { from, message }: FloodSetMessageEvent): Result => ({
  effects: [
    note('discardsLate', { from, round: message.round, values: formatFloodSetValues(message.values) }, 'surprising'),
  ],
})

export const recordFloodSetRound = ({ history, known }: State): Result => ({
  patch: { history: [...history, known] },
})

export const isLastFloodSetRound = ({ round }: State, { config }: FloodSetEvent): boolean =>
  round >= getFloodSetRoundSchedule(config).count

export function decideMinimumValue({ known, round }: State): Result {
  const value = Math.min(...known)
  return {
    patch: { decision: value },
    effects: [note('decides', { round, value, known: formatFloodSetValues(known) })],
  }
}
