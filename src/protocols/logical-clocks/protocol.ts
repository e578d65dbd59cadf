import {
  counterMetric,
  createRowVisual,
  DEFAULT_TOLERATED_FAULTS,
  defineProtocol,
  DELAY_ONLY_FAULTS,
  getMessagesSentInStep,
  getNotesEmittedInStep,
  happenedBefore,
  recordCausalEvent,
  type CausalEvent,
  type EngineEffect,
  type HandledNodeEvent,
  type Invariant,
  type InvariantViolation,
  type LatestEventByNode,
  type Metric,
  type NodeId,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
} from '#kit'
import { parseSpaceTimeDiagram } from './diagram.ts'
import {
  CHECKPOINT_NOTES,
  EVENT_NOTES,
  ONLY_WITH_CHECKPOINTING,
  ONLY_WITH_LAMPORT_CLOCK,
  ONLY_WITH_LOGICAL_CLOCK,
  ONLY_WITH_VECTOR_CLOCK,
  TIMED_NOTES,
  formatLamportTime,
  formatVector,
  getLatestCheckpoint,
  machine,
  showsTimestamps,
  spec,
  usesLamportClock,
  usesVectorClock,
  type NoteName,
  type ProcessEvent,
  type State,
} from './process.ts'

const getNotes = getNotesEmittedInStep<NoteName>

type Effects = readonly EngineEffect[]

// Clocks

/** V < W if no entry of V is greater than W's, and at least one is less. This is not the lexicographic order. */
const isVectorLess = (v: readonly number[], w: readonly number[]): boolean =>
  v.every((entry, i) => entry <= (w[i] ?? 0)) && v.some((entry, i) => entry < (w[i] ?? 0))

/** An event with the timestamps that its process gave it, and its true place in the happened-before order. */
interface ObservedEvent extends ProcessEvent {
  readonly causal: CausalEvent
}

interface Observations {
  readonly history: LatestEventByNode
  readonly events: readonly ObservedEvent[]
}

const NO_OBSERVATIONS: Observations = { history: {}, events: [] }

/** Records a step. Markers and rollbacks are not events, and a receive that does not increment only passes on causality. */
function observe(
  state: Observations,
  step: HandledNodeEvent,
  { context, byzantine }: NodeState<State>,
  receiveTicks: unknown,
  effects: Effects = [],
): { readonly state: Observations; readonly event?: ObservedEvent } {
  const record = context.disk.events.at(-1)
  if (!record || getNotes({ effects }, ...EVENT_NOTES).length === 0) return { state }
  const history = recordCausalEvent(state.history, step)
  const causal = history[step.node]
  const isCounted = receiveTicks || step.type !== 'msg' || getMessagesSentInStep({ effects }, 'msg').length > 0
  if (!causal || !isCounted || byzantine) return { state: { ...state, history } }
  const event = { ...record, causal }
  return { state: { history, events: [...state.events, event] }, event }
}

/** Builds an invariant that compares each new event `b` with every earlier event `a`. */
const comparePairs = (
  formatTimestamp: (event: ObservedEvent) => string,
  findProblem: (a: ObservedEvent, b: ObservedEvent, isOrdered: boolean) => string | false,
): Pick<Invariant<Observations, State>, 'start' | 'step'> => ({
  start: () => NO_OBSERVATIONS,
  step(before, step, _, after, config, effects) {
    const { state, event } = observe(before, step, after, config['receiveTicks'], effects)
    if (!event) return { state }
    for (const earlier of before.events.toReversed()) {
      const why = findProblem(earlier, event, happenedBefore(earlier.causal, event.causal))
      if (!why) continue

      const detail = happenedBefore(earlier.causal, event.causal)
        ? `but ${earlier.name} → ${event.name}`
        : 'but concurrent'
      const halves = [
        { node: earlier.causal.node, text: formatTimestamp(earlier) },
        { node: step.node, text: formatTimestamp(event), detail },
      ]
      return { state, violation: { why, nodes: [...new Set([earlier.causal.node, step.node])], halves } }
    }
    return { state }
  },
})

const at = ({ name, causal }: ObservedEvent): string => `${name} at ${causal.node}`

const clockCondition: Invariant<Observations, State> = {
  id: 'clock-condition',
  title: 'Clock condition: if a → b, then L(a) < L(b)',
  only: ONLY_WITH_LAMPORT_CLOCK,
  ...comparePairs(
    ({ name, lamport }) => `L(${name}) = ${lamport}`,
    (a, b, isOrdered) =>
      isOrdered &&
      a.lamport >= b.lamport &&
      `Event ${at(a)} happened before event ${at(b)}, but L(${a.name}) = ${a.lamport} is not less than L(${b.name}) = ${b.lamport}.`,
  ),
}

const formatVectorOf = ({ name, vector }: ObservedEvent): string => `V(${name}) = ${formatVector(vector)}`

const strongClockCondition: Invariant<Observations, State> = {
  id: 'strong-clock-condition',
  title: 'Strong clock condition: a → b if and only if V(a) < V(b)',
  only: ONLY_WITH_VECTOR_CLOCK,
  ...comparePairs(formatVectorOf, (a, b, isOrdered) => {
    if (isOrdered === isVectorLess(a.vector, b.vector) && !isVectorLess(b.vector, a.vector)) return false
    const [first, second] = [a, b].map(formatVectorOf)
    return isOrdered
      ? `Event ${at(a)} happened before event ${at(b)}, but ${first} is not less than ${second}.`
      : `Events ${at(a)} and ${at(b)} are concurrent, but ${first} and ${second} are ordered.`
  }),
}

/** Builds a metric that counts the pairs of concurrent events for which `isCounted` holds. */
const countConcurrentPairs = (
  isCounted: (a: ObservedEvent, b: ObservedEvent, process: State) => boolean,
): Pick<Metric<Observations & { readonly count: number }, State>, 'start' | 'step' | 'value' | 'unit'> => ({
  unit: 'pairs',
  start: () => ({ ...NO_OBSERVATIONS, count: 0 }),
  step(before, step, _, after, config, effects) {
    const { state, event } = observe(before, step, after, config['receiveTicks'], effects)
    if (state === before) return before
    const pairs = before.events.filter(
      (other) => event && !happenedBefore(other.causal, event.causal) && isCounted(other, event, after.context),
    )
    return { ...state, count: before.count + pairs.length }
  },
  value: ({ count }) => count,
})

const areOrderedByTimestamp = (a: ProcessEvent, b: ProcessEvent, process: State): boolean =>
  usesVectorClock(process)
    ? isVectorLess(a.vector, b.vector) || isVectorLess(b.vector, a.vector)
    : process.tieBreak || a.lamport !== b.lamport

const timestampSize: Metric<number, State> = {
  id: 'timestampSize',
  title: 'Timestamp size per message',
  unit: 'numbers',
  only: ONLY_WITH_LOGICAL_CLOCK,
  start: () => 0,
  step: (size, _step, _before, { context }, _config, effects = []) =>
    getMessagesSentInStep({ effects }, 'msg').length === 0
      ? size
      : Number(usesLamportClock(context)) + (usesVectorClock(context) ? context.members.length : 0),
  value: (size) => size || null,
}

// Recovery

/** An event or a checkpoint that no rollback has undone. */
interface HistoryEntry {
  readonly step: number
  readonly checkpoint?: string | number | undefined
  readonly received?: { readonly message: string; readonly from: NodeId; readonly sentInStep: number | undefined }
}

interface Recovery {
  readonly histories: Readonly<Record<NodeId, readonly HistoryEntry[]>>
  readonly undoneSteps: readonly number[]
  readonly down: readonly NodeId[]
}

const NO_RECOVERY: Recovery = { histories: {}, undoneSteps: [], down: [] }

function trackRecovery(state: Recovery, event: HandledNodeEvent, isDown: boolean, effects: Effects = []): Recovery {
  const { node, step, from, sentInStep } = event
  let history = state.histories[node] ?? []
  let { undoneSteps } = state
  for (const { note, checkpoint, rollbackTo, message } of getNotes(
    { effects },
    ...EVENT_NOTES,
    ...CHECKPOINT_NOTES,
    'restores',
    'rollsBack',
  )) {
    if (rollbackTo === undefined) {
      const isReceive = from !== undefined && (note === 'receives' || note === 'receivesTimed')
      const received = isReceive && { received: { message: `${message}`, from, sentInStep } }
      history = history.concat({ step, checkpoint, ...received })
      continue
    }
    const kept = history.findLastIndex((entry) => entry.checkpoint === rollbackTo) + 1
    undoneSteps = undoneSteps.concat(history.slice(kept).flatMap((entry) => (entry.checkpoint ? [] : entry.step)))
    history = history.slice(0, kept)
  }
  const down = [...state.down.filter((id) => id !== node), ...(isDown ? [node] : [])]
  return { histories: { ...state.histories, [node]: history }, undoneSteps, down }
}

function findOrphan({ histories, undoneSteps }: Recovery): InvariantViolation | undefined {
  for (const [node, history] of Object.entries(histories)) {
    const orphan = history.find(({ received }) => undoneSteps.includes(received?.sentInStep ?? -1))?.received
    if (!orphan) continue
    const why = `The recovery is not complete: ${node} has received ${orphan.message}, but ${orphan.from} has undone its send.`
    const halves = [
      { node, text: `received ${orphan.message}`, detail: 'an orphan message' },
      { node: orphan.from, text: `undid sending ${orphan.message}` },
    ]
    return { why, nodes: [node, orphan.from], halves }
  }
  return undefined
}

const noOrphans: Invariant<Recovery, State> = {
  id: 'no-orphans',
  title: 'Consistent recovery: eventually no process has received a message whose send was undone',
  only: ONLY_WITH_CHECKPOINTING,
  start: () => NO_RECOVERY,
  step: (state, event, _before, { id, up, byzantine }, _config, effects) => ({
    state: byzantine
      ? { ...state, histories: { ...state.histories, [id]: [] }, down: state.down.filter((other) => other !== id) }
      : trackRecovery(state, event, up === 'down', effects),
  }),
  findWaiting: (state) => (state.down.length === 0 ? findOrphan(state) : undefined),
  whyUndecided: ({ down: [node] }) => node && `${node} has not restarted yet.`,
}

interface Restart {
  /** The number of rollback announcements that have not been delivered. */
  readonly announcements: number
  /** The latest restart, unless it overlapped with another recovery. */
  readonly last?: { readonly node: NodeId; readonly restored: string | number | undefined } | undefined
}

const noDominoEffect: Invariant<Restart, State> = {
  id: 'no-domino-effect',
  title: 'No domino effect: after a single crash, the crashed process rolls back only to its latest checkpoint',
  only: ONLY_WITH_CHECKPOINTING,
  whyNotGuaranteed: ({ checkpointing }) => checkpointing !== 'coordinated' && 'with uncoordinated checkpointing',
  start: () => ({ announcements: 0 }),
  step(before, { node, type }, { context }, _after, _config, effects = []) {
    const [restart] = getNotes({ effects }, 'restores')
    const [rollback] = getNotes({ effects }, 'rollsBack')
    const announcements =
      before.announcements + getMessagesSentInStep({ effects }, 'rollback').length - Number(type === 'rollback')
    const isAlone = before.announcements === 0
    const last = restart ? (isAlone ? { node, restored: restart['rollbackTo'] } : undefined) : before.last
    const state = { announcements, last }
    const toNumber = (checkpoint: string | number | undefined) => Number(String(checkpoint).slice(1))
    if (!rollback || last?.node !== context.self || toNumber(rollback['rollbackTo']) >= toNumber(last.restored))
      return { state }
    const why = `${node} restarted from checkpoint ${last.restored}, but the rollback of ${rollback['from']} forced it back to ${rollback['restored']}.`
    const halves = [{ node, text: `rolled back past ${last.restored}`, detail: `to ${rollback['restored']}` }]
    return { state, violation: { why, nodes: [node, String(rollback['from'])], halves } }
  },
}

const undoneEvents: Metric<Recovery, State> = {
  id: 'undoneEvents',
  title: 'Events undone by rollbacks',
  unit: 'events',
  only: ONLY_WITH_CHECKPOINTING,
  start: () => NO_RECOVERY,
  step: (state, event, _before, _after, _config, effects) => trackRecovery(state, event, false, effects),
  value: ({ undoneSteps }) => undoneSteps.length,
}

/** Counts the messages that were received before the receiver's latest checkpoint, but sent after the sender's. */
function countCheckpointOrphans({ histories }: Recovery): number {
  const findLatest = (node: NodeId) => histories[node]?.findLast(({ checkpoint }) => checkpoint)?.step ?? 0
  return Object.entries(histories).flatMap(([node, history]) =>
    history.filter(
      ({ step, received }) =>
        received && step < findLatest(node) && (received.sentInStep ?? 0) >= findLatest(received.from),
    ),
  ).length
}

const orphanMessages: Metric<Recovery, State> = {
  ...undoneEvents,
  id: 'orphanMessages',
  title: 'Orphan messages in the latest checkpoints',
  unit: 'messages',
  value: countCheckpointOrphans,
}

const markers = counterMetric<State>({
  id: 'markers',
  title: 'Markers sent',
  unit: 'messages',
  only: ONLY_WITH_CHECKPOINTING,
  step: (count, _event, _before, _after, _config, effects = []) =>
    count + getMessagesSentInStep({ effects }, 'marker').length,
})

const invariants = [clockCondition, strongClockCondition, noOrphans, noDominoEffect]

const metrics = [
  {
    id: 'concurrentPairs',
    title: 'Pairs of concurrent events',
    only: ONLY_WITH_LOGICAL_CLOCK,
    ...countConcurrentPairs(() => true),
  },
  {
    id: 'orderedConcurrentPairs',
    title: 'Concurrent pairs that the timestamps order',
    only: { clock: ['lamport', 'vector'] },
    ...countConcurrentPairs(areOrderedByTimestamp),
  },
  timestampSize,
  undoneEvents,
  orphanMessages,
  markers,
]

// Views

function view({ context }: NodeState<State>): NodeRoleDisplay {
  const showsLamport = showsTimestamps(context) && usesLamportClock(context)
  return {
    kind: 'other',
    label: '',
    ...(showsLamport && { detail: `L = ${formatLamportTime(context, context.disk.lamport)}` }),
  }
}

/** Shows the vector clock, or else the latest checkpoint. */
function visuals({ context }: NodeState<State>): readonly ProtocolVisual[] {
  if (showsTimestamps(context) && usesVectorClock(context))
    return [createRowVisual('vector', 'Vector clock', [{ at: 'V', text: formatVector(context.disk.vector) }])]
  const { number } = getLatestCheckpoint(context.disk)
  return [createRowVisual('checkpoint', 'Latest checkpoint', number > 0 ? [{ at: 'latest', text: `C${number}` }] : [])]
}

/**
 * Processes that only execute events and exchange messages. They timestamp the events with Lamport clocks (Lamport,
 * 1978) and vector clocks (Fidge, 1988; Mattern, 1989), and can take checkpoints and roll back.
 */
export const protocol = defineProtocol(spec, machine, {
  id: 'logical-clocks',
  version: 1,
  title: 'Logical clocks and checkpoints',
  noteTraits: { restart: ['restores'] },
  operations: [
    {
      op: 'send',
      label: 'Send a message',
      by: 'operator',
      takes: ['key'],
      template: 'send a message to {key}',
      serverArgument: { in: 'key', label: 'Receiver', except: 'asked' },
    },
    { op: 'local', label: 'Execute a local event', by: 'operator', takes: [] },
    { op: 'checkpoint', label: 'Take a checkpoint', by: 'operator', takes: [], only: ONLY_WITH_CHECKPOINTING },
  ],
  laneLabels: {
    ...Object.fromEntries(EVENT_NOTES.map((note) => [note, '{event}\n'])),
    ...Object.fromEntries(TIMED_NOTES.map((note) => [note, '{event}\n{time}'])),
    ...Object.fromEntries(CHECKPOINT_NOTES.map((note) => [note, '{checkpoint}'])),
    restores: 'back to {rollbackTo}',
    rollsBack: '{message} is an orphan\nback to {rollbackTo}',
    discards: 'discard {message}',
  },
  validateSetup: ({ diagram }, servers) => parseSpaceTimeDiagram(diagram, servers).problem,
  assumes: ({ checkpointing }) =>
    checkpointing === 'off'
      ? { tolerates: DEFAULT_TOLERATED_FAULTS }
      : { tolerates: [...DELAY_ONLY_FAULTS, 'crash', 'restart'], reliable: true },
  typicalCluster: ({ checkpointing }) => ({
    sizes: [3, 2, 4, 5],
    clients: 0,
    createWorkload: ({ servers }, untilMs, rng) =>
      Array.from({ length: 20 }, (_, i) => {
        const { pick, integer } = rng.scope(i)
        const node = pick('node', servers)
        const others = servers.filter((id) => id !== node)
        const op = pick('op', ['send', 'send', 'local', checkpointing === 'off' ? 'send' : 'checkpoint'])
        const receiver = op === 'send' && others.length > 0 && { key: pick('to', others) }
        return { atMs: integer('at', 0, Math.max(0, Math.ceil(untilMs) - 1)), node, op, ...receiver }
      }),
  }),
  invariants,
  metrics,
  view,
  visuals,
  replicates: false,
})
