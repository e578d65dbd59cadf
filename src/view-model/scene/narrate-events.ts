import { msToMicros, type Message, type NodeId } from '../../core/engine/protocol.ts'
import type { Intervention, InterventionOf } from '../../core/engine/interventions.ts'
import type { RunPlan } from '../../core/engine/run-plan.ts'
import { isManualDeliveryMove } from '../../core/engine/manual-delivery-moves.ts'
import { engineFailureNoteNames, type TraceEvent, type TraceEventOf } from '../../core/engine/trace.ts'
import { isLifecycleIntervention } from '../../core/engine/user-script-edits.ts'
import { capitalize, plural } from '../../lib/format-text.ts'
import { replaceNodeIdsWithNames } from './protocol-view-cache.ts'
import {
  joinWithCommas,
  formatList,
  getNodeName,
  getProtocolIdentifierLabel,
  formatTime,
} from './format-names-and-times.ts'
import {
  formatResponseValue,
  isReadOnlyOp,
  isNoEffectResponse,
  formatQuotedRequest,
  formatRequest,
  formatTransactionSteps,
  formatOpValue,
} from './format-requests.ts'
import {
  isFaultMaskedByDowntime,
  isFaultActiveAtEvent,
  getFaultIntervals,
  getDownOrPausedAtEvent,
} from './fault-intervals.ts'
import { narrateIntervention, narrateFaultOnInactiveNode } from './intervention-sentences.ts'
import { getEventNarrationStrings, strings } from './narrate-events-strings.ts'
import { describeIntervention, isCrashWhileSending } from './intervention-labels.ts'
import { formatDuration } from './format-duration.ts'
import { hasNodeInitiatedCommands } from '../../core/engine/applicable-settings.ts'

// This module is pure, so that the CLI can use it too.

export interface NarrationContext {
  readonly plan: RunPlan
  readonly trace: readonly TraceEvent[]
}

export const toSentence = (text: string) => {
  // A one-letter key keeps its case: `x = 2` is not `X = 2`.
  const first = /^[a-z] = /.test(text) ? text : capitalize(text)
  return /[.!?…]$/.test(first) ? first : `${first}.`
}

export const withNodeDisplayNames = (text: string, plan: RunPlan): string =>
  replaceNodeIdsWithNames(text, (id) => getNodeName(plan, id))

/** Converts times in a checker's message to the protocol's unit: `since 59013 ms` → `since day 59`. */
export function convertTimesInText(text: string, plan: RunPlan): string {
  const { protocol } = plan
  if (protocol.timeUnit === undefined) return text
  return text.replaceAll(
    /(\b(?:at|[Ss]ince|up to) )?(?<![\d.])(\d+(?:\.\d+)?) ms\b/g,
    (_, before?: string, ms?: string) => {
      const time = msToMicros(Number(ms))
      return before ? before + formatTime(time, plan) : formatDuration(time, protocol)
    },
  )
}

const OP_ID = /(?<![\w-])([A-Za-z][\w-]*)@(\d+(?:\.\d+)?)(?:\.\d+)?\b/g

/** Replaces operation ids such as `c1@1005` with the client id, plus the time if that client occurs twice. */
function replaceOpIds(text: string): string {
  const ids = new Set(text.match(OP_ID))
  const clients = [...ids].map((id) => id.split('@')[0])
  return text.replaceAll(OP_ID, (_, client: string, ms: string) =>
    clients.indexOf(client) === clients.lastIndexOf(client) ? client : `${client} (${ms} ms)`,
  )
}

/** Rewords requests with the protocol's template: `Ana's charge of 100 to ana` becomes `Ana's “pay 100 from ana”`. */
function applyOpTemplates(text: string, { protocol }: RunPlan): string {
  return protocol.operations.reduce((result, { op, template }) => {
    if (template === undefined) return result
    const pattern = new RegExp(`(['’]s) ${op} of (\\S+) to ([\\w-]+)`, 'g')
    return result.replaceAll(pattern, (_, possessive: string, value: string, key: string) => {
      const request = template.replace('{value}', value).replace('{key}', key)
      return `${possessive} “${request}”`
    })
  }, text)
}

/** Makes text from a checker or protocol readable: replaces ids with names, and rounds times. */
export function humanizeIdsAndTimes(text: string, plan: RunPlan): string {
  return withNodeDisplayNames(replaceOpIds(convertTimesInText(applyOpTemplates(text, plan), plan)), plan).replaceAll(
    /(?<![\d.])(\d+(?:\.\d+)?) ms\b/g,
    (_, ms: string) => formatMs(Number(ms)),
  )
}

const formatMs = (ms: number) => (ms >= 1000 ? `${Number((ms / 1000).toFixed(2))} s` : `${Number(ms.toFixed(1))} ms`)

/** Fills the placeholders of a protocol's explanation, such as `{node}`. One without a value stays visible. */
export function fillProtocolNoteTemplate(template: string, event: TraceEventOf<'note'>): string {
  return template.replaceAll(/\{(\w+)\}/g, (placeholder, key: string) => {
    const value = key === 'node' ? event.node : event.values[key]
    return value === undefined ? placeholder : formatOpValue(value)
  })
}

/** Returns the sentence for a note: an event with which a protocol or the engine explains a decision. */
function narrateNote(event: TraceEventOf<'note'>, plan: RunPlan): string {
  const engineNote = engineFailureNoteNames.find((note) => note === event.note)
  if (engineNote)
    return strings[engineNote]({
      node: getNodeName(plan, event.node),
      messages: humanizeIdsAndTimes(String(event.values['messages'] ?? ''), plan),
    })
  const template = plan.protocol.noteTemplates[event.note]
  const text = toSentence(humanizeIdsAndTimes(fillProtocolNoteTemplate(template ?? event.note, event), plan))
  const isTimed = template !== undefined && template.includes('Ms}') && !/\bclock\b/.test(template)
  return isTimed && hasDrifted(event, plan)
    ? `${text} These times are from ${getNodeName(plan, event.node)}’s own clock.`
    : text
}

/** Returns true if the node's clock may have drifted by now. A selector such as `@leader` may match any node. */
const hasDrifted = ({ node, at }: TraceEventOf<'note'>, { nodes, script }: RunPlan): boolean =>
  nodes.some(({ id, driftPpm }) => id === node && driftPpm !== 0) ||
  script.some(
    (entry) =>
      entry.do === 'drift' &&
      entry.driftPpm !== 0 &&
      msToMicros(entry.atMs) <= at &&
      (entry.node === node || entry.node.startsWith('@')),
  )

/** Returns a message's label, or its type if the label is empty, with node ids replaced by names. */
export const formatMessageText = (message: Message, plan: RunPlan): string =>
  withNodeDisplayNames(plan.protocol.label(message).text || message.type, plan)

/** Formats the last segment of a state path: `candidate.dryRun` → `pre-vote`. */
const formatStateName = (path: string, { protocol }: RunPlan): string =>
  getProtocolIdentifierLabel(protocol, 'states', path.slice(path.lastIndexOf('.') + 1))

/** Returns a sentence that describes a trace event, with display names instead of ids. */
export function narrateEvent(event: TraceEvent, context: NarrationContext): string {
  const { plan, trace } = context
  const name = (id: string) => getNodeName(plan, id)
  switch (event.kind) {
    case 'start':
      return getEventNarrationStrings(plan)[event.isRestart ? 'restarts' : 'starts']({ node: name(event.node) })
    case 'send':
    case 'deliver':
    case 'undelivered': {
      const { from, to } = event.messageId
      const values = { from: name(from), to: name(to), message: formatMessageText(event.message, plan) }
      if (event.kind === 'undelivered') {
        const cause = trace[event.cause]
        const isCrash = event.why === 'dropped' && cause?.kind === 'script' && plan.script[cause.line]?.do === 'crash'
        return strings[isCrash ? 'lostInCrash' : event.why](values)
      }
      return event.kind === 'send' ? strings.sends(values) : strings.receives(values)
    }
    case 'stall':
      return `A message from ${name(event.messageId.from)} to ${name(event.messageId.to)} waits on its link.`
    case 'timer': {
      const values = { node: name(event.node), timer: getProtocolIdentifierLabel(plan.protocol, 'timers', event.name) }
      return event.forced ? strings.timerForced(values) : strings.timerFires(values)
    }
    case 'call': {
      const values = { node: name(event.node), request: formatRequest(event.op, plan) }
      if (!event.operator) return strings.clientRequest(values)
      return hasNodeInitiatedCommands(plan.protocol) ? strings.nodeOperation(values) : strings.operatorRequest(values)
    }
    case 'return':
      return narrateResponse(event, plan, trace)
    case 'note':
      return narrateNote(event, plan)
    case 'state':
      if (event.machine !== undefined)
        return `${name(event.node)} starts the state machine “${formatStateName(event.machine, plan)}”.`
      return `${name(event.node)} changes from ${formatStateName(event.from, plan)} to ${formatStateName(event.to, plan)}.`
    case 'clock': {
      const values = { node: name(event.node), time: formatMs(Math.abs(event.byUs) / 1000) }
      if (event.byUs === 0) return strings.endsSlew(values)
      if (event.slewPpm) return strings[event.byUs > 0 ? 'slewsForward' : 'slewsBack'](values)
      return strings[event.byUs > 0 ? 'stepsForward' : 'stepsBack'](values)
    }
    case 'persist':
      return `${name(event.node)} writes to disk.`
    case 'script': {
      const intervention = plan.script[event.line]
      if (!intervention) return `Line ${event.line} of the script.`
      const effect =
        event.applied && isManualDeliveryMove(plan, intervention) ? findEffectOfMove(event, trace) : undefined
      if (effect) return narrateEvent(effect, context)
      if (event.applied) return narrateScriptEvent(intervention, event, context)
      const reason = humanizeIdsAndTimes(event.reason ?? '', plan)
      return toSentence(`${describeIntervention(intervention, plan)}: skipped because ${reason}`)
    }
  }
}

/** Returns the timeout or delivery that a move of manual delivery caused. A paused or slow receiver delays it. */
function findEffectOfMove({ id, at, nodes }: TraceEventOf<'script'>, trace: readonly TraceEvent[]) {
  let effect: TraceEvent | undefined
  for (let next = id + 1; trace[next]?.at === at && trace[next]?.kind !== 'script'; next++) {
    const event = trace[next] as TraceEvent
    if (event.kind === 'timer') return event
    if ((event.kind === 'deliver' || event.kind === 'undelivered') && event.node === nodes[1]) effect = event
  }
  return effect
}

/** Describes an event together with simultaneous faults of the same kind, such as three crashes at once. */
export function narrateSimultaneousEvents(event: TraceEvent, context: NarrationContext): string {
  const { plan, trace } = context
  const text = narrateEvent(event, context)
  const intervention = event.kind === 'script' && event.applied ? plan.script[event.line] : undefined
  if (!intervention || intervention.do === 'op' || intervention.do === 'set' || intervention.do === 'partition')
    return text
  if (isManualDeliveryMove(plan, intervention)) return text
  const group: TraceEventOf<'script'>[] = []
  for (let id = event.id; trace[id]?.at === event.at; id--) {
    const other = trace[id]
    if (other?.kind === 'script' && other.applied && plan.script[other.line]?.do === intervention.do)
      group.unshift(other)
  }
  if (!isLifecycleIntervention(intervention) || group.some(({ line }) => isCrashWhileSending(plan.script[line])))
    return group.length > 1
      ? plural(
          group.length - 1,
          `${text} One more change of this kind happens at the same time.`,
          `${text} ${group.length - 1} more changes of this kind happen at the same time.`,
        )
      : text
  const names = [...new Set(group.flatMap(({ nodes }) => nodes))].map((id) => getNodeName(plan, id))
  return names.length > 1 ? strings[`${intervention.do}Together`]({ nodes: formatList(names) }) : text
}

/** Returns the sentence for a scripted action that was applied, such as `S1 is restarted.` */
function narrateScriptEvent(
  intervention: Intervention,
  event: TraceEventOf<'script'>,
  context: NarrationContext,
): string {
  const { plan, trace } = context
  const names = event.nodes.map((id) => getNodeName(plan, id))
  const [node = '', other = ''] = names
  switch (intervention.do) {
    case 'crash': {
      if (!intervention.reaching) return `${node} crashes. Only the data on its disk survives.`
      const nodes = formatList(intervention.reaching.map((id) => getNodeName(plan, id)))
      return nodes === ''
        ? `${node} crashes while sending. All its messages in flight are lost.`
        : `${node} crashes while sending. Its messages in flight are lost, except those to ${nodes}.`
    }
    case 'restart':
      return `${node} is restarted.`
    case 'wipe': {
      const starts = trace.some(({ kind, cause }) => kind === 'start' && cause === event.id)
      return strings[starts ? 'isWiped' : 'isWipedDown']({ node })
    }
    case 'pause':
      return `${node} is paused. Its messages and timers wait until it resumes.`
    case 'resume':
      return getEventNarrationStrings(plan).resumes({ node })
    case 'partition': {
      const groups = intervention.sides
        .map((members, i) => {
          const first = intervention.sides.slice(0, i).flat().length
          return formatList(names.slice(first, first + members.length))
        })
        .filter((side) => side !== '')
      if (groups.length < 2) return 'All the listed nodes are on the same side, so the network is not partitioned now.'
      const next = groups.length === 2 ? strings.onTheOther : strings.onAnother
      const sides = groups.map((side, i) => (i === 0 ? strings.onOneSide : next)({ side }))
      const text = `The network is partitioned: ${joinWithCommas(sides)}.`
      const unaffected = getNodesOnNoSide(event, context).map((id) => getNodeName(plan, id))
      return unaffected.length > 0 ? `${text} The partition does not affect ${formatList(unaffected)}.` : text
    }
    case 'cut': {
      if (intervention.type !== undefined) return narrateIntervention(intervention, names, plan)
      const values = { from: node, to: other }
      return intervention.oneWay ? strings.cutOneWay(values) : strings.cut(values)
    }
    case 'heal':
      return narrateHeal(intervention, event, context)
    default: {
      const inactiveState = getDownOrPausedAtEvent(getFaultIntervals(context, trace.length), event.nodes[0], event.id)
      const text =
        inactiveState && isFaultMaskedByDowntime(intervention.do, inactiveState)
          ? narrateFaultOnInactiveNode(intervention, names, inactiveState, plan)
          : narrateIntervention(intervention, names, plan)
      return humanizeIdsAndTimes(text, plan)
    }
  }
}

/** Returns the sentence for a `heal`. If it names nodes, it heals only their links and never a partition. */
function narrateHeal(
  intervention: InterventionOf<'heal'>,
  event: TraceEventOf<'script'>,
  context: NarrationContext,
): string {
  if (intervention.partitionOnly) return 'The partition is healed. Any faults on individual links remain.'
  const [node, other] = event.nodes.map((id) => getNodeName(context.plan, id))
  const describeLinks = (from: string) =>
    other === undefined ? `All of ${from}’s links are healed.` : `The link between ${from} and ${other} is healed.`
  const base = node === undefined ? 'The network is healed.' : describeLinks(node)
  const isSplit = getFaultIntervals(context, context.trace.length).some(
    (fault) => fault.kind === 'partition' && isFaultActiveAtEvent(fault, event.id),
  )
  const text = node !== undefined && isSplit ? `${base} The partition remains.` : base
  return intervention.all ? `${text} Any crashed or paused nodes are running again.` : text
}

/** Returns the nodes that exist at the time of a partition but are on none of its sides. */
function getNodesOnNoSide({ id, nodes }: TraceEventOf<'script'>, { plan, trace }: NarrationContext): readonly NodeId[] {
  const present = new Set(plan.nodes.map((node) => node.id))
  for (const event of trace) {
    if (event.id >= id) break
    if (event.kind !== 'script' || !event.applied) continue
    const action = plan.script[event.line]?.do
    if (action === 'add') for (const node of event.nodes) present.add(node)
    if (action === 'remove') for (const node of event.nodes) present.delete(node)
  }
  return [...present].filter((node) => !nodes.includes(node))
}

/** Returns the sentence for a response. An unknown outcome must never be described as a failure. */
function narrateResponse(event: TraceEventOf<'return'>, plan: RunPlan, trace: readonly TraceEvent[]): string {
  const client = getNodeName(plan, event.node)
  const call = findCall(event, trace)
  const chosen = event.key === undefined ? {} : { key: event.key }
  const request = call ? formatQuotedRequest({ ...call.op, ...chosen }, plan) : event.op
  const semantics = plan.protocol.operations.find(({ op }) => op === call?.op.op)?.semantics
  // A response is not late if the client never waited for it.
  if (event.late && !(call && returnsImmediately(call, trace)))
    return `${client} receives a late response to ${request}. Until now, the outcome was unknown.`
  switch (event.outcome) {
    case 'ok': {
      const value = formatResponseValue(event.value)
      if (semantics === 'txn') return `${client}’s transaction commits: ${formatTransactionSteps(event.value)}.`
      if (semantics === 'read') return `${client} reads ${call?.op.key ?? ''} = ${value}.`
      if (isNoEffectResponse(event, semantics)) return getEventNarrationStrings(plan).rejected({ client, request })
      if (semantics === undefined && event.value !== undefined)
        return `The response to ${client}’s ${request} is ${withNodeDisplayNames(value, plan)}.`
      return `${client} gets an OK for ${request}.`
    }
    case 'failed':
      if (semantics === 'txn') return getEventNarrationStrings(plan).rolledBack({ client })
      return semantics === 'read'
        ? `${client}’s request ${request} fails.`
        : getEventNarrationStrings(plan).failed({ client, request })
    case 'unknown':
      return strings[call && isReadOnlyOp(call.op, plan.protocol) ? 'noResponse' : 'unknown']({ client, request })
  }
}

function findCall(event: TraceEventOf<'return'>, trace: readonly TraceEvent[]): TraceEventOf<'call'> | undefined {
  for (let id = event.id; id >= 0; id--) {
    const candidate = trace[id]
    if (candidate?.kind === 'call' && candidate.op.id === event.op) return candidate
  }
  return undefined
}

function returnsImmediately({ id, at, op }: TraceEventOf<'call'>, trace: readonly TraceEvent[]): boolean {
  for (let next = id + 1; trace[next]?.at === at; next++) {
    const event = trace[next]
    if (event?.kind === 'return' && event.op === op.id) return true
  }
  return false
}

/** Whether an event gets a caption: a response, restart, scripted action, command or non-routine decision. */
export function isCaptionWorthy(event: TraceEvent): boolean {
  switch (event.kind) {
    case 'note':
      return event.significance !== 'routine'
    case 'return':
    case 'script':
      return true
    case 'start':
      return event.isRestart
    case 'call':
      // A scripted operator command already has a caption from its `script` event.
      return event.operator && event.cause < 0
    default:
      return false
  }
}
