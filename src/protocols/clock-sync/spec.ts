import {
  defineSpec,
  message,
  msToMicros,
  type ConfigOf,
  type EventOf,
  type MessageOf,
  type Micros,
  type NodeId,
  type NoteNameOf,
} from '#kit'

/** Formats microseconds as milliseconds, with at most two decimals. */
/** Keeps two decimals below 10 ms, and one above. */
export const formatMs = (us: Micros): string =>
  String(Number((us / 1000).toFixed(Math.abs(us) < 10_000 ? 2 : 1))).replace('-', '−')
export const formatSignedMs = (us: Micros): string => formatMs(us).replace(/^(?!−|0$)/, '+')

interface Exchange {
  /** Identifies a request, or a Berkeley round. It is the time of sending on the requester's monotonic clock. */
  readonly origin: Micros
}

export const spec = defineSpec({
  messages: {
    timeRequest: message<Exchange>('TIME?', () => 'TIME?'),
    /** `t3` is the sender's clock when it responds. NTP adds `t2`, its clock when the request arrived. */
    time: message<Exchange & { t2?: Micros; t3: Micros }>('TIME', ({ t2, t3 }) =>
      t2 === undefined ? `TIME(${formatMs(t3)})` : `TIME(${formatMs(t2)}, ${formatMs(t3)})`,
    ),
    adjust: message<Exchange & { byUs: Micros }>('ADJUST', ({ byUs }) => `ADJUST(${formatSignedMs(byUs)})`),
  },
  timers: ['poll', 'processing', 'round'],
  settings: {
    algorithm: {
      kind: 'choice',
      default: 'cristian',
      choices: ['cristian', 'ntp', 'berkeley'],
      choiceLabels: { cristian: 'Cristian', ntp: 'NTP', berkeley: 'Berkeley' },
      isFixed: true,
      label: 'Algorithm',
      help: 'The first node is the time server, or the coordinator in the Berkeley algorithm.',
    },
    pollMs: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 3_600_000,
      unit: 'ms',
      isFixed: true,
      label: 'Poll interval',
      help: 'The time between synchronizations. With 0, a node synchronizes only when you tell it to.',
    },
    processingMs: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 60_000,
      unit: 'ms',
      label: 'Processing time',
      help: 'The time between receiving a request and responding. It is t3 − t2 in NTP, the only algorithm that subtracts it from the round trip.',
    },
    minDelayMs: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 60_000,
      unit: 'ms',
      label: 'Known minimum delay',
      help: 'The nodes assume that a message takes at least this long, and subtract it from their error bound.',
    },
    minDelays: {
      kind: 'choice',
      default: 'equal',
      choices: ['equal', 'different'],
      only: { algorithm: ['cristian'] },
      label: 'Minimum delays of request and response',
      help: 'If they differ, the known minimum delay is the request’s (min1), and the response has its own (min2).',
    },
    minResponseDelayMs: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 60_000,
      unit: 'ms',
      only: { algorithm: ['cristian'], minDelays: ['different'] },
      label: 'Known minimum delay of a response',
      help: 'The client sets its clock to t + (RTT + min2 − min1)/2. The error is at most (RTT − min1 − min2)/2.',
    },
    maxDriftPpm: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 100_000,
      unit: 'ppm',
      isFixed: true,
      label: 'Known maximum drift',
      help: 'The nodes assume that no clock drifts faster than this. Their error bound grows by about twice this rate.',
    },
    correction: {
      kind: 'choice',
      default: 'step',
      choices: ['step', 'slew'],
      label: 'Clock correction',
      help: 'A step takes effect at once, but can set the clock back. A slew changes the clock’s rate until the error is gone.',
    },
    slewPpm: {
      kind: 'number',
      default: 500,
      min: 1,
      max: 500_000,
      unit: 'ppm',
      only: { correction: ['slew'] },
      label: 'Slew rate',
      help: 'At 500 ppm, a correction of 100 ms takes 200 s.',
    },
    toleranceMs: {
      kind: 'number',
      default: 100,
      min: 0,
      max: 86_400_000,
      unit: 'ms',
      only: { algorithm: ['berkeley'] },
      label: 'Tolerance',
      help: 'A clock that differs by more than this is an outlier. It is left out of the average, but is still adjusted.',
    },
    toleranceFrom: {
      kind: 'choice',
      default: 'group',
      choices: ['group', 'coordinator'],
      choiceLabels: { group: 'each other', coordinator: 'the coordinator' },
      only: { algorithm: ['berkeley'] },
      label: 'Clocks are compared with',
      help: 'The paper averages the largest group of clocks that are within the tolerance of each other. Some courses compare each clock with the coordinator’s, which fails if that clock is the faulty one.',
    },
    timeoutMs: {
      kind: 'number',
      default: 1000,
      min: 1,
      max: 600_000,
      unit: 'ms',
      only: { algorithm: ['berkeley'] },
      label: 'Response timeout',
      help: 'After this time, the coordinator averages the clocks of the nodes that have responded.',
    },
  },
  safety: {
    'half-round-trip': {
      title: 'Add half the round-trip time to the time in a response',
      why: 'The time in a response is out of date when it arrives, so the estimate is behind by the response’s delay.',
      source: 'Cristian 1989, Probabilistic clock synchronization',
      only: { algorithm: ['cristian', 'berkeley'] },
    },
    'best-sample': {
      title: 'Clock filter: of the last eight samples, use the one with the least delay',
      why: 'One delayed message moves an accurate clock by half of that delay.',
      source: 'RFC 5905, §10',
      only: { algorithm: ['ntp'] },
    },
    'discard-outliers': {
      title: 'Fault-tolerant average: leave out the clocks that are beyond the tolerance',
      why: 'One faulty clock moves the average, and with it every other clock, arbitrarily far.',
      source: 'Gusella & Zatti 1989, The accuracy of the clock synchronization achieved by TEMPO',
      only: { algorithm: ['berkeley'] },
    },
  },
  sentences: {
    requests: '{node} asks {server} for the time. Its own clock reads {clock}.',
    polls: '{node} starts a round and asks every other node for the time.',
    receivesRequest: '{node} receives a request from {from} when its clock reads {t2}.',
    responds: '{node} responds to {to} with the time on its clock, {clock}.',
    measures:
      '{node} receives the time {time} from {from} after a round trip of {rtt} ms. It estimates that {from}’s clock now reads {estimate}, an offset of {offset} ms.',
    shiftsT1: '{node} has corrected its clock since it sent this request, so it shifts t1 by the same amount, to {t1}.',
    measuresNtp:
      '{node} has the clock readings t1 = {t1}, t2 = {t2}, t3 = {t3} and t4 = {t4}. They give the delay δ = {delay} ms and the offset θ = {offset} ms.',
    keepsSample:
      'An earlier sample has a lower delay ({best} ms instead of {delay} ms), so {node} uses that sample for its clock.',
    keepsOutdatedSample:
      'The newest sample contradicts an earlier one, so the server’s clock has probably jumped. But the earlier sample has a lower delay ({best} ms instead of {delay} ms), so {node} keeps using it for now.',
    usesWorseSample:
      '{node} uses the newest sample, with a delay of {delay} ms, although it has one with a delay of only {best} ms.',
    corrects: '{node} {action}. It claims that its estimate is off by at most {bound} ms.',
    discards:
      '{outlier}’s clock (offset {offset} ms) is more than {tolerance} ms from a clock that {node} averages, so it is left out as an outlier.',
    timesOut: '{node} has no response from {missing}, so it continues with the other clocks.',
    averages: '{node} averages the offsets {offsets} and gets {average} ms. It {action}.',
    adjusts: '{node} receives the adjustment {by} ms and {action}.',
    ignoresOld: '{node} ignores a message from {from}, because it is a duplicate or has arrived too late.',
    isBusy: '{node} is still waiting for responses, so it does not start another round.',
    isServer: '{node} is the time server, so it has no other clock to synchronize with.',
    isMember: 'Only the coordinator, {coordinator}, can start a round, so {node} does nothing.',
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type On<Type = string> = EventOf<typeof spec, Type>

// Samples and their error bounds

/** One measurement of another node's clock. */
export interface Sample {
  readonly peer: NodeId
  readonly origin: Micros
  /** The round-trip time. In NTP it is δ, which excludes the server's processing time. */
  readonly delay: Micros
  /** The peer's clock minus this node's clock when the response arrived: θ in NTP. */
  readonly offset: Micros
  /** The peer's clock minus this node's monotonic clock. Later corrections of this node's clock do not change it. */
  readonly offsetFromMono: Micros
}

/** Clock readings are whole microseconds, so a comparison must allow for rounding. */
export const CLOCK_ROUNDING_US = 10

/** Rounds to whole microseconds. Adding 0 turns −0 into 0. */
export const divideMicros = (us: Micros, divisor: number): Micros => Math.round(us / divisor) + 0

/** Returns the peer's clock minus this node's clock according to a sample, after all corrections made since. */
export const getCurrentOffset = (sample: Sample, { mono, wall }: { mono: Micros; wall: Micros }): Micros =>
  sample.offsetFromMono + mono - wall

/** Returns the known minimum delays of a request and of a response, in ms. */
export function getMinDelaysMs({ algorithm, minDelays, minDelayMs, minResponseDelayMs }: Config) {
  return {
    min1: minDelayMs,
    min2: algorithm === 'cristian' && minDelays === 'different' ? minResponseDelayMs : minDelayMs,
  }
}

/** Returns the largest possible error of a sample at the time `mono`: RTT/2 − min, plus the drift since the request. */
export function getErrorBound({ delay, origin }: Sample, mono: Micros, config: Config): Micros {
  const { min1, min2 } = getMinDelaysMs(config)
  const rho = config.maxDriftPpm / 1_000_000
  // The two clocks can drift in opposite directions, and this node measures the time on one of them.
  const drift = ((mono - origin) * 2 * rho) / (1 - rho)
  return Math.max(0, Math.ceil((delay - msToMicros(min1 + min2) * (1 - rho)) / 2 + drift))
}
