/** Chooses the events of a violation's list. */
import type { Verdict } from '#engine/checkers/verdict.ts'
import type { InterventionKind } from '#engine/simulator/faults/interventions.ts'
import type { RunPlan } from '#engine/simulator/plan.ts'
import { isCaptionWorthy, isUnscriptedCrash, type TraceEvent, type TraceEventOf } from '#engine/simulator/trace.ts'
import { findCauses, type Causes } from './causes.ts'
import { findViolatingTurns, findReport } from './evidence.ts'
import { findSender, listSentMessages, recordHistory, type CausalHistory } from './history.ts'
import { isOwnAlgorithm, listToldEvents } from './sentences.ts'
import type { Turn } from './turns.ts'

export interface Selection extends Causes {
  /** The faults, repairs and lost messages. */
  readonly faults: readonly TraceEvent[]
}

/** Returns the causes of a violation, and of the turns in `wanted`. */
export function selectTurns(verdict: Verdict, history: CausalHistory, wanted: readonly Turn[] = []): Selection {
  const report = findReport(verdict, history)
  const end = history.nodeEvents[report?.index ?? -1]?.event.step ?? Infinity
  const trace = history.trace.filter(({ step }) => step <= end)
  const faults = trace.filter((event) => isFault(event, history))

  const evidence = report ? [] : findViolatingTurns(verdict, faults, history)
  const senders = faults.flatMap((event) => (event.kind === 'undelivered' && findSender(event, history)) || [])
  const { turns, stoppedAt } = findCauses([...wanted, ...evidence, ...senders], report, history)

  const causes = new Set(turns.filter((turn) => !isPlainStart(turn, history)))
  const losses = trace.filter((event) => isLossOf(causes, event, history))
  const isListed = (turn: Turn) => causes.has(turn) || wanted.includes(turn) || isRestart(turn, end)
  return { turns: history.turns.filter(isListed), faults: [...faults, ...losses], stoppedAt }
}

/** Returns the main note or the response of each listed turn that has one. Playback tells a few of them. */
export function listKeyEvents(verdict: Verdict, plan: RunPlan): readonly TraceEvent[] {
  const history = recordHistory(plan, verdict.at ?? plan.endsAt)
  const { turns } = selectTurns(verdict, history)
  return turns.flatMap(({ trigger }) => history.eventsByCause.get(trigger.id)?.findLast(isCaptionWorthy) ?? [])
}

const isRestart = ({ trigger }: Turn, end: number): boolean =>
  trigger.kind === 'start' && trigger.isRestart && trigger.step <= end

/** A turn, or the loss of a message, tells of these. */
const IMPLIED_ACTIONS: ReadonlySet<InterventionKind> = new Set([
  'op',
  'manual',
  'release',
  'timeout',
  'restart',
  'drop',
  'duplicate',
])

/** A fault often matters because of what it prevents, which no turn shows. So all are listed: the search has shrunk them. */
function isFault(event: TraceEvent, { plan }: CausalHistory): boolean {
  if (event.kind === 'undelivered') return event.why === 'dropped'

  const entry = event.kind === 'script' && event.applied ? plan.script[event.line] : undefined
  return entry ? !IMPLIED_ACTIONS.has(entry.do) : isUnscriptedCrash(event)
}

/** No fault tells which messages a lossy link loses. */
const isLossOf = (turns: ReadonlySet<Turn | undefined>, event: TraceEvent, history: CausalHistory): boolean =>
  isRandomLoss(event) && turns.has(findSender(event, history))

export const isRandomLoss = (event: TraceEvent): event is TraceEventOf<'undelivered'> =>
  event.kind === 'undelivered' && event.why === 'lost'

/** A first start that sends and decides nothing only gives a node its initial state. */
function isPlainStart(turn: Turn, history: CausalHistory): boolean {
  const { trigger, before, after } = turn
  if (trigger.kind !== 'start' || trigger.isRestart) return false
  if (listSentMessages(turn, history).length > 0 || listToldEvents(turn, history).length > 0) return false

  return !isOwnAlgorithm(history.plan) || before.leaf.path === after.leaf.path || after.role === 'client'
}
