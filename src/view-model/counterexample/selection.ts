/** Chooses the events of a counterexample that its list tells. */
import type { Verdict } from '#core/checkers/verdict.ts'
import { isFaultOrRepair } from '#core/engine/faults/interventions.ts'
import type { Micros } from '#core/engine/protocol.ts'
import { isSignificantEvent, type TraceEvent } from '#core/engine/trace.ts'
import { isSameJsonValue } from '#lib/json-equality.ts'
import type { Decisive } from './decisive-turn.ts'
import { describeFacts, hasCaptions, ignoresMessage, listToldEvents } from './sentences.ts'
import { listSends, type Replay, type Turn } from './turns.ts'

/** The causes of a violation fill a list up to this length. */
const MAX_TURNS = 14
/** A list has room for at least this many causes, besides the turns that it must tell. */
const MIN_CAUSES = 3
/** A run that has not been shrunk can have any number of faults. The list has the latest. */
const MAX_FAULTS = 12

const WEIGHTS = { leadership: 100, request: 30, captioned: 10, silent: 1 }

interface Wanted {
  readonly verdict: Verdict
  readonly decisive: Decisive | undefined
  /** The times of the steps that an exhaustive search has chosen. */
  readonly chosenTimes: ReadonlySet<Micros>
}

export function selectTurns(replay: Replay, { verdict, decisive, chosenTimes }: Wanted): readonly Turn[] {
  const marked = decisive ? listMarkedTurns(decisive, replay) : []
  const evidence = findEvidence(verdict, replay)
  const chosen = replay.turns.filter((turn) => chosenTimes.has(turn.at) && !isPlainRequest(turn, replay))
  const restarts = replay.turns.filter(({ boot, previous }) => boot && previous).slice(-MAX_FAULTS)
  const copies = marked.flatMap((turn) => listEarlierCopies(turn, replay))
  const required = new Set([...marked, ...copies, ...evidence, ...chosen, ...restarts])

  const roots = [...marked, ...evidence, ...findLastTurns(verdict, replay)]
  const causes = listCauses(roots, replay).filter((turn) => !required.has(turn))
  return [...required, ...causes.slice(0, Math.max(MIN_CAUSES, MAX_TURNS - required.size))]
}

/** The last chance to write something to disk can be any heartbeat, which explains nothing. */
const listMarkedTurns = ({ cause, effect }: Decisive, replay: Replay): readonly Turn[] =>
  isEventful(cause.turn, replay) ? [cause.turn, effect.turn] : [effect.turn]

/** A duplicate does harm only because its message has arrived before. */
function listEarlierCopies({ trigger }: Turn, { turns }: Replay): readonly Turn[] {
  if (trigger.kind !== 'deliver') return []

  const isCopy = (other: Turn['trigger']) =>
    other.kind === 'deliver' && isSameJsonValue({ ...other.messageId, copy: 0 }, { ...trigger.messageId, copy: 0 })
  return turns.filter((turn) => turn.trigger.id < trigger.id && isCopy(turn.trigger))
}

/** Returns the turn that violates the guarantee, and those that end the requests that show it. */
function findEvidence({ evidence }: Verdict, { trace, turns, operations }: Replay): readonly Turn[] {
  const requests = operations.filter(({ op }) => evidence.operations?.includes(op.id)).slice(-MIN_CAUSES)
  const ids = [evidence.trace, ...requests.map(({ returnId, callId }) => returnId ?? callId)]
  return ids.flatMap((id) => turns.findLast(({ step }) => step === trace[id ?? -1]?.step) ?? [])
}

function findLastTurns({ at, evidence, halves = [] }: Verdict, { plan, trace, turns }: Replay): readonly Turn[] {
  const named = [...halves.map(({ node }) => node), ...(evidence.nodes ?? [])]
  // A single node can be wrong because of what it has missed.
  const nodes = new Set(named).size > 1 ? named : plan.nodes.map(({ id }) => id)

  // Other nodes can take a turn in the instant of the violation, but after it.
  const violating = trace[evidence.trace ?? -1]
  const earlier = violating && violating.at === at ? turns.filter(({ step }) => step <= violating.step) : turns
  return nodes.flatMap((node) => earlier.findLast(({ trigger }) => trigger.node === node) ?? [])
}

/** The turn of the server that receives a request tells of it. */
const isPlainRequest = (turn: Turn, replay: Replay): boolean =>
  turn.trigger.kind === 'call' && !turn.trigger.operator && listToldEvents(turn, replay).length === 0

/** Returns the eventful turns that happen before `roots`. Those with the fewest such turns in between come first. */
function listCauses(roots: readonly Turn[], replay: Replay): readonly Turn[] {
  const turnsByTrigger = new Map(replay.turns.map((turn) => [turn.trigger.id, turn]))
  const findSender = ({ trigger }: Turn) =>
    trigger.kind === 'deliver' ? turnsByTrigger.get(replay.trace[trigger.send]?.cause ?? -1) : undefined

  const distances = new Map(roots.map((turn) => [turn, 0]))
  const causes: { readonly turn: Turn; readonly rank: number }[] = []
  for (const turn of replay.turns.toReversed()) {
    const distance = distances.get(turn)
    if (distance === undefined) continue

    const isTold = isEventful(turn, replay)
    if (isTold) causes.push({ turn, rank: distance / getWeight(turn, replay) })

    // A heartbeat that changes nothing does not make its sender's past a cause.
    const earlier = isTold || roots.includes(turn) ? [turn.previous, findSender(turn)] : [turn.previous]
    for (const cause of earlier.filter((other) => other !== undefined))
      distances.set(cause, Math.min(distances.get(cause) ?? Infinity, distance + Number(isTold)))
  }
  return causes.toSorted((a, b) => a.rank - b.rank).map(({ turn }) => turn)
}

/** A change of leader or a request explains events that happen much later. A turn without a caption explains little. */
function getWeight(turn: Turn, replay: Replay): number {
  const { trigger, before, after } = turn
  const { protocol, nodes } = replay.plan
  const isOrWasLeader = [before, after].some((state) => protocol.view(state).kind === 'leader')
  if (before.leaf !== after.leaf && isOrWasLeader) return WEIGHTS.leadership
  if (!isCaptioned(turn, replay)) return WEIGHTS.silent

  const isRequest =
    trigger.kind === 'deliver' && nodes.some(({ id, client }) => client && id === trigger.messageId.from)
  return isRequest && before.context !== after.context ? WEIGHTS.request : WEIGHTS.captioned
}

const isCaptioned = (turn: Turn, replay: Replay): boolean =>
  listToldEvents(turn, replay).some(isSignificantEvent) || describeFacts(turn, turn, replay.plan) !== undefined

function isEventful(turn: Turn, replay: Replay): boolean {
  const { trigger, before, after } = turn
  const { plan } = replay
  const told = listToldEvents(turn, replay)
  if (after.role === 'client' && trigger.kind === 'timer') return told.some(({ kind }) => kind === 'return')
  if (isCaptioned(turn, replay)) return true
  if (after.role === 'client' || ignoresMessage(turn, turn)) return false
  if (trigger.kind === 'start') return before.leaf !== after.leaf && !hasCaptions(replay)
  if (before.leaf !== after.leaf || trigger.kind === 'call') return true

  const isRoutine = trigger.kind === 'deliver' && plan.protocol.label(trigger.message).routine
  if (isRoutine) return false

  const responds = trigger.kind === 'deliver' && listSends(turn).length > 0
  return responds || (!plan.protocol.describeStep && before.context !== after.context)
}

/** A turn, or the loss of a message, tells of these. */
const IMPLIED_ACTIONS: ReadonlySet<string> = new Set(['release', 'timeout', 'restart', 'drop', 'duplicate'])

export function selectFaults({ plan, trace }: Replay): readonly TraceEvent[] {
  const faults = trace.filter((event) => {
    if (event.kind === 'undelivered') return event.why === 'dropped'

    const entry = event.kind === 'script' && event.applied ? plan.script[event.line] : undefined
    return entry !== undefined && isFaultOrRepair(entry) && !IMPLIED_ACTIONS.has(entry.do)
  })
  return faults.slice(-MAX_FAULTS)
}
