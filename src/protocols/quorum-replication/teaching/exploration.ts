import type { ExplorationSpec, NodeId, RunStepReducer, Value } from '#kit'
import { toRequest, type CompletedOp, type State, type Task } from '../coordinator.ts'
import { getNewlyCompleted, staleReadCountMetric as staleReads } from '../invariants.ts'
import { DEFAULT_KEY, getTimestampSource } from '../spec.ts'

interface History {
  /** The results of each client's last few reads and compare-and-sets, such as `reads a`. */
  readonly results: Readonly<Record<NodeId, readonly string[]>>
  readonly freshness: ReturnType<typeof staleReads.start>
}

/** Keeps the outcome short if the executions continue a long run. */
const MAX_RESULTS = 3
const NO_RESPONSE = 'gets no response'

const observes = ({ op }: Pick<Task, 'op'>): boolean => op === 'read' || op === 'cas'

/** A list is sorted, because its order can depend on the ids of the requests. */
const formatResult = (value: Value): string =>
  Array.isArray(value) ? `{${value.map(String).toSorted().join(', ')}}` : String(value ?? 'nothing')

/** A read is stale if it misses a write that was acknowledged before the read began. */
function describeResult({ op, key, outcome, value }: CompletedOp, isStale: boolean): string {
  if (outcome !== 'ok') return outcome === 'failed' ? 'gets an error' : NO_RESPONSE
  if (op === 'cas') return `${value ? 'wins' : 'loses'} a compare-and-set`
  return `reads ${formatResult(value)}${key === DEFAULT_KEY ? '' : ` from ${key}`}${isStale ? ' (stale)' : ''}`
}

const history: RunStepReducer<History, State> = {
  id: 'read-results',
  filter: (_event, { role }) => role === 'client',
  start: (...start) => ({ results: {}, freshness: staleReads.start(...start) }),
  step(previous, event, before, after, config) {
    const freshness = staleReads.step(previous.freshness, event, before, after, config)
    if (freshness === previous.freshness) return previous
    let own = previous.results[after.id] ?? []
    if (event.op && observes(toRequest(event.op, null))) own = [...own, NO_RESPONSE].slice(-MAX_RESULTS)
    const completed = getNewlyCompleted(before, after).find(observes)
    if (completed) own = [...own.slice(0, -1), describeResult(completed, freshness.stale > previous.freshness.stale)]
    return { results: own.length > 0 ? { ...previous.results, [after.id]: own } : previous.results, freshness }
  },
}

/** Returns a text such as `reads a, then b`. */
const joinResults = (own: readonly string[] = []): string =>
  own.map((text, i) => (own[i - 1]?.startsWith('reads ') ? text.replace(/^reads /, '') : text)).join(', then ')

function describeResults({ results }: History): string {
  const clients = Object.keys(results).toSorted()
  return clients.map((client) => `${client} ${joinResults(results[client])}`).join('; ') || 'No client reads a value'
}

/** In phase 2, only the number of the replies of phase 1 still matters. */
const simplifyTask = (task: Task): Task =>
  task.storing ? { ...task, replies: task.replies.map(() => ({ from: '', stored: null })) } : task

/** The outcome is what the reads return. The retry timer never fires: a retry is like a late or duplicated message. */
export const exploration: ExplorationSpec<State, History> = {
  whyUnsupported: (config) => getTimestampSource(config) !== undefined && 'timestamps depend on time',
  timers: ['deadline', 'handoff', 'scrub'],
  bounds: {},
  stoppedClockEffect: 'So a coordinator’s oldest operation is the first that can time out.',
  simplify: (node) => ({
    ...node,
    completed: [],
    tasks: Object.fromEntries(Object.values(node.tasks).map((task) => [task.id, simplifyTask(task)])),
  }),
  history,
  findDecision(input) {
    const isWaiting = Object.values(input.history.results).some((own) => own.at(-1) === NO_RESPONSE)
    return input.hasRequestsLeft || isWaiting ? undefined : describeResults(input.history)
  },
  describeEnd: (input) => describeResults(input.history),
}
