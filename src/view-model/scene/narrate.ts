import { msToMicros, type Message, type NodeId } from '../../core/engine/protocol.ts'
import type { Intervention, InterventionOf } from '../../core/engine/interventions.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { engineNotes, type TraceEvent, type TraceEventOf } from '../../core/engine/trace.ts'
import { isLifecycleIntervention } from '../../core/engine/user-edits.ts'
import { translate } from '../../lib/i18n.ts'
import { named } from './node-face.ts'
import { commas, listOf, nameOf, timerText, timeText } from './display-names.ts'
import { answerText, isReadOnly, isRefused, quoted, requestText, stepsText, valueText } from './requests.ts'
import { isHidden, isOpenAt, lastingIn, restAt } from './fault-intervals.ts'
import { happened, happenedAtRest } from './intervention-sentences.ts'
import { strings } from './narrate-strings.ts'
import { describeIntervention } from './intervention-labels.ts'
import { durationText } from './units.ts'
import { strings as sceneSays } from './strings.ts'

// Pure, so that the command line can say the same.

/** The run that an event belongs to. */
export interface Story {
  readonly plan: Plan
  readonly trace: readonly TraceEvent[]
}

export const sentence = (text: string) => {
  const first = text.charAt(0).toUpperCase() + text.slice(1)
  return /[.!?…]$/.test(first) ? first : strings.sentence({ text: first })
}

export const withNames = (text: string, plan: Plan): string => named(text, (id) => nameOf(plan, id))

/** Times in a sentence of a check as the run counts them: `since 59013 ms` is `since day 59` where a second stands for a day. */
export function inItsUnit(text: string, plan: Plan): string {
  const { protocol } = plan
  if (protocol.timeUnit === undefined) return text
  return text.replaceAll(
    /(\b(?:at|[Ss]ince|up to) )?(?<![\d.])(\d+(?:\.\d+)?) ms\b/g,
    (_, before?: string, ms?: string) => {
      const time = msToMicros(Number(ms))
      return before ? before + timeText(time, plan) : durationText(time, protocol)
    },
  )
}

const OP_ID = /(?<![\w-])([A-Za-z][\w-]*)@(\d+(?:\.\d+)?)(?:\.\d+)?\b/g

/** `c1@1005` is told by who asked, and only where a sentence is about several of theirs by when as well. */
function withoutOps(text: string): string {
  const ids = new Set(text.match(OP_ID))
  const clients = [...ids].map((id) => id.split('@')[0])
  return text.replaceAll(OP_ID, (_, client: string, ms: string) =>
    clients.indexOf(client) === clients.lastIndexOf(client) ? client : `${client} (${ms} ms)`,
  )
}

/** `Ana's charge of 100 to ana`, as checks say it of any protocol, is Ana's “pay 100 from ana” where the protocol has words of its own. */
function inOwnWords(text: string, { protocol }: Plan): string {
  return protocol.operations.reduce((words, { op, template: own }) => {
    if (own === undefined) return words
    const deed = new RegExp(`('s) ${op} of (\\S+) to ([\\w-]+)`, 'g')
    return words.replaceAll(deed, (_, whose: string, value: string, key: string) => {
      const what = translate(own).replace('{value}', value).replace('{key}', key)
      return `${whose} “${what}”`
    })
  }, text)
}

/** Sentences of checks and notes as people say them: names for ids, and times no finer than anyone can follow. */
export function forPeople(text: string, plan: Plan): string {
  return withNames(withoutOps(inItsUnit(inOwnWords(text, plan), plan)), plan).replaceAll(
    /(?<![\d.])(\d+(?:\.\d+)?) ms\b/g,
    (_, ms: string) => msText(Number(ms)),
  )
}

const msText = (ms: number) =>
  ms >= 1000
    ? sceneSays.seconds({ number: Number((ms / 1000).toFixed(2)) })
    : sceneSays.milliseconds({ number: Number(ms.toFixed(1)) })

/** `{node}` and the note's own values. What the note does not give stays visible, as the mistake it is. */
function fill(template: string, event: TraceEventOf<'note'>): string {
  return template.replaceAll(/\{(\w+)\}/g, (placeholder, key: string) => {
    const value = key === 'node' ? event.node : event.values[key]
    return value === undefined ? placeholder : valueText(value)
  })
}

/** In the protocol's own words, but for what the engine notes. */
function noted(event: TraceEventOf<'note'>, plan: Plan): string {
  const own = engineNotes.find((note) => note === event.note)
  if (own) return strings[own]({ node: nameOf(plan, event.node) })
  const template = plan.protocol.noteTemplates[event.note]
  const text = sentence(forPeople(fill(translate(template ?? event.note), event), plan))
  const isTimed = template !== undefined && template.includes('Ms}') && !/\bclock\b/.test(template)
  return isTimed && hasDrifted(event, plan) ? strings.byOwnClock({ text, node: nameOf(plan, event.node) }) : text
}

/** Since then what a server has measured is not what the observer would. Who leads changes: a role may mean anybody. */
const hasDrifted = ({ node, at }: TraceEventOf<'note'>, { nodes, script }: Plan): boolean =>
  nodes.some(({ id, driftPpm }) => id === node && driftPpm !== 0) ||
  script.some(
    (line) =>
      line.do === 'drift' &&
      line.driftPpm !== 0 &&
      msToMicros(line.atMs) <= at &&
      (line.node === node || line.node.startsWith('@')),
  )

/** What stands on a message as it travels. */
export const pillText = (message: Message, plan: Plan): string =>
  withNames(translate(plan.protocol.label(message).text || message.type), plan)

/** `candidate.dryRun` → `dry run`. */
const stateText = (path: string): string => timerText(path.slice(path.lastIndexOf('.') + 1))

/** Every event has a sentence, cause first where the protocol knows it. Ids are told as names. */
export function narrate(event: TraceEvent, story: Story): string {
  const { plan, trace } = story
  const name = (id: string) => nameOf(plan, id)
  const pill = (message: Message) => pillText(message, plan)
  switch (event.kind) {
    case 'start': {
      const node = name(event.node)
      return event.again ? strings.startsAgain({ node }) : strings.starts({ node })
    }
    case 'send':
    case 'deliver': {
      const { from, to } = event.birth
      const values = { from: name(from), to: name(to), message: pill(event.message) }
      return event.kind === 'send' ? strings.sends(values) : strings.receives(values)
    }
    case 'gone':
      return gone(event, pill(event.message), name)
    case 'timer': {
      const values = { node: name(event.node), timer: timerText(event.name) }
      return event.forced ? strings.timerMadeToFire(values) : strings.timerRunsOut(values)
    }
    case 'call': {
      const values = { node: name(event.node), request: requestText(event.op, plan) }
      return event.operator ? strings.operatorAsks(values) : strings.asks(values)
    }
    case 'return':
      return answer(event, plan, trace)
    case 'note':
      return noted(event, plan)
    case 'state':
      return strings.changes({ node: name(event.node), from: stateText(event.from), to: stateText(event.to) })
    case 'persist':
      return strings.persists({ node: name(event.node) })
    case 'script': {
      const line = plan.script[event.line]
      if (!line) return strings.anyLine({ number: event.line })
      if (event.applied) return tell(line, event, story)
      const reason = translate(forPeople(event.reason ?? '', plan))
      return sentence(strings.didNotApply({ act: describeIntervention(line, plan), reason }))
    }
  }
}

/**
 * Like `narrate`, for places that show a single event. Interventions of the same kind that came just before it, at the same time, are
 * included: three simultaneous crashes must not read as one.
 */
export function narrateWithSimultaneous(event: TraceEvent, story: Story): string {
  const { plan, trace } = story
  const text = narrate(event, story)
  const line = event.kind === 'script' && event.applied ? plan.script[event.line] : undefined
  if (!line || line.do === 'op' || line.do === 'set' || line.do === 'partition') return text
  const group: TraceEventOf<'script'>[] = []
  for (let id = event.id; trace[id]?.at === event.at; id--) {
    const other = trace[id]
    if (other?.kind === 'script' && other.applied && plan.script[other.line]?.do === line.do) group.unshift(other)
  }
  if (!isLifecycleIntervention(line))
    return group.length > 1 ? strings.withOthers({ text, count: group.length - 1 }) : text
  const names = [...new Set(group.flatMap(({ nodes }) => nodes))].map((id) => nameOf(plan, id))
  return names.length > 1 ? strings[`${line.do}Together`]({ nodes: listOf(names) }) : text
}

/** A line that was carried out, as what happened then, by the names of those whom it met: it may say `@leader`. */
function tell(line: Intervention, event: TraceEventOf<'script'>, story: Story): string {
  const { plan, trace } = story
  const names = event.nodes.map((id) => nameOf(plan, id))
  const [node = '', other = ''] = names
  switch (line.do) {
    case 'crash':
      return strings.crashes({ node })
    case 'restart':
      return strings.isStarted({ node })
    case 'wipe': {
      const starts = trace.some(({ kind, cause }) => kind === 'start' && cause === event.id)
      return strings[starts ? 'isWiped' : 'isWipedDown']({ node })
    }
    case 'pause':
      return strings.isPaused({ node })
    case 'resume':
      return strings.goesOn({ node })
    case 'partition': {
      const groups = line.sides
        .map((members, i) => {
          const first = line.sides.slice(0, i).flat().length
          return listOf(names.slice(first, first + members.length))
        })
        .filter((side) => side !== '')
      if (groups.length < 2) return strings.splitsNobody()
      const next = groups.length === 2 ? strings.onTheOther : strings.onAnother
      const sides = groups.map((side, i) => (i === 0 ? strings.onOneSide : next)({ side }))
      const text = strings.splits({ sides: commas(sides) })
      const spared = onNoSide(event, story).map((id) => nameOf(plan, id))
      return spared.length > 0 ? strings.spares({ text, nodes: listOf(spared) }) : text
    }
    case 'cut': {
      if (line.type !== undefined) return happened(line, names, plan)
      const values = { from: node, to: other }
      return line.oneWay ? strings.cutOneWay(values) : strings.cut(values)
    }
    case 'heal':
      return healed(line, event, story)
    default: {
      const rest = restAt(lastingIn(story, trace.length), event.nodes[0], event.id)
      const text =
        rest && isHidden(line.do, rest) ? happenedAtRest(line, names, rest, plan) : happened(line, names, plan)
      return forPeople(text, plan)
    }
  }
}

/** With ends it mends the links between these, and never a partition. */
function healed(line: InterventionOf<'heal'>, event: TraceEventOf<'script'>, story: Story): string {
  if (line.partitionOnly) return strings.healedPartition()
  const [node, other] = event.nodes.map((id) => nameOf(story.plan, id))
  const ofLinks = (from: string) =>
    other === undefined ? strings.healedLinks({ node: from }) : strings.healedLink({ from, to: other })
  const mended = node === undefined ? strings.healed() : ofLinks(node)
  const isSplit = lastingIn(story, story.trace.length).some(
    (each) => each.kind === 'partition' && isOpenAt(each, event.id),
  )
  const text = node !== undefined && isSplit ? strings.staysSplit({ text: mended }) : mended
  return line.all ? strings.allUp({ text }) : text
}

/** Who is there when the network splits, and is parted from nobody. */
function onNoSide({ id, nodes }: TraceEventOf<'script'>, { plan, trace }: Story): readonly NodeId[] {
  const there = new Set(plan.nodes.map((node) => node.id))
  for (const event of trace) {
    if (event.id >= id) break
    if (event.kind !== 'script' || !event.applied) continue
    const act = plan.script[event.line]?.do
    if (act === 'add') for (const node of event.nodes) there.add(node)
    if (act === 'remove') for (const node of event.nodes) there.delete(node)
  }
  return [...there].filter((node) => !nodes.includes(node))
}

function gone(event: TraceEventOf<'gone'>, message: string, name: (id: string) => string): string {
  const { from, to } = event.birth
  return strings[event.why]({ message, from: name(from), to: name(to) })
}

/** "Unknown" is never told as "failed". */
function answer(event: TraceEventOf<'return'>, plan: Plan, trace: readonly TraceEvent[]): string {
  const client = nameOf(plan, event.node)
  const call = callOf(event, trace)
  const chosen = event.key === undefined ? {} : { key: event.key }
  const request = call ? quoted({ ...call.op, ...chosen }, plan) : event.op
  const does = plan.protocol.operations.find(({ op }) => op === call?.op.op)?.semantics
  // Nothing is late for whoever never waited.
  if (event.late && !(call && goesOnAtOnce(call, trace))) return strings.late({ client, request })
  switch (event.outcome) {
    case 'ok': {
      const value = answerText(event.value)
      if (does === 'txn') return strings.committed({ client, steps: stepsText(event.value) })
      if (does === 'read') return strings.reads({ client, key: call?.op.key ?? '', value })
      if (isRefused(event, does)) return strings.turnedDown({ client, request })
      if (does === undefined && event.value !== undefined) return strings.answers({ client, request, value })
      return strings.done({ client, request })
    }
    case 'failed':
      if (does === 'txn') return strings.rolledBack({ client })
      return does === 'read' ? strings.notRead({ client, request }) : strings.failed({ client, request })
    case 'unknown':
      return strings[call && isReadOnly(call.op, plan.protocol) ? 'unanswered' : 'unknown']({
        client,
        request,
      })
  }
}

function callOf(event: TraceEventOf<'return'>, trace: readonly TraceEvent[]): TraceEventOf<'call'> | undefined {
  for (let id = event.id; id >= 0; id--) {
    const one = trace[id]
    if (one?.kind === 'call' && one.op.id === event.op) return one
  }
  return undefined
}

function goesOnAtOnce({ id, at, op }: TraceEventOf<'call'>, trace: readonly TraceEvent[]): boolean {
  for (let next = id + 1; trace[next]?.at === at; next++) {
    const event = trace[next]
    if (event?.kind === 'return' && event.op === op.id) return true
  }
  return false
}

/** Worth a caption: significant, and about the service rather than about a client waiting. */
export function isTold(event: TraceEvent): boolean {
  switch (event.kind) {
    case 'note':
      return event.tier !== 'routine'
    case 'return':
    case 'script':
      return true
    case 'start':
      return event.again
    case 'call':
      // What the script has an operator ask is told by its line.
      return event.operator && event.cause < 0
    default:
      return false
  }
}
