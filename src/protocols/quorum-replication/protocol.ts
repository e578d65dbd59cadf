import {
  createNodeKind,
  createRowVisual,
  defineProtocol,
  omit,
  setup,
  type Config,
  type NodeId,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
  type ReplicaEntry,
  type Value,
} from '#kit'
import { clientMachine, Coordinator, toRequest, type Disk, type State, type Task } from './coordinator.ts'
import { getDisclaimers } from './disclaimers.ts'
import { invariants, metrics } from './invariants.ts'
import { DEFAULT_KEY, getTimestampSource, spec, type On, type PutReason } from './spec.ts'
import {
  formatValue,
  formatVersion,
  formatVersionNumber,
  isNewer,
  isSameVersion,
  isTimestamp,
  mergeLists,
  type VersionedValue,
} from './versioned-values.ts'

const NEW_DISK: Disk = { copies: {}, hints: {}, lastSerials: {} }

const STORE_NOTES = { write: 'keeps', repair: 'isRepaired', handoff: 'catchesUp' } as const

/** A server is a replica, and the coordinator of the requests that clients send to it. */
class Server extends Coordinator {
  disk = (this.boot.disk as Disk | undefined) ?? NEW_DISK
  /** Whether the handoff timer runs. It stops if hinted handoff is turned off, although the hints stay. */
  isHandingOff = false

  protected override durableState() {
    return this.rule('stored-before-ack') ? this.disk : undefined
  }

  startRepairTimers() {
    this.scheduleHandoff()
    if (this.config.scrubEveryMs > 0) this.startTimer('scrub', this.config.scrubEveryMs)
  }

  // Replica

  onGet({ from, message: { task, op, key } }: On<'get'>) {
    const stored = this.getOwnCopy(key)
    this.send(from, { type: 'got', task, op, key, stored })
    this.note('shows', { from, key, value: formatValue(stored?.value) }, 'routine')
  }

  /** Stores a value if it is newer than the replica's own, and acknowledges it either way. */
  onPut({ from, message: { task, key, stored, why } }: On<'put'>) {
    const own = this.getOwnCopy(key)
    this.store(key, stored)
    this.send(from, { type: 'kept', task, key, version: stored.version, why })

    const kept = this.getOwnCopy(key)
    const values = { from, key, value: formatValue(stored.value), own: formatValue(own?.value) }
    this.line(kept === own && why === 'handoff' ? 'backgroundPut' : 'put')

    // A higher timestamp need not belong to a newer write, so those notes name the timestamps.
    const timestamp = why === 'write' && isTimestamp(stored.version) && formatVersionNumber(stored.version)
    const isDiscarded = own && kept === own && isNewer(own.version, stored.version)
    if (timestamp && isDiscarded)
      this.note('discardsLower', { ...values, timestamp, ownVersion: formatVersionNumber(own.version) })
    else if (kept === own) this.note('isNewer', values, 'routine')
    else if (own && this.config.lists === 'join') this.note('joins', { ...values, all: formatValue(kept?.value) })
    else if (timestamp && isNewer(stored.version, own?.version)) this.note('keepsHigher', { ...values, timestamp })
    else this.note(isNewer(stored.version, own?.version) ? STORE_NOTES[why] : 'takesOlder', values)
  }

  private store(key: string, copy: VersionedValue) {
    const own = this.getOwnCopy(key)
    if (own && this.config.lists === 'join') return this.storeUnion(key, own, copy)
    const values = () => `own: ${own ? formatVersion(own.version) : 'none'}; received: ${formatVersion(copy.version)}`
    if (this.rule('newest-stays') && this.check('isNotNewer', !isNewer(copy.version, own?.version), values)) return
    if (copy !== own) this.setOwnCopy(key, copy)
  }

  private storeUnion(key: string, own: VersionedValue, other: VersionedValue) {
    const union = mergeLists(own, other)
    const isUnchanged = isSameVersion(union.version, own.version) && union.addedBy?.length === own.addedBy?.length
    if (!isUnchanged) this.setOwnCopy(key, union)
  }

  protected override getOwnCopy(key: string) {
    return this.disk.copies[key] ?? null
  }

  private setOwnCopy(key: string, copy: VersionedValue) {
    this.disk = { ...this.disk, copies: { ...this.disk.copies, [key]: copy } }
  }

  // Coordinator. Its own copy counts toward a quorum at once, without a message.

  isDuplicateRequest({ message: { session, serial } }: On<'request'>) {
    return this.rule('serve-once') && serial <= (this.disk.lastSerials[session] ?? 0)
  }

  ignoreRequest({ from, message: { op } }: On<'request'>) {
    this.note('recognises', { from, op })
  }

  /** Persists the request's serial number first, to detect duplicates even after a crash. */
  onRequest({ from, message }: On<'request'>) {
    this.disk = { ...this.disk, lastSerials: { ...this.disk.lastSerials, [message.session]: message.serial } }
    this.coordinate(toRequest(message, from))
    this.updateTimers()
  }

  protected override sendGets(task: Task) {
    super.sendGets(task)
    this.collectReply(task, { from: this.self, stored: this.getOwnCopy(task.key) })
  }

  protected override sendPuts(task: Task, stored: VersionedValue, why: PutReason) {
    super.sendPuts(task, stored, why)
    this.store(task.key, stored)
    this.collectAck(task, this.self)
  }

  protected override repair(replica: NodeId, task: Task, stored: VersionedValue) {
    if (replica === this.self) this.store(task.key, stored)
    else super.repair(replica, task, stored)
  }

  hasOpenOperations() {
    return Object.keys(this.tasks).length > 0
  }

  hasNoOperations() {
    return !this.hasOpenOperations()
  }

  // Hinted handoff (DeCandia et al. 2007, §4.6): a coordinator records which replicas missed a write, and resends its
  // own copy (that write or a newer one) until they acknowledge it.

  protected override get keepsHints() {
    return this.config.handoffEveryMs > 0
  }

  private hasHints() {
    return Object.keys(this.disk.hints).length > 0
  }

  protected override stopAwaitingAcks(task: Task) {
    super.stopAwaitingAcks(task)
    const missing = this.members.filter((id) => !task.acks.includes(id))
    if (!this.keepsHints || missing.length === 0) return
    const isScheduled = this.isHandingOff && this.hasHints()
    for (const replica of missing) this.addHint(replica, task.key)
    if (!isScheduled) this.scheduleHandoff()
    this.line('hints', () => Object.keys(this.disk.hints).join(', '))
  }

  private addHint(replica: NodeId, key: string) {
    const keys = this.disk.hints[replica] ?? []
    if (!keys.includes(key)) this.disk = { ...this.disk, hints: { ...this.disk.hints, [replica]: [...keys, key] } }
  }

  private scheduleHandoff() {
    this.isHandingOff = this.keepsHints && this.hasHints()
    if (this.isHandingOff) this.startTimer('handoff', this.config.handoffEveryMs)
  }

  handOff() {
    for (const [to, keys] of Object.entries(this.keepsHints ? this.disk.hints : {})) {
      for (const key of keys) {
        const stored = this.getOwnCopy(key)
        if (stored) this.send(to, { type: 'put', task: stored.op, key, stored, why: 'handoff' })
      }
    }
    this.scheduleHandoff()
  }

  isHandoffAck({ message: { why } }: On<'kept'>) {
    return why === 'handoff'
  }

  deleteHint({ from, message: { key, version } }: On<'kept'>) {
    const keys = this.disk.hints[from] ?? []
    const own = this.getOwnCopy(key)
    if (!keys.includes(key) || (own && isNewer(own.version, version))) return
    const remaining = keys.filter((other) => other !== key)
    const others = omit(this.disk.hints, from)
    this.disk = { ...this.disk, hints: remaining.length === 0 ? others : { ...others, [from]: remaining } }
    this.note('handedOff', { to: from, key })
  }

  // Anti-entropy (DeCandia et al. 2007, §4.7)

  /** Sends every copy to all other replicas. Unlike hinted handoff, this also repairs a replica that lost its disk. */
  runAntiEntropy() {
    if (this.config.scrubEveryMs === 0) return
    for (const [key, stored] of Object.entries(this.disk.copies))
      this.sendToOthers({ type: 'put', task: stored.op, key, stored, why: 'handoff' })
    this.startTimer('scrub', this.config.scrubEveryMs)
  }
}

const machine = setup(spec, Server).createMachine({
  id: 'quorum',
  initial: 'booting',
  states: {
    booting: { on: { start: { target: 'serving', actions: ['startIncarnation', 'startRepairTimers'] } } },
    serving: {
      initial: 'replica',
      on: {
        request: [{ guard: 'isDuplicateRequest', actions: 'ignoreRequest' }, { actions: 'onRequest' }],
        get: { actions: 'onGet' },
        put: { actions: 'onPut' },
        got: [{ guard: 'isAwaitedReply', actions: 'onGetReply' }, { actions: 'onLateReply' }],
        kept: [
          { guard: 'isHandoffAck', actions: 'deleteHint' },
          { guard: 'isAwaitedAck', actions: 'onPutAck' },
          { actions: 'onLateAck' },
        ],
        deadlineTimeout: { actions: 'expireOperations' },
        againTimeout: { actions: 'resendRequests' },
        handoffTimeout: { actions: 'handOff' },
        scrubTimeout: { actions: 'runAntiEntropy' },
      },
      states: {
        replica: { always: { guard: 'hasOpenOperations', target: 'coordinator' } },
        coordinator: { always: { guard: 'hasNoOperations', target: 'replica' } },
      },
    },
  },
})

function view({ role, leaf, context: { tasks } }: NodeState<State>): NodeRoleDisplay {
  const active = Object.values(tasks).find(({ phase }) => phase !== 'linger')
  const badge = active && progressBadge(active)
  return {
    kind: role === 'client' ? 'client' : 'other',
    label: leaf.path.replace('serving.', ''),
    ...(badge !== undefined && { badge }),
  }
}

/** Formats how many replicas have responded to an operation so far, such as `2 replies` or `1 ack`. */
function progressBadge({ phase, replies, acks }: Task): string | undefined {
  if (phase === 'gather') return `${replies.length} ${replies.length === 1 ? 'reply' : 'replies'}`
  return phase === 'store' ? `${acks.length} ${acks.length === 1 ? 'ack' : 'acks'}` : undefined
}

const sortedCopies = ({ disk }: State) => Object.entries(disk?.copies ?? {}).toSorted(([a], [b]) => (a < b ? -1 : 1))

function visuals({ context }: NodeState<State>): readonly ProtocolVisual[] {
  const items = sortedCopies(context).map(([key, { value, version, op }]) => {
    const text = formatValue(value)
    const number = formatVersionNumber(version)
    const description = `${key} = ${text}, version ${number}.`
    return { at: key, text, version: isTimestamp(version) ? number : `v${number}`, description, op }
  })
  return [createRowVisual('store', 'Store', items)]
}

const getReplicaEntries = ({ context }: NodeState<State>): readonly ReplicaEntry[] =>
  sortedCopies(context).flatMap(([key, { value, op, addedBy }]) =>
    addedBy
      ? addedBy.map((by, i) => ({ key, value: (value as readonly Value[])[i] ?? null, op: by, state: 'stored' }))
      : [{ key, value, op, state: 'stored' }],
  )

/** Returns the ids of the writes that read repair would overwrite, because another replica has a newer version. */
function getWritesLostToReadRepair(servers: readonly NodeState<State>[], config: Config): readonly string[] {
  if (config['repair'] === 'none') return []
  const stores = servers.map(({ context }) => context.disk?.copies ?? {})
  const isOutdated = ([key, { version, addedBy }]: readonly [string, VersionedValue]): boolean =>
    !addedBy && stores.some((store) => store[key] && isNewer(store[key].version, version))
  return stores.flatMap((store) => Object.entries(store).filter(isOutdated)).map(([, { op }]) => op)
}

/**
 * Leaderless quorum replication: a coordinator contacts all replicas and waits for R or W of them. With R + W > N this
 * is Gifford's weighted voting, as used in Dynamo; with majorities and write-back it is the atomic register of Attiya,
 * Bar-Noy and Dolev (ABD).
 */
export const protocol = defineProtocol(spec, machine, {
  id: 'quorum',
  version: 3,
  title: 'Read and write quorums',
  noteTraits: {
    silence: ['refuses', 'goesOnAlone', 'leavesOpen', 'acknowledgesAlone', 'clientGaveUp'],
    clock: ['keepsHigher', 'discardsLower'],
  },
  hasUnrankedServers: true,
  choiceFields: { why: Object.keys(STORE_NOTES) },
  idLabels: {
    timers: { again: 'retry', handoff: 'hinted handoff', scrub: 'anti-entropy' },
    states: { gathering: 'read phase', storing: 'write phase' },
  },
  client: createNodeKind(clientMachine),
  operations: [
    {
      op: 'write',
      label: 'Write',
      by: 'client',
      takes: ['key', 'value'],
      defaults: { key: DEFAULT_KEY, value: null },
      semantics: 'write',
    },
    {
      op: 'add',
      label: 'Add to a list',
      by: 'client',
      takes: ['key', 'value'],
      defaults: { key: DEFAULT_KEY, value: null },
      semantics: 'add',
      addModel: 'multiset',
    },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], defaults: { key: DEFAULT_KEY }, semantics: 'read' },
    {
      op: 'cas',
      label: 'Compare-and-set',
      by: 'client',
      takes: ['key', 'value'],
      defaults: { key: DEFAULT_KEY, value: null },
      semantics: 'cas',
    },
  ],
  clientsPickServer: ({ coordination }) => coordination === 'client',
  wallClockOps: (config) => (getTimestampSource(config) ? ['write', 'add', 'cas'] : []),
  clientClockFaults: (config) => (getTimestampSource(config) === 'client' ? ['skew', 'drift'] : []),
  disclaimers: getDisclaimers,
  invariants,
  progress: { needs: 'all', probe: { op: 'write', key: 'x', value: 1 } },
  optionalChecks: [{ check: 'enough-answered' }],
  metrics,
  /** Warns unless R + W > N, which guarantees that read and write quorums overlap (Gifford 1979). */
  configWarnings: ({ readQuorum: r, writeQuorum: w }, n) =>
    r + w > n ? [] : [`R + W = ${r} + ${w} is not greater than N = ${n}, so a read may miss the latest write.`],
  // A step copies the keys, and its note contains a value as text.
  estimateStepCost: ({ context }: NodeState<State>) =>
    Object.values(context.disk?.copies ?? {}).reduce(
      (cost, { value }) => cost + (20 + formatValue(value).length) / 250,
      1,
    ),
  view,
  visuals,
  replica: getReplicaEntries,
  repairOverwrites: getWritesLostToReadRepair,
})
