import {
  readMonotonicClock,
  readWallClock,
  restoreNodeClock,
  type FigureInput,
  type Micros,
  type NodeState,
  type ScaleData,
  type ScaleMove,
} from '#kit'
import { averageErrorMetric, type State } from '../protocol.ts'
import { formatMs, formatSignedMs, getCurrentOffset, getErrorBound, type Config } from '../spec.ts'

/** The position of a clock on the common scale, and the interval in which the algorithm claims that it lies. */
interface ClockPosition {
  readonly id: string
  readonly error: Micros
  readonly claim?: readonly [from: Micros, to: Micros]
}

/** The scale includes at least this error in both directions. */
const MIN_ERROR_US = 5000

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

const formatError = (us: Micros): string => `${formatSignedMs(roundToTenthMs(us))} ms`

/** Returns the average of the latest Berkeley round, and each clock's way there from where it was measured. */
function getRound({ servers, getReducerState }: FigureInput) {
  const result = (servers as readonly NodeState<State>[]).find(({ context }) => context.result)?.context.result
  const average = result && getReducerState(averageErrorMetric)
  if (!result || typeof average !== 'number') return undefined
  const moves = result.clocks.map(({ node, offset, isUsed }): [string, ScaleMove] => {
    const adjustment = result.average - offset
    const label = `${isUsed ? 'adjust' : 'outlier: adjust'} ${formatError(adjustment)}`
    return [node, { from: average - adjustment, to: average, label, isOutlier: !isUsed }]
  })
  return { average, moves: new Map(moves) }
}

/** The clients follow the time server, so their errors are true only while its clock is right. */
function explainErrors({ servers, world, at, nameOf }: FigureInput): readonly string[] {
  const [id = ''] = (servers[0]?.context as State | undefined)?.members ?? []
  const clock = world.nodes.find(({ state }) => state.id === id)?.clock
  const serverError = clock ? readWallClock(restoreNodeClock(clock, world.at), at) - at : 0
  return roundToTenthMs(serverError) === 0
    ? ['largest error', 'Dot: the true error. Bar: the claimed bound.']
    : [
        `largest offset from ${nameOf(id)}`,
        `${nameOf(id)} is itself off by ${formatError(serverError)}. Bar: the claimed bound.`,
      ]
}

/** Explains only the marks that are drawn. */
function explainSkew(positions: readonly ClockPosition[], hasMoves: boolean): readonly string[] {
  const legend = [
    'Solid dot: the clock now.',
    ...(hasMoves ? ['Hollow dot: as measured.'] : []),
    ...(positions.some(({ claim }) => claim) ? ['Bar: the coordinator’s estimate.'] : []),
  ]
  return ['largest skew', legend.join(' ')]
}

/** Shows each clock's true error, which no node knows, inside the interval that the algorithm claims for it. */
function scale(input: FigureInput): ScaleData {
  const positions = getPositions(input)
  const round = getRound(input)
  const errors = positions.map(({ error }) => error)
  const values = [
    ...errors,
    ...positions.flatMap(({ claim = [] }) => claim),
    ...[...(round?.moves.values() ?? [])].flatMap(({ from, to }) => [from, to]),
  ]
  const isBerkeley = input.world.config['algorithm'] === 'berkeley'
  const earliest = isBerkeley ? Math.min(...errors) : 0
  const largest = Math.max(0, ...errors.map((error) => Math.abs(error - earliest)))
  return {
    headline: {
      text: `${formatMs(roundToTenthMs(largest))} ms`,
      notes: isBerkeley ? explainSkew(positions, round !== undefined) : explainErrors(input),
    },
    tracks: positions.map(({ id, error, claim }) => ({
      key: id,
      name: input.nameOf(id),
      text: formatError(error),
      bars: claim ? [{ from: claim[0], to: claim[1] }] : [],
      point: error,
      move: round?.moves.get(id),
    })),
    domain: [Math.min(-MIN_ERROR_US, ...values), Math.max(MIN_ERROR_US, ...values)],
    // Otherwise the errors are relative to the time server, whose own clock may be wrong.
    showsClocks: isBerkeley,
    formatTick: (us) => (us !== 0 ? formatError(us) : isBerkeley ? 'UTC' : '0'),
    reference: round && { at: round.average, label: `average ${formatError(round.average)}` },
  }
}

export const figures = { scale }
