import type { Invariant, Metric, NodeId, NodeState, Violation } from '../../../core/engine/protocol.ts'
import { serverOnlyInvariant } from '../../../core/protocol-kit/define-protocol.ts'
import { pausedTimeMetric } from '../../../core/protocol-kit/metrics.ts'
import type { File, LockMessage, Server } from './definitions.ts'
import { lockBelievedOwn } from './view.ts'

// ---------------------------------------------------------------- invariants

/** For which operation each token was given, as the clients have heard. */
type Given = Readonly<Record<number, string>>

const uniqueTokens: Invariant<Given> = {
  id: 'tokens-are-unique',
  title: 'No token is given twice',
  start: () => ({}),
  step(h, { message: heard, from }, _before, { id: node }) {
    const message = heard as LockMessage | undefined
    if (message?.type !== 'granted') return { state: h }
    const { token, id } = message
    const first = h[token]
    if (first === undefined) return { state: { ...h, [token]: id } }
    if (first === id) return { state: h }
    const why = `${node} was given token ${token} for ${id}, which had been given for ${first}.`
    return {
      state: h,
      violation: { why, nodes: [node, ...(from === undefined ? [] : [from])], entries: [String(token)] },
    }
  },
}

interface Change {
  readonly key: string
  readonly before: File
  readonly file: File
  readonly node: NodeId
}

/** What every change of a file must obey. A crash takes back what was not stored. */
const ofChanges = (
  id: string,
  title: string,
  judge: (change: Change) => Violation | undefined,
): Invariant<null, Server> => ({
  id,
  title,
  start: () => null,
  step(h, { type }, before, after) {
    const [was, is] = [before.context.disk.files, after.context.disk.files]
    if (was === is || type === 'crash') return { state: h }
    for (const [key, file] of Object.entries(is)) {
      const old = was[key]
      const violation = old && old !== file && judge({ key, before: old, file, node: after.id })
      if (violation) return { state: h, violation }
    }
    return { state: h }
  },
})

const inOrder = ofChanges(
  'writes-in-token-order',
  'Writes take effect in the order of their tokens',
  ({ key, before, file, node }) => {
    if (file.writtenWith >= before.writtenWith) return undefined
    const why = `${node} took a write of ${key} with token ${file.writtenWith} after one with token ${before.writtenWith}.`
    return { why, nodes: [node], entries: [String(file.writtenWith)] }
  },
)

const nothingOverwritten = ofChanges(
  'no-lost-update',
  'Nobody writes over what it has not read',
  ({ key, before, file, node }) => {
    const kept = new Set(file.entries.map(({ op }) => op))
    const gone = before.entries.filter(({ op }) => !kept.has(op)).map(({ op }) => op)
    if (gone.length === 0) return undefined
    const why = `The write with token ${file.writtenWith} put ${gone.join(', ')} out of ${key} on ${node}.`
    return { why, nodes: [node], entries: gone }
  },
)

export const invariants = [uniqueTokens, serverOnlyInvariant(inOrder), serverOnlyInvariant(nothingOverwritten)]

// ---------------------------------------------------------------- measures

const isClient = ({ role }: NodeState): boolean => role === 'client'

/** How often clients were told something. */
const told = (id: string, title: string, type: LockMessage['type'], unit: string): Metric<number> => ({
  id,
  title,
  unit,
  start: () => 0,
  step: (h, event, before) => (event.message?.type === type && isClient(before) ? h + 1 : h),
  value: (h) => h,
})

interface Holders {
  /** By client the file whose lock it believes its own. */
  readonly now: Readonly<Record<NodeId, string>>
  readonly most: number
}

/** Of one lock. */
const holdersAtOnce: Metric<Holders> = {
  id: 'holdersAtOnce',
  title: 'Clients holding one lock at once, at most',
  unit: 'clients',
  start: () => ({ now: {}, most: 0 }),
  step(h, _event, before, after) {
    const file = lockBelievedOwn(after)
    if (lockBelievedOwn(before) === file) return h
    const { [after.id]: _, ...others } = h.now
    if (file === false) return { ...h, now: others }
    const rivals = Object.values(others).filter((other) => other === file)
    return { now: { ...others, [after.id]: file }, most: Math.max(h.most, rivals.length + 1) }
  },
  value: ({ most }) => most,
}

export const measures = [
  told('refusedWrites', 'Writes refused', 'refused', 'requests'),
  told('wakeUps', 'Waiting clients woken', 'free', 'messages'),
  holdersAtOnce,
  pausedTimeMetric('Time that clients were stopped', isClient),
]
