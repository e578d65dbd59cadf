import {
  defineSpec,
  getOtherMembers,
  indexOfMember,
  memoizeWeak,
  message,
  msToMicros,
  ProtocolNode,
  sampleUniform,
  sampleUniformPerId,
  setup,
  type ClusterMember,
  type ConfigOf,
  type EventOf,
  type MessageLabel,
  type MessageOf,
  type Micros,
  type NodeId,
  type NoteNameOf,
  type StateOf,
} from '#kit'

/** A member's status (`is`) and its incarnation number (`life`), which it increments to refute a suspicion. */
interface Status {
  readonly is: 'alive' | 'suspect' | 'dead'
  readonly life: number
}

export interface Update extends Status {
  readonly about: NodeId
}

/** The membership updates that ride along on every probe message, so they need no messages of their own (§4.1). */
interface Piggyback {
  readonly news: readonly Update[]
  /** Set if the sender is not an initial member. A recipient that does not know it adds it to the group. */
  readonly joined?: true
}

/** A direct probe. `asker` is the member that requested it with a `pingReq`, or `null` for the sender's own probe. */
interface Ping extends Piggyback {
  readonly asker: NodeId | null
  /** Set if the sender has joined and has not received the membership list yet. */
  readonly wantsList?: true
}

interface PingReq extends Piggyback {
  readonly target: NodeId
}

/** The response to a ping, which confirms that member `of` is alive. */
interface Ack extends Piggyback {
  readonly of: NodeId
  readonly asker: NodeId | null
  /** The sender's membership list, if the ping came from a new member that asked for it. */
  readonly list?: readonly Update[]
  /** The entries of the sender's list that have ever changed. Sent only if the network has a topology. */
  readonly changes?: readonly Update[]
}

/** Labels a message with `text` and the first membership update that it carries, such as `ping: n2 dead`. */
function labelWithUpdate(text: string, [first]: readonly Update[], routine = !first): MessageLabel {
  return { text: first ? `${text}: ${first.about} ${first.is}` : text, routine }
}

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const cite = (section: string) => `Das, Gupta & Motivala 2002, SWIM, ${section}`

export const spec = defineSpec({
  messages: {
    ping: message<Ping>('ping', ({ news }) => labelWithUpdate('ping', news)),
    pingReq: message<PingReq>('ping-req', ({ target, news }) => labelWithUpdate(`ping-req(${target})`, news, false)),
    ack: message<Ack>('ack', ({ of, asker, news }) => labelWithUpdate(asker === null ? 'ack' : `ack(${of})`, news)),
  },
  timers: ['period', 'ack', 'suspicion'],
  settings: {
    periodMs: {
      ...duration,
      default: 1000,
      label: 'Protocol period',
      help: 'Each member pings one other member per period. A shorter period means more messages. A longer one delays failure detection.',
    },
    ackMs: {
      ...duration,
      default: 200,
      label: 'Ping timeout',
      help: 'How long a member waits for an ack before it sends ping-req messages. If the timeout is shorter than a round trip, every ping triggers indirect probes.',
    },
    helpers: {
      kind: 'number',
      default: 3,
      min: 0,
      max: 5,
      step: 1,
      label: 'Indirect probes (k)',
      help: 'The number of members that receive a ping-req when a ping times out. Each indirect probe costs up to four messages.',
    },
    suspicionMs: {
      ...duration,
      default: 3000,
      label: 'Suspicion timeout',
      help: 'How long a suspected member has to refute the suspicion. With a short timeout, slow members are declared dead. With a long one, crashed members stay in the group for longer.',
    },
    inStep: {
      kind: 'flag',
      default: false,
      isReadAtStart: true,
      label: 'Synchronized protocol periods',
      help: 'If on, members that start together send their pings at the same time, as the paper’s analysis assumes.',
    },
    listOnJoin: {
      kind: 'flag',
      default: false,
      label: 'Full membership list on join',
      help: 'If on, a new member gets the membership list from the first member that responds, in a message that grows with the group. If off, it learns about other new members only through gossip or direct contact.',
    },
    deathIsFinal: {
      kind: 'flag',
      default: false,
      label: 'Permanent removal of dead members',
      help: 'If on, a member that is declared dead can never rejoin, as in the paper, so every false positive shrinks the group. If off, dead members are still pinged occasionally.',
    },
  },
  safety: {
    'suspect-first': {
      title: 'An unresponsive member is suspected before it is declared dead',
      why: 'A few lost messages can make the whole group declare a healthy member dead.',
      source: cite('§4.2'),
    },
  },
  sentences: {
    joins:
      '{node} receives a message from the new member {peer}, adds it to the membership list and gossips the update.',
    getsList: '{node} receives the membership list from {from} and adds the members that it was missing ({count}).',
    heardOfNew: '{node} learns from {from} that {peer} has joined.',
    asksOthers: '{node} has received no ack from {peer}, so it sends a ping-req to {helpers}.',
    suspects: '{node} received no direct or indirect ack from {peer}, so it suspects {peer} and gossips the suspicion.',
    buries: '{node} received no direct or indirect ack from {peer}, so it declares {peer} dead and gossips the update.',
    accuses: 'At the operator’s request, {node} marks {peer} as {what} and gossips the update.',
    gaveUp:
      '{node} has received no refutation from {peer} for {waitedMs} ms, so it declares {peer} dead and gossips the update.',
    heardSuspicion: '{node} learns from {from} that {peer} is suspected.',
    heardDeath: '{from} reports that {peer} is dead, so {node} marks it as dead too.',
    heardLife: '{node} learns from {from} that {peer} is alive after all.',
    objects:
      '{node} learns that it has been {what}, so it increments its incarnation number and announces that it is alive.',
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type State = StateOf<Member>
export type On<Type> = EventOf<typeof spec, Type>

// The membership list

interface Entry extends Status {
  /** The time of the last status change, on the local clock. */
  readonly since: Micros
}

type Entries = Readonly<Record<NodeId, Entry>>

interface MembershipList extends ClusterMember {
  readonly changedEntries: Entries
}

const INITIAL_ENTRY: Entry = { is: 'alive', life: 0, since: 0 }

const isInitialMember = ({ members }: MembershipList, id: NodeId): boolean => indexOfMember(members, id) >= 0

/** Returns the entry for another member in a membership list, or undefined if the list does not have that member. */
export function getEntry(list: MembershipList, id: NodeId): Entry | undefined {
  if (Object.hasOwn(list.changedEntries, id)) return list.changedEntries[id]
  return id !== list.self && isInitialMember(list, id) ? INITIAL_ENTRY : undefined
}

/** Returns the changed entries with `added`. The initial members come first, then the others as they became known. */
function withEntries({ members, changedEntries }: MembershipList, added: Entries): Entries {
  const merged = { ...changedEntries, ...added }
  if (Object.keys(added).every((id) => Object.hasOwn(changedEntries, id))) return merged
  const positionOf = (id: NodeId) => (indexOfMember(members, id) + members.length + 1) % (members.length + 1)
  return Object.fromEntries(Object.entries(merged).sort(([a], [b]) => positionOf(a) - positionOf(b)))
}

/** Returns the other members in a membership list, including the dead ones. */
const getKnownPeers = (list: MembershipList): readonly NodeId[] =>
  getOtherMembers(list).concat(Object.keys(list.changedEntries).filter((id) => !isInitialMember(list, id)))

export const getDeadPeers = memoizeWeak((changedEntries: Entries): readonly NodeId[] =>
  Object.keys(changedEntries).filter((id) => changedEntries[id]?.is === 'dead'),
)

/** Returns the other members that are alive or only suspected. */
export function getLivePeers(list: MembershipList): readonly NodeId[] {
  const peers = getKnownPeers(list)
  const { changedEntries } = list
  return getDeadPeers(changedEntries).length === 0 ? peers : peers.filter((id) => changedEntries[id]?.is !== 'dead')
}

const countLive = memoizeWeak((changedEntries: Entries, list: MembershipList): number => {
  const joined = [list.self, ...Object.keys(changedEntries)].filter((id) => !isInitialMember(list, id))
  return list.members.length + joined.length - getDeadPeers(changedEntries).length
})

/** Counts the members that are alive or only suspected, including the owner of the list. */
export const countLiveMembers = (list: MembershipList): number => countLive(list.changedEntries, list)

export const listChangedEntries = memoizeWeak((changedEntries: Entries): readonly Update[] =>
  Object.entries(changedEntries).map(([about, { is, life }]) => ({ about, is, life })),
)

const PRECEDENCE = { alive: 0, suspect: 1, dead: 2 } as const

/** Returns true if `update` is newer (§4.2): a higher incarnation wins, then dead over suspect over alive. */
function overrides(update: Status, current: Status, deathIsFinal: boolean): boolean {
  // If deaths are final, dead beats any incarnation.
  if (deathIsFinal && (update.is === 'dead' || current.is === 'dead')) return current.is !== 'dead'
  return update.life > current.life || (update.life === current.life && PRECEDENCE[update.is] > PRECEDENCE[current.is])
}

const formatStatus = ({ is, life }: Status): string => `${is}, inc ${life}`

/** Orders `ids` by a random rank. The ranks are uniform, so a bucket sort takes linear time. */
function shuffle(ids: readonly NodeId[], random: number): readonly NodeId[] {
  const { length } = ids
  const ranks = sampleUniformPerId(random, ids)
  const rankOf = (index: number) => ranks[index] as number
  // Each bucket is a sorted linked list. Slot `length + b` of `next` is the head of bucket b.
  const next = Array<number>(2 * length).fill(-1)
  for (let index = 0; index < length; index++) {
    let slot = length + Math.floor(rankOf(index) * length)
    for (let other = next[slot] ?? -1; other >= 0 && rankOf(other) <= rankOf(index); other = next[slot] ?? -1)
      slot = other
    next[index] = next[slot] ?? -1
    next[slot] = index
  }
  const shuffled: NodeId[] = []
  for (let head = length; head < 2 * length; head++)
    for (let index = next[head] ?? -1; index >= 0; index = next[index] ?? -1) shuffled.push(ids[index] as NodeId)
  return shuffled
}

/** A buffered membership update, with the number of times that it has been piggybacked. */
interface BufferedUpdate extends Update {
  readonly sendCount: number
}

const MAX_PIGGYBACK = 5

class Member extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly members = this.boot.members
  /** The nodes that this member has a link to, if the network has a topology. It probes no others. */
  readonly neighbors = this.boot.neighbors ?? null
  incarnation = 0
  /**
   * The entries of the membership list that were added or updated after boot, in the order of the list. Every other
   * initial member is alive. Use `getEntry` to read the list.
   */
  changedEntries: Entries = {}
  /** The members to probe in this round-robin pass, in order (§4.3), and how many of them have been probed. */
  probeOrder: readonly NodeId[] = []
  probedCount = 0
  /** The member that was pinged in this period, until its ack arrives. */
  target: NodeId | null = null
  gossip: readonly BufferedUpdate[] = []
  /** True once a joining member has received the membership list. */
  hasList = false

  // §3.1 Failure detector

  /** Starts the first period after a random delay, so that members do not probe at once, unless `inStep` is set. */
  startFirstPeriod({ random }: On<'start'>) {
    const { periodMs, inStep } = this.config
    this.startTimer('period', periodMs * (inStep ? 1 : sampleUniform(random(), 'phase')))
  }

  /** Pings the next neighbor in a shuffled round-robin order (§4.3), so that each one is probed once per round. */
  probe({ random }: On<'periodTimeout'>) {
    if (this.neighbors) this.line('neighbors')
    if (this.probedCount >= this.probeOrder.length) this.startRound(random)
    const target = (this.target = this.probeOrder[this.probedCount] ?? null)
    if (target !== null) {
      if (this.isDead(target)) this.line('deadTarget')
      this.probedCount += 1
      const wantsList = this.config.listOnJoin && this.hasJoined() && !this.hasList
      this.sendToMember(target, {
        type: 'ping',
        asker: null,
        news: this.takeNews(target),
        ...(wantsList && { wantsList }),
      })
      this.startTimer('ack', this.config.ackMs)
    }
    this.startTimer('period', this.config.periodMs)
  }

  /**
   * Unless deaths are final, each round also includes one dead member. Otherwise two members that declared each other
   * dead would never communicate again.
   */
  private startRound(random: () => number) {
    const dead = this.config.deathIsFinal ? [] : this.getDeadNeighbors()
    this.probeOrder = shuffle(this.getLiveNeighbors().concat(shuffle(dead, random()).slice(0, 1)), random())
    this.probedCount = 0
  }

  /**
   * Acknowledges a ping. In a sparse network an update can expire before it crosses the only link to some members, and
   * they cannot probe the subject themselves. So there the ack also lists all changed entries (anti-entropy).
   */
  sendAck({ from, message: { asker, wantsList } }: On<'ping'>) {
    if (this.neighbors) this.line('sendsChanges')
    this.sendToMember(from, {
      type: 'ack',
      of: this.self,
      asker,
      ...(wantsList && { list: this.getListForJoin() }),
      ...(this.neighbors && { changes: listChangedEntries(this.changedEntries) }),
      news: this.takeNews(from),
    })
  }

  /** Asks random neighbors to probe the target, in case only the direct path is faulty. */
  sendPingReqs({ random }: On<'ackTimeout'>) {
    const { target } = this
    const helpers = shuffle(this.getLiveNeighbors(), random())
      .filter((id) => id !== target)
      .slice(0, this.config.helpers)
    if (target === null || this.isDead(target) || helpers.length === 0) return
    for (const helper of helpers) this.sendToMember(helper, { type: 'pingReq', target, news: this.takeNews(helper) })
    this.note('asksOthers', { peer: target, helpers: helpers.join(' and ') })
  }

  pingForAsker({ from, message: { target } }: On<'pingReq'>) {
    if (this.isNeighbor(target)) this.sendToMember(target, { type: 'ping', asker: from, news: this.takeNews(target) })
  }

  isAckForProbeTarget({ message: { of, asker } }: On<'ack'>) {
    return of === this.target && (asker === null || asker === this.self)
  }

  endProbe({ from, message: { of } }: On<'ack'>) {
    this.line(from === of ? 'directAck' : 'relayedAck')
    this.target = null
    this.stopTimer('ack')
  }

  /** Relays an ack if it answers another member's ping-req. */
  relayAck({ message: { of, asker } }: On<'ack'>) {
    if (asker === null || asker === this.self) return
    this.sendToMember(asker, { type: 'ack', of, asker, news: this.takeNews(asker) })
  }

  // §3.2 Joining

  private hasJoined() {
    return !isInitialMember(this, this.self)
  }

  /** Adds a joining member on first contact and gossips the join. */
  private admit(peer: NodeId) {
    this.applyUpdate({ about: peer, is: 'alive', life: 0 })
    this.note('joins', { peer })
  }

  /** Returns the membership list to send to a joining member. Suspected members are listed as alive. */
  private getListForJoin(): readonly Update[] {
    return getLivePeers(this).map((about) => ({ about, is: 'alive', life: getEntry(this, about)?.life ?? 0 }))
  }

  /** Adds the unknown members from a received list, without gossiping them: the rest of the group knows them. */
  mergeList({ from, message: { list } }: On<'ack'>) {
    if (!list) return
    const unknown = list.filter(({ about }) => about !== this.self && !getEntry(this, about))
    const entries = unknown.map(({ about, is, life }) => [about, { is, life, since: this.now }] as const)
    this.changedEntries = withEntries(this, Object.fromEntries(entries))
    this.hasList = true
    if (unknown.length > 0) this.note('getsList', { from, count: unknown.length })
  }

  // §4.1 Dissemination

  /** Records a change in a member's status and queues it for gossip. */
  private applyUpdate({ about, is, life }: Update) {
    if (about !== this.self) this.changedEntries = withEntries(this, { [about]: { is, life, since: this.now } })
    this.gossip = [{ about, is, life, sendCount: 0 }, ...this.gossip.filter((update) => update.about !== about)]
  }

  /** Returns the updates to piggyback on a message: the least-sent ones, and any accusation against the recipient. */
  private takeNews(to: NodeId): readonly Update[] {
    const chosen = this.gossip.toSorted((a, b) => a.sendCount - b.sendCount).slice(0, MAX_PIGGYBACK)
    // In a group of n members, each update is sent 3 log n times.
    const maxSendCount = 3 * (32 - Math.clz32(this.members.length))
    this.gossip = this.gossip
      .map((update) => (chosen.includes(update) ? { ...update, sendCount: update.sendCount + 1 } : update))
      .filter(({ sendCount }) => sendCount < maxSendCount)

    const news = chosen.map(({ about, is, life }) => ({ about, is, life }))
    const known = getEntry(this, to)
    if (known && known.is !== 'alive' && !news.some(({ about }) => about === to)) {
      news.push({ about: to, is: known.is, life: known.life })
    }
    if (news.length > 0) this.line('piggyback')
    return news
  }

  private sendToMember(to: NodeId, sent: Message) {
    this.send(to, this.hasJoined() ? { ...sent, joined: true } : sent)
  }

  /** Applies the membership updates on a message, unless its sender is permanently dead. */
  receiveNews({ from, message: received }: On<Message['type']>) {
    if (this.config.deathIsFinal && this.isDead(from)) return
    if (received.joined && !getEntry(this, from)) this.admit(from)
    for (const update of getUpdates(received)) {
      if (update.about === this.self) this.refute(update)
      else this.receiveUpdate(from, update)
    }
    if (this.gossip !== this.before.gossip) this.resetSuspicionTimer()
  }

  private receiveUpdate(from: NodeId, update: Update) {
    const { about: peer, is, life } = update
    const known = getEntry(this, peer)
    if (!known) {
      if (is !== 'alive' || life !== 0) return
      this.applyUpdate(update)
      return this.note('heardOfNew', { from, peer })
    }

    this.line('update')
    const isNewer = overrides(update, known, this.config.deathIsFinal)
    const values = () => `${peer}: received ${formatStatus(update)}; had ${formatStatus(known)}`
    if (!this.check('overrides', isNewer, values)) return
    if (known.is === 'dead' && is !== 'dead') this.line('revives')
    this.applyUpdate(update)
    if (is === 'dead') this.note('heardDeath', { from, peer })
    else if (is === 'suspect') this.note('heardSuspicion', { from, peer })
    else if (known.is !== 'alive') this.note('heardLife', { from, peer })
  }

  // §4.2 Suspicion

  /** Suspects the target if the period ended without an ack, or declares it dead if `suspect-first` is off. */
  suspectTarget() {
    const { target } = this
    if (target === null) return
    const is = getEntry(this, target)?.is
    this.line('unacked', () => `no ack from ${target}${is === 'alive' ? '' : `, which is already ${is}`}`)
    if (is !== 'alive') return
    this.note(this.rule('suspect-first') ? 'suspects' : 'buries', { peer: target })
    this.accuse(target)
  }

  /** Treats a random neighbor as if its probe had failed, to show how a member refutes a false suspicion. */
  suspectRandomNeighbor({ random }: On<'op'>) {
    const alive = this.getLiveNeighbors().filter((id) => getEntry(this, id)?.is === 'alive')
    const [peer] = shuffle(alive, random())
    if (peer === undefined) return
    this.note('accuses', { peer, what: this.rule('suspect-first') ? 'suspected' : 'dead' })
    this.accuse(peer)
  }

  private accuse(peer: NodeId) {
    const is = this.rule('suspect-first') ? 'suspect' : 'dead'
    this.applyUpdate({ about: peer, is, life: getEntry(this, peer)?.life ?? 0 })
    this.resetSuspicionTimer()
  }

  /** Answers an accusation against this member with an update that overrides it. */
  private refute(update: Update) {
    const { is, life } = update
    if (is === 'alive' || (is === 'dead' && this.config.deathIsFinal)) return
    // If the accusation is about an old incarnation, it is enough to gossip the current one again.
    if (life >= this.incarnation) {
      this.line('accusation', () => `${this.self} is ${formatStatus(update)}`)
      this.incarnation = life + 1
      this.note('objects', { what: is === 'dead' ? 'declared dead' : 'suspected' })
    }
    this.applyUpdate({ about: this.self, is: 'alive', life: this.incarnation })
  }

  declareSuspectsDead() {
    const suspects = this.getSuspects()
    const overdue = suspects.filter(([, { since }]) => since + msToMicros(this.config.suspicionMs) <= this.now)
    // If the timer fired early, confirm the oldest suspicion.
    for (const [peer, { life, since }] of overdue.length > 0 ? overdue : suspects.slice(0, 1)) {
      this.applyUpdate({ about: peer, is: 'dead', life })
      this.note('gaveUp', { peer, waitedMs: Math.round((this.now - since) / 1000) })
    }
    this.resetSuspicionTimer()
  }

  /** Returns the suspected neighbors, oldest first. A distant member's refutation can take any time to arrive. */
  private getSuspects() {
    return Object.entries(this.changedEntries)
      .filter(([id, { is }]) => is === 'suspect' && this.isNeighbor(id))
      .toSorted(([, a], [, b]) => a.since - b.since)
  }

  private resetSuspicionTimer() {
    const [oldest] = this.getSuspects()
    if (oldest) this.startTimerUntil('suspicion', oldest[1].since + msToMicros(this.config.suspicionMs))
    else this.stopTimer('suspicion')
  }

  // Reading the membership list

  /** Responds with the number of live members, including this one. */
  respondWithCount({ from, message: { id } }: On<'request'>) {
    this.send(from, { type: 'response', id, outcome: 'ok', value: countLiveMembers(this) })
  }

  private isDead(id: NodeId) {
    return this.changedEntries[id]?.is === 'dead'
  }

  private isNeighbor(id: NodeId) {
    return this.neighbors?.includes(id) ?? true
  }

  private getLiveNeighbors() {
    return this.neighbors?.filter((id) => getEntry(this, id) && !this.isDead(id)) ?? getLivePeers(this)
  }

  private getDeadNeighbors() {
    return this.neighbors?.filter((id) => this.isDead(id)) ?? getDeadPeers(this.changedEntries)
  }
}

const getUpdates = (received: Message): readonly Update[] =>
  received.type === 'ack' && received.changes ? [...received.news, ...received.changes] : received.news

const whileProbing = {
  periodTimeout: { target: 'pinging', actions: ['suspectTarget', 'probe'] },
  ack: { guard: 'isAckForProbeTarget', target: 'idle', actions: ['receiveNews', 'mergeList', 'endProbe'] },
} as const

export const machine = setup(spec, Member).createMachine({
  id: 'swim',
  initial: 'booting',
  on: {
    ping: { actions: ['receiveNews', 'sendAck'] },
    pingReq: { actions: ['receiveNews', 'pingForAsker'] },
    ack: { actions: ['receiveNews', 'mergeList', 'relayAck'] },
    suspicionTimeout: { actions: 'declareSuspectsDead' },
    op: { actions: 'suspectRandomNeighbor' },
    request: { actions: 'respondWithCount' },
  },
  states: {
    booting: { on: { start: { target: 'idle', actions: 'startFirstPeriod' } } },
    idle: { on: { periodTimeout: { target: 'pinging', actions: 'probe' } } },
    pinging: { on: { ...whileProbing, ackTimeout: { target: 'asking', actions: 'sendPingReqs' } } },
    /** Waiting for an ack from an indirect probe. */
    asking: { on: whileProbing },
  },
})
