import type { Invariant, Metric, NodeId, NodeState, InvariantViolation } from '../../../core/engine/protocol.ts'
import { serverOnlyInvariant } from '../../../core/protocol-kit/define-protocol.ts'
import { pausedTimeMetric } from '../../../core/protocol-kit/failure-detection-metrics.ts'
import { counterMetric } from '../../../core/protocol-kit/counter-metric.ts'
import type { FencedFile, LockServiceMessage, LockServerState } from './definitions.ts'
import { getLockKeyHeldByClient } from './view.ts'

/** Maps each fencing token that a client received to the id of the operation that it was granted for. */
type OpIdByToken = Readonly<Record<number, string>>

const uniqueTokens: Invariant<OpIdByToken> = {
  id: 'tokens-are-unique',
  title: 'Unique tokens: no token is issued twice',
  start: () => ({}),
  step(state, { message: received, from }, _before, { id: node }) {
    const message = received as LockServiceMessage | undefined
    if (message?.type !== 'granted') return { state }
    const { token, id } = message
    const first = state[token]
    if (first === undefined) return { state: { ...state, [token]: id } }
    if (first === id) return { state }
    const why = `${node} received token ${token} for ${id}, but that token had already been issued for ${first}.`
    const nodes = from === undefined ? [node] : [node, from]
    return { state, violation: { why, nodes, entries: [String(token)] } }
  },
}

interface FileChange {
  readonly key: string
  readonly before: FencedFile
  readonly file: FencedFile
  readonly node: NodeId
}

/** Builds an invariant that checks every change to a file. Skips crashes, which only roll back unsynced data. */
const createFileInvariant = (
  id: string,
  title: string,
  check: (change: FileChange) => InvariantViolation | undefined,
): Invariant<null, LockServerState> => ({
  id,
  title,
  start: () => null,
  step(state, { type }, before, after) {
    const [oldFiles, newFiles] = [before.context.disk.files, after.context.disk.files]
    if (oldFiles === newFiles || type === 'crash') return { state }
    for (const [key, file] of Object.entries(newFiles)) {
      const old = oldFiles[key]
      const violation = old && old !== file && check({ key, before: old, file, node: after.id })
      if (violation) return { state, violation }
    }
    return { state }
  },
})

const writesInTokenOrder = createFileInvariant(
  'writes-in-token-order',
  'Fencing: writes take effect in token order',
  ({ key, before, file, node }) => {
    if (file.lastWriteToken >= before.lastWriteToken) return undefined
    const why = `${node} accepted a write to ${key} with token ${file.lastWriteToken} after a write with token ${before.lastWriteToken}.`
    return { why, nodes: [node], entries: [String(file.lastWriteToken)] }
  },
)

const noLostUpdate = createFileInvariant(
  'no-lost-update',
  'No lost updates: a client never overwrites data that it has not read',
  ({ key, before, file, node }) => {
    const remaining = new Set(file.entries.map(({ op }) => op))
    const lost = before.entries.filter(({ op }) => !remaining.has(op)).map(({ op }) => op)
    if (lost.length === 0) return undefined
    const why = `The write with token ${file.lastWriteToken} erased ${lost.join(', ')} from ${key} on ${node}.`
    return { why, nodes: [node], entries: lost }
  },
)

export const lockServiceInvariants = [
  uniqueTokens,
  serverOnlyInvariant(writesInTokenOrder),
  serverOnlyInvariant(noLostUpdate),
]

const isClient = ({ role }: NodeState): boolean => role === 'client'

/** Builds a metric that counts the messages of one type received by clients. */
const countClientMessages = (
  id: string,
  title: string,
  type: LockServiceMessage['type'],
  unit: string,
): Metric<number> =>
  counterMetric({
    id,
    title,
    unit,
    step: (state, event, before) => (event.message?.type === type && isClient(before) ? state + 1 : state),
  })

interface Holders {
  /** The key of the lock that each client believes it holds. */
  readonly keyByClient: Readonly<Record<NodeId, string>>
  readonly max: number
}

const holdersAtOnce: Metric<Holders> = {
  id: 'holdersAtOnce',
  title: 'Maximum concurrent holders of a lock',
  unit: 'clients',
  start: () => ({ keyByClient: {}, max: 0 }),
  step(state, _event, before, after) {
    const key = getLockKeyHeldByClient(after)
    if (getLockKeyHeldByClient(before) === key) return state
    const { [after.id]: _, ...others } = state.keyByClient
    if (key === false) return { ...state, keyByClient: others }
    const rivals = Object.values(others).filter((other) => other === key)
    return { keyByClient: { ...others, [after.id]: key }, max: Math.max(state.max, rivals.length + 1) }
  },
  value: ({ max }) => max,
}

export const lockServiceMetrics = [
  countClientMessages('refusedWrites', 'Rejected writes', 'refused', 'requests'),
  countClientMessages('wakeUps', 'Client wake-ups', 'free', 'messages'),
  holdersAtOnce,
  pausedTimeMetric('Client pause time', isClient),
]
