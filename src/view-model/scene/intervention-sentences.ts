import {
  isOnOffNodeFault,
  type Intervention,
  type InterventionKind,
  type InterventionOf,
} from '../../core/engine/interventions.ts'
import type { RunPlan } from '../../core/engine/run-plan.ts'
import { defineStrings } from '../../lib/i18n.ts'
import { getProtocolIdentifierLabel } from './format-names-and-times.ts'
import type { DownOrPaused } from './fault-intervals.ts'
import { onOffNodeFaultStrings } from './on-off-node-fault-strings.ts'
import { strings as narrateStrings } from './narrate-events-strings.ts'
import {
  formatComposedMessage,
  getKnobName,
  getByzantineStrategyLabel,
  formatKnobValueWithUnit,
} from './intervention-labels.ts'
import { formatRequest } from './format-requests.ts'
import { strings as sceneStrings } from './strings.ts'
import { hasNodeInitiatedCommands } from '../../core/engine/applicable-settings.ts'

/** Sentence templates that describe a fault or other scripted action as it happens. */
const strings = defineStrings('happened', {
  slow: '{node} now takes {time} longer than usual to handle each event.',
  clockAhead: '{node}’s clock is set {time} ahead.',
  clockBehind: '{node}’s clock is set {time} behind.',
  driftFast: '{node}’s clock now runs {number} ppm fast.',
  driftSlow: '{node}’s clock now runs {number} ppm slow.',
  byzantine: '{node} is Byzantine. Its strategy is now “{strategy}”.',
  send: '{node} is Byzantine and sends {message} to {recipients}.',

  wouldNotSync: '{node} is {state}. If it were running, it would not sync its writes to disk.',
  wouldSync: '{node} is {state}. If it were running, it would sync its writes to disk.',

  // Links.
  oneWay: 'from {from} to {to}',
  bothWays: 'between {from} and {to}',
  messages: 'Messages {way}',
  cut: '{messages} are now blocked.',
  lossy: '{messages} are now lost with a probability of {share}.',
  lossier: '{messages} are now lost with a probability of {share}, in addition to the network’s normal loss.',
  slowLink: '{messages} now take {time} longer than usual.',

  drop: '{message} is dropped.',
  duplicate: '{message} is duplicated.',
  replay: '{message} was sent earlier, and a copy of it arrives now.',
  hold: '{message} is held in the network.',
  release: '{message} is released.',
  tamper: '{message} is tampered with.',

  ruleEnabled: 'Rule turned on: {rule}.',
  ruleDisabled: 'Rule turned off: {rule}.',
})

/** Intervention kinds that `narrate-events.ts` describes itself. */
type NarratedElsewhere = 'crash' | 'restart' | 'wipe' | 'pause' | 'resume' | 'partition' | 'heal'
type NarratedIntervention = Extract<Intervention, { do: Exclude<InterventionKind, NarratedElsewhere> }>
type LinkIntervention = InterventionOf<'cut' | 'lossy' | 'slowLink' | 'bandwidth'>

const formatMs = (ms: number) => `${Math.abs(ms)} ms`

/**
 * Returns a sentence for an applied intervention: `The “verdict” message from S1 to S3 is dropped.` The second argument
 * holds the display names of its targets, in order.
 */
export function narrateIntervention(
  intervention: NarratedIntervention,
  [node = '', other = '']: readonly string[],
  plan: RunPlan,
): string {
  if (isOnOffNodeFault(intervention))
    return onOffNodeFaultStrings[intervention.do][intervention.on ? 'started' : 'ended']({ node })
  switch (intervention.do) {
    case 'slow':
      return intervention.delayMs === 0
        ? `${node} runs at normal speed.`
        : `${node} now takes ${formatMs(intervention.delayMs)} longer than usual to handle each event.`
    case 'skew': {
      const ms = intervention.offsetMs
      if (ms === 0) return `${node}’s clock is set to the correct time.`
      return strings[ms > 0 ? 'clockAhead' : 'clockBehind']({ node, time: formatMs(ms) })
    }
    case 'drift': {
      const ppm = intervention.driftPpm
      if (ppm === 0) return `${node}’s clock now has no drift.`
      return strings[ppm > 0 ? 'driftFast' : 'driftSlow']({ node, number: Math.abs(ppm) })
    }
    case 'timeout':
      return `${node}’s ${getProtocolIdentifierLabel(plan.protocol, 'timers', intervention.timer)} timer is triggered manually.`
    case 'byzantine':
      return `${node} is Byzantine. Its strategy is now “${getByzantineStrategyLabel(intervention.strategy, plan)}”.`
    case 'send':
      return strings.send({ node, ...formatComposedMessage(intervention, plan) })
    case 'manual':
      return intervention.on
        ? 'Delivery is now manual. No message arrives and no timer fires until you pick it.'
        : 'Delivery is automatic again.'
    case 'add':
      return `${node} is added.`
    case 'remove':
      return `${node} is removed.`
    case 'cut':
    case 'lossy':
    case 'slowLink':
    case 'bandwidth':
      return narrateLinkFault(intervention, node, other, plan)
    case 'drop':
    case 'duplicate':
    case 'hold':
    case 'release':
    case 'replay':
    case 'tamper': {
      const way = `from ${node} to ${other}`
      const message =
        intervention.type === undefined
          ? `The message ${way}`
          : `The “${getProtocolIdentifierLabel(plan.protocol, 'messages', intervention.type)}” message ${way}`
      return intervention.do === 'hold' && intervention.forMs !== undefined
        ? `${message} is held in the network for up to ${formatMs(intervention.forMs)}.`
        : strings[intervention.do]({ message })
    }
    case 'op': {
      const values = { node, request: formatRequest(intervention, plan) }
      return intervention.client === undefined
        ? narrateStrings[hasNodeInitiatedCommands(plan.protocol) ? 'nodeOperation' : 'operatorRequest'](values)
        : narrateStrings.clientRequest(values)
    }
    case 'set': {
      const { knobs, rules } = plan.protocol
      const knob = knobs[intervention.knob ?? '']
      if (knob) return `“${getKnobName(knob)}” is set to ${formatKnobValueWithUnit(knob, intervention.value)}.`
      const rule = rules.find(({ id }) => id === intervention.rule)?.title ?? intervention.rule ?? ''
      return strings[intervention.on ? 'ruleEnabled' : 'ruleDisabled']({ rule })
    }
  }
}

/** Returns a sentence for an intervention that was applied to a server that is down or paused. */
export function narrateFaultOnInactiveNode(
  intervention: NarratedIntervention,
  names: readonly string[],
  inactiveState: DownOrPaused,
  plan: RunPlan,
): string {
  const [node = ''] = names
  const state = sceneStrings[inactiveState]()
  switch (intervention.do) {
    case 'slow':
      return intervention.delayMs === 0
        ? `${node} is ${state}. If it were running, it would run at normal speed.`
        : `${node} is ${state}. If it were running, it would take ${formatMs(intervention.delayMs)} longer than usual to handle each event.`
    case 'noFsync':
      return strings[intervention.on ? 'wouldNotSync' : 'wouldSync']({ node, state })
    default:
      return `${narrateIntervention(intervention, names, plan)} However, ${node} is ${state}.`
  }
}

function narrateLinkFault(intervention: LinkIntervention, from: string, to: string, plan: RunPlan): string {
  const way = strings[intervention.oneWay ? 'oneWay' : 'bothWays']({ from, to })
  if (intervention.do === 'bandwidth') {
    if (intervention.kbps === null) return `The link ${way} has full bandwidth.`
    return `The link ${way} is now limited to ${intervention.kbps} kbit/s.`
  }
  const messages =
    intervention.type === undefined
      ? `Messages ${way}`
      : `“${getProtocolIdentifierLabel(plan.protocol, 'messages', intervention.type)}” messages ${way}`
  if (intervention.do === 'cut') return `${messages} are now blocked.`
  const text =
    intervention.do === 'lossy'
      ? narrateLoss(intervention.pct, messages, plan)
      : narrateDelay(intervention.delayMs, messages)
  const hasTypedFault = plan.script.some((other) => other.do === intervention.do && other.type !== undefined)
  return intervention.type === undefined && hasTypedFault
    ? `${text} Faults that affect only specific message types still apply.`
    : text
}

function narrateLoss(pct: number, messages: string, { scenario: { network = {} } }: RunPlan): string {
  if (pct === 0) return `${messages} are not subject to any extra loss.`
  const hasBaseLoss = [network, ...(network.links ?? [])].some(({ lossPct = 0 }) => lossPct > 0)
  return strings[hasBaseLoss ? 'lossier' : 'lossy']({ messages, share: `${pct}%` })
}

const narrateDelay = (delayMs: number, messages: string): string =>
  delayMs === 0 ? `${messages} have no extra delay.` : `${messages} now take ${formatMs(delayMs)} longer than usual.`
