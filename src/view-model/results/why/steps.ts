import type { Micros } from '#core/engine/protocol.ts'
import { getIdLabel } from '#core/engine/protocol/labels.ts'
import type { ResultKind, ResultRules } from '#core/engine/protocol/results.ts'
import type { TraceEvent } from '#core/engine/trace.ts'
import { uniqueBy } from '#lib/lists.ts'
import { simulateToTime } from '#runtime/player/session.ts'
import type { Run } from '#runtime/run.ts'
import { getMarkedNodes, type Mark } from '#view-model/scene/highlight.ts'
import { hasSteps, type Result } from '../result.ts'
import type { Group } from './groups.ts'
import { getEntry, getFate, isLost, readHistory, type History } from './history.ts'
import { selectEvents } from './selection.ts'
import { describeGroup } from './sentences.ts'

const MIN_STEPS = 3
const MAX_STEPS = 7

/** One of the events that led to a result. */
export interface Step {
  readonly at: Micros
  /** The engine step after which the figure shows it. */
  readonly step: number
  readonly text: string
  /** In a counterexample, a sentence on what the original does instead. */
  readonly contrast?: string | undefined
  /** Its node or message. The step at which the result shows has the result's marks. */
  readonly marks: readonly Mark[]
}

/** Returns the few events that led to harm, a delay or a failover, in order. A harmless result has none. */
export function listSteps(result: Result, run: Run, rules: ResultRules | undefined): readonly Step[] {
  if (!hasSteps(result.kind)) return []

  const moment = simulateToTime(run.timeline, result.since)
  const history = readHistory(run, moment, rules?.premises)
  const toSteps = (groups: readonly Group[]) => groups.map((group, index) => toStep(group, groups[index + 1], history))
  const toLastStep = (text: string): Step => ({ ...moment, text, marks: result.marks })

  const all = selectEvents(result, history, MAX_STEPS)
  const last = all.at(-1)
  if (last && all.length >= MIN_STEPS && isResultItself(last, result, history))
    return [...toSteps(all).slice(0, -1), toLastStep(describeGroup(last, history))]

  const causes = all.length < MAX_STEPS ? all : selectEvents(result, history, MAX_STEPS - 1)
  return [...toSteps(causes), toLastStep(result.sentence)]
}

/** These results are a single event. */
const EVENT_KINDS: ReadonlySet<ResultKind> = new Set(['failover', 'declared-dead', 'rejected'])

/** Returns true if a step needs no conclusion after it. */
function isResultItself(group: Group, { kind, since, marks }: Result, history: History): boolean {
  const [event] = group
  if (event.at !== since || event.kind === 'script' || isLost(event)) return false

  const isRepeatedFailover = marks.filter((mark) => mark.is === 'label' && mark.look === 'leader').length > 1
  if (isRepeatedFailover) return false

  return EVENT_KINDS.has(kind) || (kind === 'lost-write' && describeGroup(group, history).endsWith(' lost.'))
}

/** A step shows as many of its events as precede the next step. */
function toStep(group: Group, next: Group | undefined, history: History): Step {
  const shown = group.filter(({ id }) => !next || id < next[0].id)
  const { at, step } = shown.at(-1) ?? group[0]
  const marks = shown.flatMap((event) => getMarks(event, history))

  return {
    at,
    step,
    text: describeGroup(group, history),
    marks: uniqueBy(marks, (mark) => getMarkedNodes(mark).join()),
  }
}

function getMarks(event: TraceEvent, history: History): readonly Mark[] {
  if (isLost(event)) {
    const { from, to, type } = event.messageId
    const text = getIdLabel(history.plan.protocol, 'messages', type)
    return [{ is: 'message', from, to, text, fate: getFate(event), send: event.send, since: event.at }]
  }

  const notice = { is: 'label', look: 'notice', text: '', event: event.id, since: event.at } as const
  if (event.kind !== 'script') return [{ ...notice, node: event.node }]

  // A partition is marked by its smallest side.
  const { sides = [] } = history.faults.find(({ startedBy }) => startedBy === event.id) ?? {}
  const [smallest = []] = sides.toSorted((a, b) => a.length - b.length)
  const nodes = getEntry(event, history)?.do === 'partition' ? smallest : event.nodes
  return nodes.map((node) => ({ ...notice, node }))
}
