import type { Invariant, Metric, Micros, NodeId, RunStepReducer } from '../../../core/engine/protocol.ts'
import { getNotesEmittedInStep, getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type { TwoGeneralsMessage } from './definitions.ts'

/** The messages and decisions of the current night. */
interface Night {
  readonly startedAt: Micros
  readonly firstStep: number
  /** The numbers of the messages that were sent, but of which no copy has arrived. */
  readonly undelivered: readonly number[]
  readonly hasDelivery: boolean
  readonly attackers: readonly NodeId[]
  readonly nonAttackers: readonly NodeId[]
}

const FIRST_NIGHT: Night = {
  startedAt: 0,
  firstStep: 0,
  undelivered: [],
  hasDelivery: false,
  attackers: [],
  nonAttackers: [],
}

const countDecisions = ({ attackers, nonAttackers }: Night): number => attackers.length + nonAttackers.length

const trackNight: RunStepReducer<Night>['step'] = (previous, event, _before, { id }, _config, effects = []) => {
  const { type, at, step, message, sentInStep = -1 } = event
  const night = type === 'op' && at > previous.startedAt ? { ...FIRST_NIGHT, startedAt: at, firstStep: step } : previous
  const hasNote = (...names: readonly string[]) => getNotesEmittedInStep({ effects }, ...names).length > 0
  if (hasNote('attacks', 'attacksUnconfirmed')) return { ...night, attackers: [...night.attackers, id] }
  if (hasNote('staysInCamp')) return { ...night, nonAttackers: [...night.nonAttackers, id] }
  const delivered = sentInStep >= night.firstStep ? (message as TwoGeneralsMessage).number : undefined
  const sends = (['attack', 'ack'] as const).flatMap((sent) =>
    getMessagesSentInStep<TwoGeneralsMessage>({ effects }, sent),
  )
  return {
    ...night,
    undelivered: [
      ...night.undelivered.filter((number) => number !== delivered),
      ...sends.map((one) => one.message.number),
    ],
    hasDelivery: night.hasDelivery || delivered !== undefined,
  }
}

const isDecidedBy = (before: Night, after: Night): boolean =>
  countDecisions(before) === 1 && countDecisions(after) === 2

interface Nights {
  readonly night: Night
  readonly hasDecided: boolean
}

/** Creates an invariant that is checked at each dawn, once both generals have decided. */
const checkAtDawn = (explainViolation: (night: Night) => string | false): Omit<Invariant<Nights>, 'id' | 'title'> => ({
  start: () => ({ night: FIRST_NIGHT, hasDecided: false }),
  step(previous, ...step) {
    const night = trackNight(previous.night, ...step)
    if (!isDecidedBy(previous.night, night)) return { state: { ...previous, night } }
    const [state, why] = [{ night, hasDecided: true }, explainViolation(night)]
    return why ? { state, violation: { why, nodes: [...night.attackers, ...night.nonAttackers] } } : { state }
  },
  // A violation is over when the next night begins.
  isResolved: (_violation, _before, _after, { night }) => countDecisions(night) < 2,
  whyUndecided: ({ hasDecided }) => (hasDecided ? undefined : 'The generals have not both decided yet.'),
})

export const twoGeneralsInvariants: readonly Invariant<Nights>[] = [
  {
    id: 'same-decision',
    title: 'Agreement: both generals attack, or neither does',
    ...checkAtDawn(
      ({ attackers, nonAttackers }) =>
        attackers.length === 1 && `${attackers[0]} attacks, but ${nonAttackers[0]} does not.`,
    ),
    isGuaranteed: () => false,
  },
  {
    id: 'attack-without-loss',
    title: 'If every message arrives before dawn, both generals attack',
    ...checkAtDawn(
      ({ undelivered, hasDelivery, nonAttackers: [general] }) =>
        hasDelivery &&
        undelivered.length === 0 &&
        general !== undefined &&
        `Every message arrived, but ${general} does not attack.`,
    ),
  },
  {
    id: 'no-attack-without-messages',
    title: 'If no message arrives, neither general attacks',
    ...checkAtDawn(
      ({ hasDelivery, attackers: [general] }) =>
        !hasDelivery && general !== undefined && `No message arrived, but ${general} attacks.`,
    ),
    isGuaranteed: (config) => config['messages'] !== 1,
  },
]

const countNights = (id: string, title: string, attackers: number): Metric<{ night: Night; count: number }> => ({
  id,
  title,
  unit: 'nights',
  start: () => ({ night: FIRST_NIGHT, count: 0 }),
  step({ night: before, count }, ...step) {
    const night = trackNight(before, ...step)
    return { night, count: count + Number(isDecidedBy(before, night) && night.attackers.length === attackers) }
  },
  value: ({ count }) => count,
})

export const twoGeneralsMetrics = [
  countNights('jointAttacks', 'Both generals attack', 2),
  countNights('loneAttacks', 'One general attacks alone', 1),
  countNights('noAttacks', 'Neither general attacks', 0),
]
