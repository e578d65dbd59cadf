import type { NodeState } from '../../../core/engine/protocol.ts'
import type { ProtocolVisual } from '../../../core/engine/protocol/visuals.ts'
import type { FigureInput } from '../../../core/engine/world.ts'
import type { Config, State } from './server.ts'
import {
  bivalentRoundsMetric,
  explainUnknownValency,
  ROUNDS_TO_WIN,
  summarizeValency,
  type BivalentRoundCount,
} from './valency.ts'

const REASONS = {
  crash: 'Rounds after a crash do not count.',
  unfairDelivery: 'A message waited too long, so later rounds do not count.',
  settings: 'Valency was unknown for a while, so later rounds do not count.',
  univalence: 'The configuration became univalent.',
}

function explainCount({ complete, finished, endedBy }: BivalentRoundCount): string {
  if (finished > complete) return ` Round ${finished} counts once all its messages are delivered.`
  return endedBy ? ` ${REASONS[endedBy]}` : ''
}

/**
 * Shows the valency of the current configuration or, where that is not computed, the progress of the nodes. In manual
 * delivery, the bar above the stage already shows the valency.
 */
export function overlay({ world, getReducerState, ...input }: FigureInput): readonly ProtocolVisual[] {
  const [servers, config] = [input.servers as readonly NodeState<State>[], world.config as Config]
  const figure = (text: string, description: string) => [{ is: 'figure', key: 'valency', text, description } as const]
  if (explainUnknownValency(servers, config) === undefined) {
    const count = getReducerState(bivalentRoundsMetric)
    const rounds = `${count.complete} ${count.complete === 1 ? 'round' : 'rounds'}`
    const outcome = `stayed bivalent.${count.complete >= ROUNDS_TO_WIN ? ' You have reached the goal.' : ''}${explainCount(count)}`
    if (world.isManual) return figure(rounds, outcome)
    const { name, meaning } = summarizeValency({ ...world, servers, config })
    return figure(name, `${meaning} ${rounds} ${outcome}`)
  }
  const correct = servers.flatMap(({ context, byzantine }) => (byzantine || context.hasCrashed ? [] : context))
  const decided = correct.flatMap(({ decision }) => decision?.value ?? [])
  const round = Math.max(1, ...correct.map((node) => node.round))
  return figure(
    decided.length > 0 ? `Decided ${[...new Set(decided)].join(' and ')}` : `Round ${round}`,
    `Correct nodes that have decided: ${decided.length} of ${correct.length}.`,
  )
}
