import type { Micros, NodeId } from '#core/engine/protocol.ts'
import type { RunPlan } from '#core/engine/plan.ts'
import type { TraceEvent, TraceEventOf } from '#core/engine/trace.ts'
import { groupBy } from '#lib/lists.ts'
import { formatTime, getNodeName } from '#view-model/scene/text/format.ts'
import { formatMessageLabel, getMessageLabel } from '#view-model/scene/protocol-view-cache.ts'

type Send = TraceEventOf<'send'>

/** A node sends one message to one or more nodes, or has a local event that its protocol names. */
interface RunDiagramEvent {
  readonly id: number
  readonly at: Micros
  readonly step: number
  readonly node: NodeId
  readonly sends: Send[]
}

export interface RunDiagramEvents {
  readonly plan: RunPlan
  readonly actions: readonly RunDiagramEvent[]
  /** The end of each message that is no longer in flight, by the trace id of its send. */
  readonly ends: ReadonlyMap<number, TraceEventOf<'deliver' | 'undelivered'>>
  /** The names that the protocol gives to events, by step. */
  readonly eventNames: ReadonlyMap<number, string>
}

/** A range of a run's actions. */
export interface RunExcerptRange {
  readonly first: number
  readonly length: number
}

export const MAX_EXCERPT_EVENTS = 24
/** These limits and the limits on names and comments keep the text below `MAX_WORKSHEET_CHARS`. */
const MAX_MESSAGES = 40
const DEFAULT_MESSAGES = 9

/** Finds the actions in a trace. Leaves out routine messages, such as heartbeats, and the network's duplicates. */
export function getRunDiagramEvents(plan: RunPlan, trace: readonly TraceEvent[]): RunDiagramEvents {
  const actions: RunDiagramEvent[] = []
  const ends = new Map<number, TraceEventOf<'deliver' | 'undelivered'>>()
  const eventNames = new Map<number, string>()
  const getLabel = ({ message }: Send) => getMessageLabel(plan.protocol, message)
  const stepsWithMessage = new Set(
    trace.flatMap(({ kind, step }) => (kind === 'send' || kind === 'deliver' ? step : [])),
  )
  for (const event of trace) {
    const { id, at, step } = event
    if (event.kind === 'deliver' || event.kind === 'undelivered') ends.set(event.send, event)
    if (event.kind === 'note' && plan.protocol.laneLabels?.[event.note] !== undefined && 'event' in event.values) {
      eventNames.set(step, String(event.values['event']))
      if (!stepsWithMessage.has(step)) actions.push({ id, at, step, node: event.node, sends: [] })
    }
    if (event.kind !== 'send' || event.messageId.copy > 0 || getLabel(event).routine) continue
    const { node, messageId } = event
    const last = actions.at(-1)
    const isSameMessage = (other: Send) =>
      other.messageId.type === messageId.type &&
      other.messageId.to !== messageId.to &&
      getLabel(other).text === getLabel(event).text
    if (last?.step === step && last.node === node && last.sends.every(isSameMessage)) last.sends.push(event)
    else actions.push({ id, at, step, node, sends: [event] })
  }
  return { plan, actions, ends, eventNames }
}

/** Returns an excerpt around `at` that is about as long as a diagram in an exam. */
export function getDefaultExcerptRange({ actions }: RunDiagramEvents, at: Micros): RunExcerptRange {
  let first = actions.findLastIndex((action) => action.at <= at) + 1
  let end = first
  const countMessages = () => actions.slice(first, end).reduce((sum, { sends }) => sum + (sends.length || 1), 0)
  while (countMessages() < DEFAULT_MESSAGES && end - first < actions.length) {
    if (first > 0 && (end === actions.length || (end - first) % 2 === 0)) first--
    else end++
  }
  return { first, length: end - first }
}

/** Words that have a meaning of their own as a process name or a label. */
const RESERVED = /^(?:cut|ticks|broadcasts|start|step|balance|marker|send)$/i

/** Returns a function that turns any text into a valid name that it has not returned before. */
function createNamer(): (text: string) => string {
  const used = new Set<string>()
  return (text) => {
    const base = toCaseName(text)
    let name = base
    for (let count = 2; used.has(name); count++) name = `${base}${/\d$/.test(base) ? '_' : ''}${count}`
    used.add(name)
    return name
  }
}

function toCaseName(text: string): string {
  const name = (text.normalize('NFKC').match(/[\p{L}\p{N}]/gu) ?? []).slice(0, 16).join('')
  return RESERVED.test(name) ? `${name}_` : /^\p{L}/u.test(name) ? name : `P${name}`
}

/** Returns the first word of a message's label, or the initials of a long name such as AppendEntries. */
function shortenLabel(label: string): string {
  const word = /^\p{L}[\p{L}\p{N}-]*/u.exec(label)?.[0] ?? 'm'
  const initials = word.replaceAll(/\P{Lu}/gu, '')
  return toCaseName(word.length > 10 && initials.length > 1 ? initials : word)
}

const toComment = (text: string, maxLength: number): string =>
  `# ${text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text}`.replaceAll(/\s/g, ' ')

/** An event of the case. */
interface Point {
  readonly id: number
  readonly step: number
  readonly node: NodeId
  readonly action: RunDiagramEvent
  readonly isReceive: boolean
}

function takeActions({ actions }: RunDiagramEvents, { first, length }: RunExcerptRange): RunDiagramEvent[] {
  let remaining = MAX_MESSAGES
  return actions.slice(first, first + Math.min(length, MAX_EXCERPT_EVENTS)).flatMap((action) => {
    if (remaining <= 0) return []
    const sends = action.sends.slice(0, remaining)
    remaining -= sends.length || 1
    return { ...action, sends }
  })
}

/** Prints an excerpt as a space-time case. Each message is followed to its receiver, even after the last send. */
export function serializeExcerpt(run: RunDiagramEvents, excerpt: RunExcerptRange): string {
  const { plan, ends } = run
  const actions = takeActions(run, excerpt)
  const getName = (node: NodeId) => getNodeName(plan, node)
  const getLabel = ({ message }: Send) => formatMessageLabel(plan.protocol, message, getName)
  const getDeliveries = ({ sends }: RunDiagramEvent) =>
    sends.flatMap(({ id }) => ends.get(id) ?? []).filter(({ kind }) => kind === 'deliver')
  const points = actions
    .flatMap((action): Point[] => [
      { ...action, action, isReceive: false },
      ...getDeliveries(action).map(({ id, step, node }) => ({ id, step, node, action, isReceive: true })),
    ])
    .toSorted((a, b) => a.id - b.id)

  const nameEvent = createNamer()
  const nameProcess = createNamer()
  let unreceived = 0
  const ownNames = new Set(points.map(({ step }) => run.eventNames.get(step)))
  const letters = Array.from('abcdefghijklmnopqrstuvwxyz').filter((letter) => !ownNames.has(letter))
  const names = new Map<number, string>()
  const items: { readonly node: NodeId; readonly text: string }[] = []
  for (const [index, { id, step, node, action, isReceive }] of points.entries()) {
    const previous = points[index - 1]
    const [send] = action.sends
    if (!isReceive && send && getDeliveries(action).length === 0) {
      names.set(id, `send ${action.sends.every((one) => ends.has(one.id)) ? 'lost' : 'm'}${++unreceived}`)
    } else if (!isReceive && previous?.isReceive && previous.step === step && previous.node === node) {
      // The node receives and replies in one event.
      names.set(id, names.get(previous.id) ?? '')
      continue
    } else {
      const own = run.eventNames.get(step) ?? ''
      names.set(
        id,
        nameEvent(/^[a-z]\d{0,3}$/.test(own) ? own : (letters[(items.length - unreceived) % letters.length] ?? 'e')),
      )
    }
    items.push({ node, text: names.get(id) ?? '' })
  }

  const describe = (action: RunDiagramEvent): string[] => {
    const [send] = action.sends
    if (!send) return []
    const arrows = getDeliveries(action).map(({ id }) => `${names.get(action.id)} -> ${names.get(id)}`)
    const count = (kind?: 'undelivered') => action.sends.filter(({ id }) => ends.get(id)?.kind === kind).length
    const outcomes = (
      [
        [count('undelivered'), 'lost'],
        [count(), 'in flight'],
      ] as const
    ).flatMap(([number, outcome]) =>
      number === 0 ? [] : action.sends.length > 1 ? ` (${number} ${outcome})` : ` (${outcome})`,
    )
    const label = getLabel(send)
    if (arrows.length === 0) return [`${toComment(`${names.get(action.id)}: ${label}`, 48)}${outcomes.join('')}`]
    const [first, ...others] = arrows
    const line = [`${first} ${shortenLabel(label)}`, ...others].join(', ')
    if (label === shortenLabel(label) && outcomes.length === 0) return [line]
    return [`${line} ${toComment(label, 32)}${outcomes.join('')}`]
  }
  const rank = (node: NodeId) => plan.nodes.findIndex(({ id }) => id === node) + 1 || plan.nodes.length + 1
  const rows = [...groupBy(items, ({ node }) => node)]
    .toSorted(([a], [b]) => rank(a) - rank(b))
    .map(([node, events]) => `${nameProcess(getName(node))}: ${events.map(({ text }) => text).join(' ')}`)
  return [
    'space-time',
    toComment(plan.scenario.title, 80),
    `# From ${formatTime(actions[0]?.at ?? 0, plan)}, without routine messages`,
    ...rows,
    '',
    ...actions.flatMap(describe),
  ].join('\n')
}
