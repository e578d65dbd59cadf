import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep, getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type { ClockSyncConfig, ClockSyncEvent, ClockSyncMessage, ClockSyncState } from './definitions.ts'
import { formatMsWithoutUnit, formatSignedMs, getMinOneWayDelaysMs } from './offset-estimates.ts'

const text = `
# Synchronizing
client, to synchronize                       @ do:requestServerTime only:algorithm=cristian,ntp
  t1 := clock; send TIME? to the server      @ eval:clock
server, on TIME?                             @ do:receiveTimeRequest | do:sendDelayedTimeResponse only:algorithm=cristian
  respond with TIME(t), t := clock           @ send:time eval:clock
client, on TIME(t)                           @ do:takeCristianSample only:algorithm=cristian
  RTT := time since sending TIME?            @ eval:roundTrip
  estimate := t                              @ eval:receivedTime
  estimate := estimate + RTT/2               @ eval:estimate rule:half-round-trip only:minDelays=equal
  add (RTT + min2 − min1)/2 to estimate      @ eval:estimate rule:half-round-trip only:minDelays=different
  correct the clock to estimate              @ eval:correction
  bound := RTT/2 − min + drift               @ eval:bound only:minDelays=equal
  bound := (RTT − min1 − min2)/2 + drift     @ eval:bound only:minDelays=different
server, on TIME?                             @ do:receiveTimeRequest | do:sendDelayedTimeResponse only:algorithm=ntp
  t2 := clock                                @ on:timeRequest eval:clock
  t3 := clock; respond with TIME(t2, t3)     @ send:time eval:clock
client, on TIME(t2, t3)                      @ do:takeNtpSample only:algorithm=ntp
  t4 := clock                                @ eval:clock
  shift t1 by any correction made since      @ note:shiftsT1
  δ := (t4 − t1) − (t3 − t2)                 @ eval:delay
  θ := ((t2 − t1) + (t3 − t4)) / 2           @ eval:offset
  keep the last 8 samples (δ, θ)
  use the least δ, not the newest            @ eval:bestSample rule:best-sample
  correct the clock by that sample’s θ, minus the corrections made since   @ eval:correction
  bound := δ/2 − min + drift                 @ eval:bound
coordinator, to start a round                @ do:startBerkeleyRound only:algorithm=berkeley
  stop slewing                               @ set:correction !note:averages only:correction=slew
  send TIME? to every member                 @ send:timeRequest
member, on TIME?                             @ do:joinBerkeleyRound | do:sendDelayedTimeResponse only:algorithm=berkeley
  stop slewing                               @ set:correction only:correction=slew
  respond with TIME(t), t := clock           @ send:time eval:clock
coordinator, on TIME(t) from i               @ do:takeCristianSample only:algorithm=berkeley
  RTT := time since sending TIME?            @ eval:roundTrip
  estimate := t                              @ eval:receivedTime
  estimate := estimate + RTT/2               @ eval:estimate rule:half-round-trip
  offset[i] := estimate − clock              @ eval:measuredOffset
when all have responded, or on timeout       @ do:sendClockAdjustments only:algorithm=berkeley
  S := all offsets, including its own 0      @ eval:allOffsets
  keep the largest subset of S that spans at most the tolerance   @ eval:outliers rule:discard-outliers only:toleranceFrom=group
  keep the offsets within ± tolerance        @ eval:outliers rule:discard-outliers only:toleranceFrom=coordinator
  avg := the average of S                    @ eval:average
  correct the clock by avg                   @ eval:correction
  send ADJUST(avg − offset[i]) to each i, outliers too   @ send:adjust eval:adjustments
member, on ADJUST(Δ)                         @ do:applyClockAdjustment only:algorithm=berkeley
  correct the clock by Δ                     @ eval:correction

# Correcting the clock
to correct the clock                         @ eval:isCorrecting
  step: set it at once                       @ eval:step only:correction=step
  slew: run it faster or slower until the difference is made up   @ eval:slew only:correction=slew

## Other cases
on start, schedule the first poll            @ do:startClockPolling timer:poll routine
ignore a duplicate or outdated message       @ do:ignoreStaleTimeMessage
start no round while one is running          @ do:skipBerkeleyRound only:algorithm=berkeley
refuse to synchronize in any other role      @ do:rejectClockSyncCommand
`

type Step = PseudocodeHandledEvent<ClockSyncState, ClockSyncEvent>

const getSampleValues = (step: Step) => getNotesEmittedInStep(step, 'measures', 'measuresNtp')[0] ?? {}
const getCorrection = ({ after }: Step) => after.correction?.byUs ?? 0
/** Puts a negative time in parentheses, so that it can follow a minus sign. */
const toOperand = (time: unknown) => String(time).replace(/^−.*/, '($&)')

function getTimestamps(step: Step) {
  const values = getSampleValues(step)
  return ['t1', 't2', 't3', 't4'].map((name) => toOperand(values[name]))
}

const evaluators = {
  clock: ({ event }: Step) => `the clock reads ${formatMsWithoutUnit(event.wall)}`,
  roundTrip: (step: Step) => `RTT = ${getSampleValues(step)['rtt']} ms`,
  receivedTime: (step: Step) => `t = ${getSampleValues(step)['time']}`,
  estimate(step: Step) {
    const { time, rtt, estimate } = getSampleValues(step)
    const { min1, min2 } = getMinOneWayDelaysMs(step.event.config)
    return `${time} + ${min1 === min2 ? rtt : `(${rtt} + ${min2} − ${min1})`}/2 = ${estimate}`
  },
  measuredOffset(step: Step) {
    const { estimate, offset } = getSampleValues(step)
    return `${estimate} − ${toOperand(formatMsWithoutUnit(step.event.wall))} = ${offset} ms`
  },
  delay(step: Step) {
    const [t1, t2, t3, t4] = getTimestamps(step)
    return `(${t4} − ${t1}) − (${t3} − ${t2}) = ${getSampleValues(step)['delay']}`
  },
  offset(step: Step) {
    const [t1, t2, t3, t4] = getTimestamps(step)
    return `((${t2} − ${t1}) + (${t3} − ${t4})) / 2 = ${getSampleValues(step)['offset']}`
  },
  bestSample: ({ after: { samples, estimate } }: Step) =>
    `δ = ${formatMsWithoutUnit(estimate?.sample.delay ?? 0)} is the least of ${samples.map(({ delay }) => formatMsWithoutUnit(delay)).join(', ')}`,
  correction: (step: Step) => `by ${formatSignedMs(getCorrection(step))} ms`,
  bound: ({ after }: Step) => `± ${formatMsWithoutUnit(after.estimate?.bound ?? 0)} ms`,
  allOffsets: ({ after }: Step) => after.result?.clocks.map(({ offset }) => formatSignedMs(offset)).join(', '),
  outliers(step: Step) {
    const outliers = getNotesEmittedInStep(step, 'discards').map(({ outlier, offset }) => `${outlier} (${offset})`)
    return `tolerance ${step.event.config.toleranceMs} ms; outliers: ${outliers.join(', ') || 'none'}`
  },
  average: ({ after }: Step) => `avg = ${formatSignedMs(after.result?.average ?? 0)} ms`,
  adjustments: (step: Step) =>
    getMessagesSentInStep<Extract<ClockSyncMessage, { type: 'adjust' }>>(step, 'adjust')
      .map(({ to, message }) => `${to}: ${formatSignedMs(message.byUs)}`)
      .join(', '),
  isCorrecting: (step: Step) => step.has('set:correction') && getCorrection(step) !== 0,
  step: (step: Step): PseudocodeLineEvaluation =>
    `from ${formatMsWithoutUnit(step.event.wall)} to ${formatMsWithoutUnit(step.event.wall + getCorrection(step))}`,
  slew: ({ after, event: { mono, config } }: Step) =>
    `at ${config.slewPpm} ppm, this takes ${formatMsWithoutUnit(((after.correction?.until ?? mono) - mono) / 1000)} s`,
}

function describeTiming(config: ClockSyncConfig): string {
  const { min1, min2 } = getMinOneWayDelaysMs(config)
  const minimum = min1 === min2 ? `${min1} ms` : `${min1} ms for a request and ${min2} ms for a response`
  return [
    `unknown and possibly asymmetric delays${min1 + min2 > 0 ? ` of at least ${minimum}` : ''}`,
    config.maxDriftPpm > 0 ? `clocks drift by at most ${config.maxDriftPpm} ppm` : 'clocks do not drift',
    'a clock may be skewed, but earlier samples are then out of date',
  ].join('; ')
}

export const pseudocode: Pseudocode = {
  model: (config: ClockSyncConfig) => ({
    timing: describeTiming(config),
    links: 'lose, duplicate and reorder messages',
    failures:
      config.algorithm === 'berkeley'
        ? 'crash-stop; a minority of the clocks may be far off; here a crashed coordinator is not replaced'
        : 'crash-recovery; the clients trust the time server’s clock',
  }),
  text,
  evaluators,
}
