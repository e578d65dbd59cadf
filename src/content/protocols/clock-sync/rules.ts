import { msToMicros, type EngineEffect, type Micros } from '../../../core/engine/protocol.ts'
import { clockSyncSpec } from './definitions.ts'
import type {
  ClockOffsetSample,
  ClockSyncEvent as Event,
  ClockSyncEventOf as EventOf,
  ClockSyncHandlerResult as Result,
  ClockSyncState as State,
} from './definitions.ts'
import {
  CLOCK_ROUNDING_US,
  divideMicros,
  findLowestDelaySample,
  findAgreeingClockRange,
  formatMsWithoutUnit,
  formatSignedMs,
  getCurrentClockOffset,
  getClockErrorBound,
  getMinOneWayDelaysMs,
  NTP_FILTER_SIZE,
} from './offset-estimates.ts'

const { note, send, startTimer, startTimerUntil, stopTimer } = clockSyncSpec

export const usesNtp = ({ algorithm }: State): boolean => algorithm === 'ntp'
export const usesBerkeley = ({ algorithm }: State): boolean => algorithm === 'berkeley'
export const isTimeServerOrCoordinator = ({ self, members }: State): boolean => self === members[0]

const schedulePoll = ({ config: { pollMs } }: Event): readonly EngineEffect[] =>
  pollMs > 0 ? [startTimer('poll', pollMs)] : []

export const startClockPolling = (state: State, event: Event): Result =>
  isTimeServerOrCoordinator(state) === usesBerkeley(state) ? { effects: schedulePoll(event) } : {}

export const ignoreStaleTimeMessage = (
  _state: State,
  { from }: EventOf<'timeRequest' | 'time' | 'adjust'>,
): Result => ({
  effects: [note('ignoresOld', { from }, 'routine')],
})

export const rejectClockSyncCommand = ({ algorithm, members: [coordinator = ''] }: State): Result => ({
  effects: [algorithm === 'berkeley' ? note('isMember', { coordinator }) : note('isServer')],
})

// Correcting the clock

/** Steps or slews the clock. `action` describes that for a note. */
function correctClock({ correction }: State, { mono, config }: Event, byUs: Micros) {
  const isSlew = config.correction === 'slew' && byUs !== 0
  const until = isSlew ? mono + Math.ceil((Math.abs(byUs) * 1_000_000) / config.slewPpm) : mono
  const params = isSlew ? { byUs, slewPpm: config.slewPpm } : { byUs }
  const wasSlewing = correction !== null && correction.until > mono
  const effects: readonly EngineEffect[] = byUs !== 0 || wasSlewing ? [{ type: 'adjustClock', params }] : []
  const action =
    byUs === 0
      ? 'leaves its clock unchanged'
      : `${isSlew ? 'starts to slew' : 'steps'} its clock by ${formatSignedMs(byUs)} ms`
  return { correction: { byUs, until }, effects, action }
}

/** Ends an unfinished slew, which would make this round's measurements out of date. */
export function stopClockSlew(state: State, event: Event): Result {
  if (!state.correction || state.correction.until <= event.mono) return {}
  const { effects } = correctClock(state, event, 0)
  return { patch: { correction: null }, effects }
}

// Responding to a request

function respond(state: State, { from, origin, receivedAt }: State['pending'][number], { wall, mono }: Event) {
  const t2 = wall - (mono - receivedAt)
  return [
    send(from, { type: 'time', origin, ...(usesNtp(state) && { t2 }), t3: wall }),
    note('responds', { to: from, clock: formatMsWithoutUnit(wall) }, 'routine'),
  ]
}

export function receiveTimeRequest(state: State, event: EventOf<'timeRequest'>): Result {
  const { from, message, mono, config } = event
  const request = { from, origin: message.origin, receivedAt: mono }
  if (config.processingMs === 0) return { effects: respond(state, request, event) }
  return {
    patch: { pending: [...state.pending, request] },
    effects: state.pending.length === 0 ? [startTimer('processing', config.processingMs)] : [],
  }
}

export function sendDelayedTimeResponse(state: State, event: EventOf<'processingTimeout'>): Result {
  const [request, ...pending] = state.pending
  if (!request) return {}
  const dueAt = pending[0] && pending[0].receivedAt + msToMicros(event.config.processingMs)
  const timers = dueAt === undefined ? [] : [startTimerUntil('processing', dueAt, event.mono)]
  return { patch: { pending }, effects: [...respond(state, request, event), ...timers] }
}

// Taking a sample. The round trip is measured on the monotonic clock, because the wall clock may have been set since.

/** Cristian's method: the peer's clock now reads the time in the response plus half the round trip. */
export function takeCristianSample(state: State, { from, message, wall, mono, config }: EventOf<'time'>): Result {
  const { origin, t3 } = message
  const delay = mono - origin
  const { min1, min2 } = getMinOneWayDelaysMs(config)
  const estimate = t3 + (config.rules['half-round-trip'] ? divideMicros(delay + msToMicros(min2 - min1), 2) : 0)
  const sample: ClockOffsetSample = {
    peer: from,
    origin,
    delay,
    offset: estimate - wall,
    offsetFromMono: estimate - mono,
  }
  const values = {
    from,
    time: formatMsWithoutUnit(t3),
    rtt: formatMsWithoutUnit(delay),
    estimate: formatMsWithoutUnit(estimate),
    offset: formatSignedMs(sample.offset),
  }
  return {
    patch: { samples: usesBerkeley(state) ? [...state.samples, sample] : [sample] },
    effects: [note('measures', values)],
  }
}

/** Computes the offset and the delay from the four timestamps (RFC 5905, §8). */
export function takeNtpSample(
  { samples, correction }: State,
  { from, message, wall: t4, mono }: EventOf<'time'>,
): Result {
  const { origin, t3, t2 = t3 } = message
  const t1 = t4 - (mono - origin)
  const delay = t4 - t1 - (t3 - t2)
  const offset = divideMicros(t2 - t1 + (t3 - t4), 2)
  const sample: ClockOffsetSample = { peer: from, origin, delay, offset, offsetFromMono: t4 + offset - mono }
  const values = {
    t1: formatMsWithoutUnit(t1),
    t2: formatMsWithoutUnit(t2),
    t3: formatMsWithoutUnit(t3),
    t4: formatMsWithoutUnit(t4),
    delay: formatMsWithoutUnit(delay),
    offset: formatSignedMs(offset),
  }
  const wasCorrected = correction !== null && correction.byUs !== 0 && correction.until > origin
  return {
    patch: { samples: [...samples, sample].slice(-NTP_FILTER_SIZE) },
    effects: [...(wasCorrected ? [note('shiftsT1')] : []), note('measuresNtp', values)],
  }
}

// The client in Cristian's algorithm and NTP

export function requestServerTime({ members: [server = ''] }: State, event: EventOf<'op' | 'pollTimeout'>): Result {
  const { mono: origin, wall } = event
  return {
    patch: { origin },
    effects: [
      send(server, { type: 'timeRequest', origin }),
      note('requests', { server, clock: formatMsWithoutUnit(wall) }),
      ...schedulePoll(event),
    ],
  }
}

export const isLatestTimeResponse = ({ origin }: State, { message }: EventOf<'time'>): boolean =>
  message.origin === origin

/** A response may arrive after the next poll. It still counts, unless a later request has been answered. */
export const isNewTimeResponse = ({ samples }: State, { message }: EventOf<'time'>): boolean =>
  message.origin > (samples.at(-1)?.origin ?? -1)

/** Sets the clock by the best sample (RFC 5905, §10). Cristian's algorithm keeps only one. */
export function setClockBySample(state: State, event: EventOf<'time'>): Result {
  const best = findLowestDelaySample(state.samples)
  const latest = state.samples.at(-1) ?? best
  const sample = event.config.rules['best-sample'] ? best : latest
  const bound = getClockErrorBound(sample, event.mono, event.config)
  const { correction, effects, action } = correctClock(state, event, getCurrentClockOffset(sample, event))
  const delays = { best: formatMsWithoutUnit(best.delay), delay: formatMsWithoutUnit(latest.delay) }
  const gap = Math.abs(sample.offsetFromMono - latest.offsetFromMono)
  const isOutdated = gap > bound + getClockErrorBound(latest, event.mono, event.config) + CLOCK_ROUNDING_US
  const kept = isOutdated ? note('keepsOutdatedSample', delays, 'surprising') : note('keepsSample', delays)
  const choice = sample === best ? kept : note('usesWorseSample', delays, 'surprising')
  return {
    patch: { estimate: { sample, bound }, correction },
    effects: [
      ...(best === latest ? [] : [choice]),
      ...effects,
      note('corrects', { action, bound: formatMsWithoutUnit(bound) }),
    ],
  }
}

// The Berkeley coordinator

export const startBerkeleyRound = ({ members }: State, event: EventOf<'op' | 'pollTimeout'>): Result => ({
  patch: { origin: event.mono, samples: [], result: null },
  effects: [
    ...members.slice(1).map((to) => send(to, { type: 'timeRequest', origin: event.mono })),
    note('polls'),
    startTimer('round', event.config.timeoutMs),
    ...schedulePoll(event),
  ],
})

export const skipBerkeleyRound = (_state: State, event: EventOf<'op' | 'pollTimeout'>): Result => ({
  effects: [note('isBusy'), ...schedulePoll(event)],
})

export const isAwaitedTimeResponse = ({ origin, samples }: State, { from, message }: EventOf<'time'>): boolean =>
  message.origin === origin && samples.every(({ peer }) => peer !== from)

export const hasAllClockSamples = ({ samples, members }: State): boolean => samples.length === members.length - 1

function getAcceptedRange(offsets: readonly Micros[], { config }: Event) {
  const tolerance = config.rules['discard-outliers'] ? msToMicros(config.toleranceMs) : Infinity
  return config.toleranceFrom === 'group'
    ? findAgreeingClockRange(offsets, tolerance)
    : { low: -tolerance, high: tolerance }
}

/** Averages the offsets, and sends each node that responded the amount by which it must adjust its clock. */
export function sendClockAdjustments(state: State, event: Event): Result {
  const { self, members, samples } = state
  const measured = members.flatMap((node) => {
    const sample = samples.find(({ peer }) => peer === node)
    return sample || node === self ? [{ node, offset: sample ? getCurrentClockOffset(sample, event) : 0 }] : []
  })
  const { low, high } = getAcceptedRange(
    measured.map(({ offset }) => offset),
    event,
  )
  const clocks = measured.map(({ node, offset }) => ({ node, offset, isUsed: offset >= low && offset <= high }))
  const used = clocks.flatMap(({ offset, isUsed }) => (isUsed ? offset : []))
  const average = divideMicros(
    used.reduce((sum, offset) => sum + offset),
    used.length,
  )
  const missing = members.filter((id) => clocks.every(({ node }) => node !== id))
  const { correction, effects, action } = correctClock(state, event, average)
  const origin = state.origin ?? 0
  return {
    patch: { result: { average, clocks }, correction },
    effects: [
      stopTimer('round'),
      ...(missing.length > 0 ? [note('timesOut', { missing: missing.join(', ') })] : []),
      ...clocks.flatMap(({ node, offset, isUsed }) =>
        isUsed
          ? []
          : note('discards', {
              outlier: node,
              offset: formatSignedMs(offset),
              tolerance: event.config.toleranceMs,
            }),
      ),
      ...effects,
      note('averages', {
        offsets: used.map(formatSignedMs).join(', '),
        average: formatSignedMs(average),
        action,
      }),
      ...clocks.slice(1).map(({ node, offset }) => send(node, { type: 'adjust', origin, byUs: average - offset })),
    ],
  }
}

// A Berkeley member

export const isNewBerkeleyRound = ({ origin }: State, { message }: EventOf<'timeRequest'>): boolean =>
  message.origin > (origin ?? -1)

export const joinBerkeleyRound = (_state: State, { message }: EventOf<'timeRequest'>): Result => ({
  patch: { origin: message.origin },
})

export const isCurrentBerkeleyRound = ({ origin }: State, { message }: EventOf<'adjust'>): boolean =>
  message.origin === origin

export function applyClockAdjustment(state: State, event: EventOf<'adjust'>): Result {
  const { byUs } = event.message
  const { correction, effects, action } = correctClock(state, event, byUs)
  return { patch: { correction }, effects: [...effects, note('adjusts', { by: formatSignedMs(byUs), action })] }
}
