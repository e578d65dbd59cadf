import { readMonotonicClock, readWallClock, restoreNodeClock } from '../../../core/engine/nodes/clock.ts'
import type { Micros, NodeState } from '../../../core/engine/protocol.ts'
import type { CollectionItem, ProtocolVisual } from '../../../core/engine/protocol/visuals.ts'
import type { FigureInput } from '../../../core/engine/world.ts'
import type { State } from './protocol.ts'
import { formatMs, formatSignedMs, getCurrentOffset, getErrorBound, type Config } from './spec.ts'

/** The position of a clock on the common scale, and the interval in which the algorithm claims that it lies. */
interface ClockPosition {
  readonly id: string
  readonly error: Micros
  readonly claim?: readonly [from: Micros, to: Micros]
}

const MIN_RANGE_US = 100_000
/** The width of the mark for a true error, as a fraction of the scale. */
const MARK_WIDTH = 0.012
/** The labels are padded to one length, so that the scale does not move when a number changes. */
const LABEL_LENGTH = 7

const roundToTenthMs = (us: Micros): Micros => Math.round(us / 100) * 100

function getPositions({ servers, world, at }: FigureInput): readonly ClockPosition[] {
  const config = world.config as Config
  const clocks = new Map(world.nodes.map(({ state, clock }) => [state.id, restoreNodeClock(clock, world.at)]))
  const read = (id = '') => {
    const clock = clocks.get(id)
    return clock ? { wall: readWallClock(clock, at), mono: readMonotonicClock(clock, at) } : { wall: at, mono: at }
  }
  const nodes = servers as readonly NodeState<State>[]
  const first = nodes.find(({ id, context }) => id === context.members[0])
  const isBerkeley = config.algorithm === 'berkeley'
  const reference = isBerkeley ? at : read(first?.id).wall
  return nodes.map(({ id, leaf, context: { estimate, origin } }) => {
    const error = read(id).wall - reference
    // The coordinator's sample of a member is valid until that member adjusts its clock.
    const polled = first?.context.samples?.find((one) => one.peer === id && one.origin === origin)
    const sample = leaf.path === 'polled' ? polled : estimate?.sample
    if (!sample) return { id, error }
    const own = read(isBerkeley ? first?.id : id)
    const offset = getCurrentOffset(sample, own)
    const center = isBerkeley ? own.wall + offset - reference : -offset
    const bound = getErrorBound(sample, own.mono, config)
    return { id, error, claim: [center - bound, center + bound] }
  })
}

/** Draws each clock's true error, which no node knows, inside the interval that the algorithm claims for it. */
export function overlay(input: FigureInput): readonly ProtocolVisual[] {
  const positions = getPositions(input)
  const isBerkeley = input.world.config['algorithm'] === 'berkeley'
  const errors = positions.map(({ error }) => error)
  const extent = Math.max(
    MIN_RANGE_US,
    ...positions.flatMap(({ error, claim = [] }) => [error, ...claim].map(Math.abs)),
  )
  let decade = MIN_RANGE_US
  while (decade < extent) decade *= 10
  const range = extent <= 0.3 * decade ? 0.3 * decade : decade
  const toFraction = (us: Micros) => 0.5 + us / range / 2
  const toTrack = (key: string, name: string, { error, claim }: Omit<ClockPosition, 'id'>): ProtocolVisual => {
    const bar: readonly CollectionItem[] = claim
      ? [{ text: 'claimed bound', span: [toFraction(claim[0]), toFraction(claim[1])], state: 'confirmed' }]
      : []
    const span = [toFraction(error) - MARK_WIDTH / 2, toFraction(error) + MARK_WIDTH / 2] as const
    const text = formatSignedMs(roundToTenthMs(error)).padEnd(LABEL_LENGTH)
    return {
      is: 'collection',
      key,
      as: 'track',
      name,
      text,
      items: [...bar, { text: 'true error', span, state: 'out' }],
    }
  }
  const largest = isBerkeley
    ? Math.max(0, ...errors.map((error) => error - Math.min(...errors)))
    : Math.max(0, ...errors.map(Math.abs))
  const scale = `Scale: ±${formatMs(range)} ms.`
  return [
    {
      is: 'figure',
      key: 'largest',
      text: `${formatMs(roundToTenthMs(largest))} ms`,
      description: isBerkeley
        ? `largest skew. Mark: true error. Bar: coordinator’s estimate. ${scale}`
        : `largest error. Mark: true error. Bar: claimed bound. ${scale}`,
    },
    ...(isBerkeley ? [toTrack('real time', 'UTC', { error: 0 })] : []),
    ...positions.map((position) => toTrack(position.id, input.nameOf(position.id), position)),
  ]
}
