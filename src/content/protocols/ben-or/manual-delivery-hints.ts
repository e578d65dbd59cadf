import type { ManualDeliveryHint, ManualDeliveryHintInput } from '../../../core/engine/state-table-types.ts'
import type { InFlightMessage } from '../../../core/engine/world-snapshot-types.ts'
import { isUnfairBenOrDelivery } from './bivalent-rounds-metric.ts'
import { isBenOrMessageUnneeded } from './definitions.ts'
import type { BenOrBit, BenOrConfig, BenOrMessage, BenOrState } from './definitions.ts'
import { explainUnknownValency, findReachableBenOrDecisions } from './valency.ts'
import type { BenOrGlobalState, UndeliveredBenOrMessage } from './valency.ts'

type Input = Pick<ManualDeliveryHintInput<BenOrState, BenOrConfig>, 'servers' | 'nodes' | 'inFlight' | 'config'>

const toUndelivered = ({ message, messageId: { from, to } }: InFlightMessage): UndeliveredBenOrMessage => ({
  ...(message as BenOrMessage),
  from,
  to,
})

/** Returns the configuration in which a message has arrived. The search takes the steps that the message enables. */
const withArrival = (
  { nodes, undelivered }: BenOrGlobalState,
  message: UndeliveredBenOrMessage,
  config: BenOrConfig,
): BenOrGlobalState => ({
  undelivered,
  nodes: nodes.map((node) =>
    node.self !== message.to || isBenOrMessageUnneeded(node, message, config)
      ? node
      : { ...node, received: [...node.received, message] },
  ),
})

function getConfiguration({ servers, nodes, inFlight, config }: Input): BenOrGlobalState {
  // A paused or slow node will handle the messages in its inbox in order, so they are no longer the scheduler's choice.
  const arrived = nodes.flatMap(({ state, inbox }) =>
    inbox.map((message, i) => Object.assign({ from: `inbox ${i}`, to: state.id }, message as BenOrMessage)),
  )
  return arrived.reduce<BenOrGlobalState>((before, message) => withArrival(before, message, config), {
    nodes: servers.flatMap(({ context }) => (context.hasCrashed ? [] : context)),
    undelivered: inFlight.filter(({ isBlocked }) => !isBlocked).map(toUndelivered),
  })
}

export interface BenOrValencySummary {
  /** The values that can still be decided. Undefined if they are not computed. */
  readonly decisions?: readonly BenOrBit[]
  readonly name: string
  readonly meaning: string
}

export function summarizeBenOrValency(input: Input): BenOrValencySummary {
  const unknown = explainUnknownValency(input.servers, input.config)
  if (unknown !== undefined) return { name: 'Unknown valency', meaning: `Valency is not computed ${unknown}.` }
  const decisions = findReachableBenOrDecisions(getConfiguration(input), input.config)
  const [value] = decisions
  if (value === undefined) return { decisions, name: 'Blocked', meaning: 'No schedule leads to another decision.' }
  return decisions.length === 2
    ? { decisions, name: 'Bivalent', meaning: 'Both 0 and 1 can still be decided.' }
    : { decisions, name: `${value}-valent`, meaning: `Only ${value} can be decided.` }
}

export function getBenOrDeliveryHint(input: Input): ManualDeliveryHint {
  const { inFlight, config } = input
  const { decisions, name, meaning } = summarizeBenOrValency(input)
  const configuration = getConfiguration(input)
  const findReceiver = ({ to }: UndeliveredBenOrMessage) => configuration.nodes.find(({ self }) => self === to)
  const owed = configuration.undelivered.filter(findReceiver)
  const oldestRound = Math.min(...owed.map(({ round }) => round))
  const advise = (message: UndeliveredBenOrMessage) => {
    const receiver = findReceiver(message)
    if (!receiver) return { kind: 'irrelevant', why: `${message.to} has crashed.` } as const
    if (isUnfairBenOrDelivery(message, owed)) {
      const why = `A fair scheduler withholds no message forever. Deliver the rest of round ${oldestRound} first.`
      return { kind: 'forbidden', why } as const
    }
    if (isBenOrMessageUnneeded(receiver, message, config))
      return { kind: 'irrelevant', why: `${message.to} no longer needs this message.` } as const
    const staysBivalent =
      decisions?.length === 2 &&
      findReachableBenOrDecisions(withArrival(configuration, message, config), config).length === 2
    return staysBivalent ? ({ kind: 'recommended', why: 'The configuration stays bivalent.' } as const) : undefined
  }
  return {
    status: decisions ? `${name}. ${meaning}` : meaning,
    hintLabel: 'Mark the deliveries that stay bivalent',
    deliveries: new Map(
      inFlight.flatMap((message) => {
        const advice = advise(toUndelivered(message))
        return advice ? [[message.sendId, advice] as const] : []
      }),
    ),
  }
}
