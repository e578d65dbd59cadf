import {
  formatFlatValue,
  defineSpec,
  message,
  microsToMs,
  msToMicros,
  ProtocolNode,
  setup,
  type EventOf,
  type MessageOf,
  type Micros,
  type NodeId,
  type NoteNameOf,
  type StateOf,
  type Value,
} from '#kit'

/** A client's write. `index` is its sequence number, assigned by the first server in the chain. */
export interface Update {
  readonly index: number
  readonly id: string
  readonly key: string
  readonly value: Value
  readonly client: NodeId
}

export const formatUpdate = ({ key, value }: Update): string => `${key} = ${formatFlatValue(value)}`

/** The chain configuration that the master maintains. `chain` lists the head first and the tail last. */
interface Membership {
  readonly epoch: number
  readonly chain: readonly NodeId[]
  /** How many servers at the front of the chain have every acknowledged update. The rest are still joining. */
  readonly full: number
}

/** Updates that a server forwards to its successor. */
interface Append {
  readonly epoch: number
  /** The index of the update that precedes `updates`, or 0 if the successor has all earlier updates. */
  readonly after: number
  readonly updates: readonly Update[]
  /** The index of the last update that the chain's tail has acknowledged. */
  readonly stored: number
}

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const paper = 'van Renesse & Schneider 2004, Chain Replication'

export const spec = defineSpec({
  messages: {
    append: message<Append>('update', ({ updates }) => {
      const [first, second] = updates
      if (first === undefined) return { text: 'no updates', routine: true }
      const text = second === undefined ? formatUpdate(first) : `${updates.length} updates`
      return { text, routine: false, carries: updates.map(({ id }) => id) }
    }),
    /** Tells the previous server in the chain that the tail has stored every update up to `index`. */
    stored: message<{ epoch: number; index: number }>('ack', ({ index }) => `ack, index ${index}`),
    /** A heartbeat to the master. Also requests the tail's lease, starting at `askedAt` on the sender's clock. */
    beat: message<{ askedAt: Micros; epoch: number; isCurrent: boolean }>('heartbeat', () => ({
      text: 'heartbeat',
      routine: true,
    })),
    /** The master's response to a heartbeat. Also sent to every server in the chain when the chain changes. */
    lineup: message<Membership & { askedAt: Micros; isLeased: boolean }>('configuration', ({ epoch, isLeased }) => ({
      text: isLeased ? 'lease' : `config ${epoch}`,
      routine: true,
    })),
  },
  timers: ['beat', 'silence', 'resend'],
  settings: {
    repairedBy: {
      kind: 'choice',
      default: 'neighbour',
      choices: ['neighbour', 'client'],
      choiceLabels: { neighbour: 'by predecessor', client: 'by client' },
      label: 'Retransmission of lost updates',
      help: 'By predecessor: each server keeps track of the updates it has forwarded and resends them. By client: later updates are blocked until the client retries.',
    },
    resendMs: {
      ...duration,
      default: 400,
      label: 'Retransmission timeout',
      help: 'How long a server waits for an acknowledgement before it resends an update. A shorter timeout causes more duplicates. With a longer timeout, a lost message delays all later updates.',
    },
    beatMs: {
      ...duration,
      default: 200,
      label: 'Heartbeat interval',
      help: 'A shorter interval sends more messages. With a longer interval, crashes take longer to detect.',
    },
    timeoutMs: {
      ...duration,
      default: 600,
      label: 'Failure detection timeout',
      help: 'How long the master waits for a heartbeat before it removes a server from the chain. Shorter: slow servers are removed by mistake. Longer: writes stall longer after a crash.',
    },
    leaseMs: {
      ...duration,
      default: 1000,
      label: 'Tail lease duration',
      help: 'With a longer lease, a new tail waits longer after the old tail crashes. With a shorter lease, a brief delay can stop a healthy tail from serving reads.',
    },
    clockMarginPct: {
      kind: 'number',
      default: 25,
      min: 0,
      max: 100,
      unit: '%',
      label: 'Clock drift margin',
      help: 'The master waits this much longer for a lease to expire, in case clocks run at different speeds. A larger margin makes a new tail wait longer.',
    },
  },
  safety: {
    'resend-after-repair': {
      title: 'Resend unacknowledged updates to a new successor',
      why: 'If a server crashes before forwarding some updates, the rest of the chain never receives them, although it receives later updates.',
      source: `${paper}, §3.1, Failure of Other Servers`,
    },
    'tail-has-lease': {
      title: 'The tail serves reads only while it holds a lease',
      why: 'A tail that was cut off and replaced keeps serving reads and returns stale values.',
      source: 'Gray & Cheriton 1989, Leases: An Efficient Fault-Tolerant Mechanism',
    },
  },
  sentences: {
    removes: '{node} has received no heartbeat from {peer} for {silentMs} ms, so it removes {peer} from the chain.',
    admits: '{peer} asks to join, so {node} adds it to the end of the chain.',
    leaves: '{node} is no longer in the chain, so it discards its data and asks to rejoin.',
    sendsAgain:
      '{successor} is the new successor of {node}, so {node} resends the updates that the tail has not acknowledged: {updates}.',
    sendsNothing:
      '{successor} is the new successor of {node}, but {node} does not resend the unacknowledged updates, which {successor} may be missing: {updates}.',
    copies: '{successor} joins the chain after {node}, so {node} sends it a copy of all its data.',
    leaseOver: '{node} has no lease, so it does not serve {client}’s read.',
    joinsStill: '{node} has not caught up yet, so it does not serve {client}’s read.',
  },
})

export type Message = MessageOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type On<Type> = EventOf<typeof spec, Type>
export type ServerState = StateOf<Server>
type MasterState = StateOf<Master>
export type State = ServerState | MasterState

export interface Disk {
  readonly membership: Membership
  /** The paper's Hist (§3.1): all updates that this server has processed, in order. */
  readonly hist: readonly Update[]
  /** The index of the last update that the chain's tail has acknowledged. */
  readonly ackedIndex: number
  /** Whether the server has every acknowledged update. False while a joining server awaits the state transfer. */
  readonly isCurrent: boolean
  /** Master only: the last server that was granted the tail's lease. */
  readonly leaseHolder: NodeId | null
}

function createDisk(members: readonly NodeId[]): Disk {
  const chain = members.slice(1)
  const membership = { epoch: 1, chain, full: chain.length }
  return { membership, hist: [], ackedIndex: 0, isCurrent: true, leaseHolder: null }
}

const lastIndex = (updates: readonly Update[]): number => updates.at(-1)?.index ?? 0
const updatesAfter = (index: number, updates: readonly Update[]): readonly Update[] =>
  updates.filter((update) => update.index > index)

export const formatUpdates = (updates: readonly Update[]): string =>
  updates.length > 3 ? `${updates.length} updates` : `[${updates.map(({ index }) => `r${index}`).join(', ')}]`

/** The first member is the master. The others form the chain, in order. */
class ChainNode extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly members = this.boot.members
  disk = (this.boot.disk as Disk | undefined) ?? createDisk(this.members)

  isUpdate({ message: { op } }: On<'request'>) {
    return op === 'write'
  }

  redirectToHeadOrTail(event: On<'request'>) {
    const { chain } = this.disk.membership
    const leader = this.isUpdate(event) ? chain[0] : chain.at(-1)
    this.send(event.from, { type: 'redirect', id: event.message.id, ...(leader !== undefined && { leader }) })
  }
}

class Server extends ChainNode {
  readonly kind = 'server'
  /** The paper's Sent (§3.1): updates forwarded to the successor that the tail may not have processed yet. */
  sent: readonly Update[] = []
  leaseUntil: Micros = 0
  /** The number of reads served. Invariants watch it to detect that a read happened. */
  queryCount = 0

  // The position in the chain

  private getPosition({ chain } = this.disk.membership) {
    return chain.indexOf(this.self)
  }

  private getPredecessor() {
    return this.disk.membership.chain[this.getPosition() - 1]
  }

  private getSuccessor(membership = this.disk.membership) {
    const position = this.getPosition(membership)
    return position < 0 ? undefined : membership.chain[position + 1]
  }

  /** A successor that is still joining may lack updates that this server has. */
  private isSuccessorJoining() {
    return this.getSuccessor() !== undefined && this.getPosition() + 1 >= this.disk.membership.full
  }

  isHead() {
    return this.getPosition() === 0
  }

  isTail() {
    return this.disk.membership.chain.at(-1) === this.self
  }

  isHeadAndTail() {
    return this.isHead() && this.isTail()
  }

  isOutsideChain() {
    return this.getPosition() < 0
  }

  // Updates (§3)

  /** The head numbers a client's write and passes it on. A retry keeps its first number. */
  onUpdate({ from: client, message: { id, key = '', value = null } }: On<'request'>) {
    const { hist, ackedIndex } = this.disk
    const existing = hist.find((update) => update.id === id)
    if (!existing) return this.propagate([{ index: lastIndex(hist) + 1, id, key, value, client }])
    this.line('repeated')
    if (existing.index <= ackedIndex) this.send(client, { type: 'response', id, outcome: 'ok' })
    else if (this.config.repairedBy === 'client') this.forward(this.sent)
  }

  isFromOtherChain({ from, message: { epoch } }: On<'append'>) {
    return epoch !== this.disk.membership.epoch || from !== this.getPredecessor()
  }

  /** Links can reorder messages. */
  wouldLeaveGap({ message: { after } }: On<'append'>) {
    return after > lastIndex(this.disk.hist)
  }

  /** A head that has lost its disk numbers its updates from 1 again. Such an update is not a repetition. */
  hasConflictingUpdate({ message: { updates } }: On<'append'>) {
    const { hist } = this.disk
    const repeated = updates.filter(({ index }) => index <= lastIndex(hist))
    return repeated.some(({ index, id }) => hist.some((own) => own.index === index && own.id !== id))
  }

  onForwardedUpdates({ message: { updates } }: On<'append'>) {
    const { hist, ackedIndex } = this.disk
    const newUpdates = updatesAfter(lastIndex(hist), updates)
    if (newUpdates.length > 0) return this.propagate(newUpdates)
    this.line('repeated')
    if (lastIndex(updates) <= ackedIndex) this.sendAck()
    else if (this.config.repairedBy === 'client') this.forward(this.sent)
  }

  /** Stores `updates` and forwards them down the chain. The tail replies to the clients instead. */
  private propagate(updates: readonly Update[]) {
    this.disk = { ...this.disk, hist: [...this.disk.hist, ...updates] }
    const [first, second] = updates
    if (first)
      this.line('appended', () => (second ? formatUpdates(updates) : `r${first.index}: ${formatUpdate(first)}`))
    if (this.getSuccessor() === undefined) return this.generateReplies()
    if (first) this.forward(updates, lastIndex(this.sent))
    this.sent = [...this.sent, ...updates]
  }

  private forward(updates: readonly Update[], after = 0) {
    const successor = this.getSuccessor()
    const { membership, ackedIndex, isCurrent } = this.disk
    if (successor === undefined || !isCurrent) return
    this.send(successor, { type: 'append', epoch: membership.epoch, after, updates, stored: ackedIndex })
  }

  /** The tail acknowledges its new updates to their clients, if it is up to date and holds its lease. */
  private generateReplies() {
    const { hist, ackedIndex, isCurrent } = this.disk
    const unacked = updatesAfter(ackedIndex, hist)
    if (unacked.length === 0 || !isCurrent) return
    this.line('unanswered')
    if (!this.hasLease()) return
    this.disk = { ...this.disk, ackedIndex: lastIndex(unacked) }
    for (const { id, client } of unacked) this.send(client, { type: 'response', id, outcome: 'ok' })
    this.sendAck()
  }

  private hasLease() {
    const left = this.leaseUntil - this.now
    return this.check('tail-has-lease', left > 0, () => {
      if (left > 0) return `${Math.ceil(microsToMs(left))} ms left`
      return this.leaseUntil === 0 ? 'no lease yet' : `expired ${Math.round(microsToMs(-left))} ms ago`
    })
  }

  private sendAck(index = this.disk.ackedIndex) {
    const predecessor = this.getPredecessor()
    if (predecessor !== undefined) this.send(predecessor, { type: 'stored', epoch: this.disk.membership.epoch, index })
  }

  isFromSuccessor({ from, message: { epoch } }: On<'stored'>) {
    return epoch === this.disk.membership.epoch && from === this.getSuccessor()
  }

  onAck({ message: { index } }: On<'stored'>) {
    // A head that has lost its disk must not apply the ack of a lost update to a later update with that index.
    if (this.isHead() && index > lastIndex(this.disk.hist)) return

    this.sent = updatesAfter(index, this.sent)
    if (index <= this.disk.ackedIndex) return
    this.disk = { ...this.disk, ackedIndex: index }
    this.sendAck()
  }

  // Queries (§3)

  onQuery({ from: client, message: { id, key } }: On<'request'>) {
    const { hist, isCurrent } = this.disk
    if (!isCurrent || !this.hasLease()) {
      this.send(client, { type: 'redirect', id })
      return this.note(isCurrent ? 'leaseOver' : 'joinsStill', { client })
    }
    const value = hist.findLast((update) => update.key === key)?.value ?? null
    this.queryCount += 1
    this.send(client, { type: 'response', id, outcome: 'ok', value })
  }

  // Failures (§3.1)

  isOldConfiguration({ message: { epoch } }: On<'lineup'>) {
    return epoch < this.disk.membership.epoch
  }

  /** Applies the master's configuration, which determines this server's neighbours and the tail's lease. */
  adoptConfiguration({ message: { epoch, chain, full, askedAt, isLeased } }: On<'lineup'>) {
    const { disk } = this
    const membership = { epoch, chain, full }
    const position = this.getPosition(membership)
    const isNewChain = epoch > disk.membership.epoch
    if (isNewChain) this.line('newChain')
    if (position < 0) return this.leaveChain(membership)
    if (isNewChain || full > disk.membership.full)
      this.disk = { ...disk, membership, isCurrent: disk.isCurrent || position < full }
    if (isNewChain) this.sendHeartbeat()

    if (this.isTail()) {
      if (isLeased) this.leaseUntil = Math.max(this.leaseUntil, askedAt + msToMicros(this.config.leaseMs))
      // Failure of the Tail: the new tail acknowledges the updates that the old tail had not acknowledged.
      this.sent = []
      this.generateReplies()
    } else {
      // A server that is no longer the tail gives up its lease.
      this.leaseUntil = 0
      if (isNewChain) this.updateSuccessor()
    }
  }

  /** Failure of Other Servers: resends the unacknowledged updates to a new successor before any later update. */
  private updateSuccessor() {
    const successor = this.getSuccessor() ?? ''
    if (this.isSuccessorJoining()) return this.transferState(successor)
    if (successor === this.getSuccessor(this.before.disk.membership) || this.sent.length === 0) return
    const updates = this.sent.map(formatUpdate).join(', ')
    if (!this.rule('resend-after-repair')) {
      this.sent = []
      return this.note('sendsNothing', { successor, updates })
    }
    if (this.config.repairedBy === 'client') return this.line('keptSent', () => `Sent = ${formatUpdates(this.sent)}`)
    this.note('sendsAgain', { successor, updates })
    this.forward(this.sent)
  }

  // Extending a chain (§3.1)

  /** The state of a server that was removed from the chain may be stale, so it rejoins empty. */
  private leaveChain(membership: Membership) {
    const { disk } = this
    if (membership.epoch === disk.membership.epoch && !disk.isCurrent) return
    this.disk = { ...disk, membership, hist: [], ackedIndex: 0, isCurrent: false }
    this.sent = []
    this.leaseUntil = 0
    if (disk.isCurrent) this.note('leaves')
  }

  private transferState(successor: NodeId) {
    this.sent = this.disk.hist
    this.note('copies', { successor })
    this.forward(this.sent)
  }

  isJoining() {
    return !this.disk.isCurrent
  }

  /** A joining server also adopts its predecessor's acknowledged index. */
  onStateTransfer({ message: { updates, stored } }: On<'append'>) {
    const ackedIndex = Math.max(this.disk.ackedIndex, stored)
    this.disk = { ...this.disk, isCurrent: true, ackedIndex }
    this.propagate(updatesAfter(lastIndex(this.disk.hist), updates))
    this.sendAck(ackedIndex)
  }

  // Heartbeats and lost messages

  /** Rebuilds Sent from the disk, and starts the timers. */
  start() {
    const { hist, ackedIndex } = this.disk
    this.sent = this.isSuccessorJoining() ? hist : updatesAfter(ackedIndex, hist)
    this.beat()
    this.startTimer('resend', this.config.resendMs)
  }

  beat() {
    this.sendHeartbeat()
    this.startTimer('beat', this.config.beatMs)
  }

  private sendHeartbeat() {
    const { membership, isCurrent } = this.disk
    this.send(this.members[0] ?? this.self, { type: 'beat', askedAt: this.now, epoch: membership.epoch, isCurrent })
  }

  resend() {
    const hasUpdatesToRepair = this.config.repairedBy === 'neighbour' && this.sent.length > 0
    if (hasUpdatesToRepair || this.isSuccessorJoining()) this.forward(this.sent)
    this.startTimer('resend', this.config.resendMs)
  }
}

const onUpdate = { guard: 'isUpdate', actions: 'onUpdate' } as const

export const server = setup(spec, Server).createMachine({
  id: 'server',
  initial: 'placed',
  on: {
    start: { actions: 'start' },
    append: [
      { guard: 'isFromOtherChain' },
      { guard: 'wouldLeaveGap' },
      { guard: 'isJoining', actions: 'onStateTransfer' },
      { guard: 'hasConflictingUpdate' },
      { actions: 'onForwardedUpdates' },
    ],
    stored: { guard: 'isFromSuccessor', actions: 'onAck' },
    lineup: [{ guard: 'isOldConfiguration' }, { target: '.placed', actions: 'adoptConfiguration' }],
    beatTimeout: { actions: 'beat' },
    resendTimeout: { actions: 'resend' },
    request: { actions: 'redirectToHeadOrTail' },
  },
  states: {
    placed: {
      always: [
        { guard: 'isHeadAndTail', target: 'alone' },
        { guard: 'isHead', target: 'head' },
        { guard: 'isTail', target: 'tail' },
        { guard: 'isOutsideChain', target: 'outside' },
        { target: 'middle' },
      ],
    },
    alone: { on: { request: [onUpdate, { actions: 'onQuery' }] } },
    head: { on: { request: onUpdate } },
    middle: {},
    tail: { on: { request: [{ guard: 'isUpdate', actions: 'redirectToHeadOrTail' }, { actions: 'onQuery' }] } },
    outside: {},
  },
})

class Master extends ChainNode {
  readonly kind = 'master'
  hasStarted = false
  /** The time of each server's last heartbeat. */
  lastSeenAt: Readonly<Record<NodeId, Micros>> = {}
  /** The time at which the master last granted or renewed the tail's lease. */
  grantedAt: Micros = 0

  /** Starts the failure detector. To be safe after a crash, the master assumes that it has just granted a lease. */
  start() {
    this.hasStarted = true
    this.lastSeenAt = Object.fromEntries(this.disk.membership.chain.map((id) => [id, this.now]))
    this.grantedAt = this.now
    this.startTimer('silence', this.config.beatMs)
  }

  // Heartbeats and the tail's lease

  recordHeartbeat({ from }: On<'beat'>) {
    this.lastSeenAt = { ...this.lastSeenAt, [from]: this.now }
  }

  /** Replies with the current configuration, and grants or renews the lease of the tail. */
  answerHeartbeat({ from, message: { epoch, askedAt, isCurrent } }: On<'beat'>) {
    const { membership, leaseHolder } = this.disk
    if (epoch !== membership.epoch) return this.sendConfiguration(from, askedAt)
    const position = membership.chain.indexOf(from)
    if (isCurrent && position === membership.full)
      this.disk = { ...this.disk, membership: { ...membership, full: position + 1 } }

    const isLast = isCurrent && position === membership.chain.length - 1
    const isLeased = isLast && (leaseHolder === from || this.isLeaseExpired())
    if (isLeased) {
      this.line('grantsLease')
      this.grantedAt = this.now
      if (leaseHolder !== from) this.disk = { ...this.disk, leaseHolder: from }
    } else if (leaseHolder === from) {
      // A holder that knows it is no longer the tail has given up its lease.
      this.disk = { ...this.disk, leaseHolder: null }
    }
    this.sendConfiguration(from, askedAt, isLeased)
  }

  /** Returns true if the last lease that the master granted has expired, with a margin for clock drift. */
  private isLeaseExpired() {
    if (this.disk.leaseHolder === null || !this.rule('tail-has-lease')) return true
    const { leaseMs, clockMarginPct } = this.config
    return this.now >= this.grantedAt + Math.ceil((msToMicros(leaseMs) * (100 + clockMarginPct)) / 100)
  }

  private sendConfiguration(to: NodeId, askedAt: Micros, isLeased = false) {
    this.send(to, { type: 'lineup', ...this.disk.membership, askedAt, isLeased })
  }

  // Changing the chain (§3.1)

  /** Removes servers whose heartbeats timed out, unless no up-to-date server would remain. */
  removeFailedServers() {
    const { chain, full } = this.disk.membership
    const getSilence = (id: NodeId) => this.now - (this.lastSeenAt[id] ?? this.now)
    const isAlive = (id: NodeId) => getSilence(id) < msToMicros(this.config.timeoutMs)
    const failed = chain.filter((id) => !isAlive(id))
    const upToDate = chain.slice(0, full).filter(isAlive).length
    if (failed.length > 0 && upToDate > 0) {
      for (const peer of failed) this.note('removes', { peer, silentMs: Math.round(microsToMs(getSilence(peer))) })
      this.reconfigure(chain.filter(isAlive), upToDate)
    }
    this.startTimer('silence', this.config.beatMs)
  }

  asksToJoin({ from, message: { epoch, isCurrent } }: On<'beat'>) {
    const { membership } = this.disk
    return !isCurrent && epoch === membership.epoch && !membership.chain.includes(from)
  }

  /**
   * Appends the sender as the new tail. Unlike in the paper, the old tail stops serving at once, so queries are
   * unavailable until the state transfer completes.
   */
  extendChain({ from: peer }: On<'beat'>) {
    const { chain, full } = this.disk.membership
    this.note('admits', { peer })
    this.reconfigure([...chain, peer], Math.max(1, full))
  }

  private reconfigure(chain: readonly NodeId[], full: number) {
    this.disk = { ...this.disk, membership: { epoch: this.disk.membership.epoch + 1, chain, full } }
    for (const id of chain) this.sendConfiguration(id, 0)
  }
}

export const master = setup(spec, Master).createMachine({
  id: 'master',
  initial: 'running',
  states: {
    running: {
      on: {
        start: { actions: 'start' },
        beat: [
          { guard: 'asksToJoin', actions: ['recordHeartbeat', 'extendChain'] },
          { actions: ['recordHeartbeat', 'answerHeartbeat'] },
        ],
        silenceTimeout: { actions: 'removeFailedServers' },
        request: { actions: 'redirectToHeadOrTail' },
      },
    },
  },
})
