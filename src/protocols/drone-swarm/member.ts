import {
  defineSpec,
  getOtherMembers,
  majorityOf,
  message,
  microsToMs,
  msToMicros,
  ProtocolNode,
  setup,
  type ClusterMember,
  type ConfigOf,
  type EventOf,
  type MessageOf,
  type Micros,
  type NodeId,
  type NoteNameOf,
  type StateOf,
} from '#kit'

/** A controller's order, which lets a drone act for `orderLastsMs`. */
interface Order {
  readonly term: number
  /** The number of order broadcasts that the controller has made. */
  readonly round: number
  /** The send time on the controller's clock. Drones use it to detect orders that arrive out of sequence. */
  readonly givenAt: Micros
}

interface Disk {
  readonly term: number
  readonly vote: NodeId | null
}

/** The latest order that a drone accepted from a controller. */
interface AcceptedOrder extends Order {
  readonly from: NodeId
  /** The time at which the order arrived, on the drone's clock. */
  readonly receivedAt: Micros
  readonly expiresAt: Micros
  /** Whether accepting this order stopped the drone's election timer, because elections were turned off. */
  readonly stoppedSilenceTimer?: boolean
}

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const raftPaper = 'Ongaro & Ousterhout 2014, In Search of an Understandable Consensus Algorithm'

export const spec = defineSpec({
  messages: {
    order: message<Order>('order', () => 'order'),
    /** A request for an order, sent by an idle drone to its last known controller. */
    ready: message('order request', () => 'get order'),
    ack: message<{ term: number }>('ack', () => ({ text: 'ack', routine: true })),
    /** A vote request from a drone that wants to be the controller of `term`. */
    candidacy: message<{ term: number }>('RequestVote', ({ term }) => `RequestVote, term ${term}`),
    /** A granted vote. There is no message for a denied vote. */
    vote: message<{ term: number }>('vote', ({ term }) => `vote granted, term ${term}`),
    /** The rejection of an order or vote request from a stale term. */
    newerTerm: message<{ term: number }>('rejection', ({ term }) => `rejected, term ${term}`),
  },
  timers: ['nextOrder', 'majority', 'expiry', 'silence'],
  settings: {
    withoutOrders: {
      kind: 'choice',
      default: 'stop',
      choices: ['stop', 'elect', 'carry on'],
      choiceLabels: { elect: 'elect a leader', 'carry on': 'act autonomously' },
      label: 'Drone behavior when no orders arrive',
      help: 'With “stop”, all drones stop when the controller fails. “elect a leader” requires a majority of all nodes to be up and connected. With “act autonomously”, the two sides of a partition can behave inconsistently.',
    },
    acks: {
      kind: 'flag',
      default: false,
      label: 'Order acknowledgements',
      help: 'Acknowledgements double the number of messages. Without them, a controller cannot detect that it has lost contact with the drones.',
    },
    orderEveryMs: {
      ...duration,
      default: 500,
      label: 'Order interval',
      help: 'How often the controller sends an order. A shorter interval means more messages.',
    },
    orderLastsMs: {
      ...duration,
      default: 2000,
      label: 'Order lifetime (lease)',
      help: 'How long an order remains valid. With a long lease, drones keep following a failed controller’s last order for longer. With a short lease, they stop after a few lost messages.',
    },
    electionTimeoutMs: {
      kind: 'range',
      default: [600, 1200],
      min: 10,
      max: 60_000,
      label: 'Election timeout',
      unit: 'ms',
      help: 'A longer timeout delays the replacement of a failed controller. A narrower range causes more split votes.',
    },
  },
  safety: {
    'orders-expire': {
      title: 'A drone stops following an order when its lease expires',
      why: 'Drones keep obeying orders from a controller that failed long ago.',
      source: 'Gray & Cheriton 1989, Leases',
    },
    'old-terms-are-refused': {
      title: 'A drone rejects orders from an older term',
      why: 'If an old controller returns, the drones alternate between its orders and those of the new controller.',
      source: `${raftPaper}, §5.1`,
      only: { withoutOrders: ['elect'] },
    },
    'one-vote-per-term': {
      title: 'A node votes at most once per term',
      why: 'Two drones can both win a majority, so there can be two controllers in the same term.',
      source: `${raftPaper}, §5.2`,
      only: { withoutOrders: ['elect'] },
    },
    'vote-is-durable': {
      title: 'A node writes its vote to disk before sending it',
      why: 'A drone that restarts can forget its vote and vote again, so one term can have two controllers.',
      source: `${raftPaper}, §5.1`,
      only: { withoutOrders: ['elect'] },
    },
    'majority-of-all': {
      title: 'A candidate needs votes from a majority of all nodes',
      why: 'If a majority of the responding nodes is enough, each side of a partition can elect its own controller.',
      source: `${raftPaper}, §5.2`,
      only: { withoutOrders: ['elect'] },
    },
  },
  sentences: {
    commands: '{node} is the controller, so it sends an order to each of the {drones} drones every {everyMs} ms.',
    resigns:
      '{node} has not received acknowledgements from a majority ({needed} of {size}) for {silentMs} ms, so it steps down.',
    givesWay:
      '{node} sees a higher term ({term}) in a message from {from}, so it moves on from term {old} as a follower.',

    acts: '{node} receives an order from {controller} and becomes active.',
    stops: '{node} has received no order for {ageMs} ms, so it stops.',
    carriesOn: '{node} has received no order for {ageMs} ms, so it continues autonomously.',
    refusesOrder: '{node} is already in term {term}, so it rejects {controller}’s order from term {old}.',

    stands:
      '{node} has received no order for {silentMs} ms, so it starts an election for term {term}. It needs {needed} of {size} votes.',
    votes: '{node} votes for {candidate}, the first candidate to request its vote in term {term}.',
    votesAgain: '{node} has already voted for {vote} in term {term}, yet it votes for {candidate} as well.',
    hasVoted: '{node} has already voted for {vote} in term {term}, so it does not vote for {candidate}.',
    wins: '{node} wins {votes} of {size} votes and becomes the controller for term {term}.',
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type On<Type> = EventOf<typeof spec, Type>
export type State = StateOf<Member>

export const isDrone = ({ self, members }: ClusterMember): boolean => members[0] !== self

/** A member of the swarm. The first is the command centre, which controls term 1. The rest are drones. */
class Member extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly members = this.boot.members
  disk = (this.boot.disk as Disk | undefined) ?? { term: 1, vote: isDrone(this.boot) ? null : this.self }
  order: AcceptedOrder | null = null
  isActing = false
  /** The number of order broadcasts since this member became the controller. */
  round = 0
  /** The members that voted for this candidate or acknowledged this controller's last order, including itself. */
  supporters: readonly NodeId[] = []
  /** The boot time on the member's own clock. */
  startedAt: Micros = 0
  /** The time when this member became the controller or a majority last acknowledged its order. */
  lastQuorumAt: Micros = 0

  /** With `vote-is-durable` off, votes after term 1 are not saved. */
  protected override durableState() {
    const { disk } = this
    return this.rule('vote-is-durable') || disk.vote === null || disk.term === 1 ? disk : undefined
  }

  private msSince(time: Micros) {
    return Math.round(microsToMs(this.now - time))
  }

  // Start. Copying `disk` makes the node write it.

  /** Returns true if this node is the command centre and has seen no election. */
  isInitialController() {
    return !isDrone(this) && this.disk.term === 1
  }

  startAsController() {
    this.disk = { ...this.disk }
    this.takeControl()
    this.note('commands', { drones: getOtherMembers(this).length, everyMs: this.config.orderEveryMs })
  }

  startAsFollower() {
    this.disk = { ...this.disk }
    this.startedAt = this.now
    this.resetElectionTimer()
  }

  // The controller

  private takeControl() {
    this.round = 0
    this.lastQuorumAt = this.now
    this.stopTimer('silence')
    this.resetQuorumTimer()
    this.broadcastOrder()
  }

  /** Sends a new order to all other members. A drone that is the controller also obeys its own order. */
  broadcastOrder() {
    this.round += 1
    this.supporters = [this.self]
    this.startTimer('nextOrder', this.config.orderEveryMs)
    const order = this.createOrder()
    if (isDrone(this)) {
      this.order = this.toAcceptedOrder(this.self, order)
      this.act()
    }
    this.sendToOthers(order)
  }

  private createOrder() {
    return { type: 'order', term: this.disk.term, round: this.round, givenAt: this.now } as const
  }

  /** Sends an order immediately, so that the drone need not wait for the next broadcast. */
  sendOrder({ from }: On<'ready'>) {
    this.send(from, this.createOrder())
  }

  /** Counts a drone's acknowledgement of the latest order. A majority keeps the controller from stepping down. */
  countAck(event: On<'ack'>) {
    if (!this.isNewSupporter(event)) return
    this.supporters = [...this.supporters, event.from]
    if (this.supporters.length !== majorityOf(this.members.length)) return
    this.lastQuorumAt = this.now
    this.resetQuorumTimer()
  }

  private isNewSupporter({ from, message: { term } }: On<'ack' | 'vote'>) {
    return term === this.disk.term && !this.supporters.includes(from)
  }

  resetQuorumTimer() {
    this.startTimer('majority', this.config.electionTimeoutMs[1])
  }

  /** Returns whether a controller that loses its majority steps down (CheckQuorum, Ongaro 2014, §6.2). */
  isCheckQuorumOn() {
    return this.config.withoutOrders === 'elect' && this.config.acks
  }

  stepDownWithoutQuorum() {
    const size = this.members.length
    this.supporters = []
    this.resetElectionTimer()
    this.note('resigns', { size, needed: majorityOf(size), silentMs: this.msSince(this.lastQuorumAt) })
  }

  stopControllerTimers() {
    this.stopTimer('nextOrder')
    this.stopTimer('majority')
  }

  // Drones. An order's lifetime is measured from its arrival, on the drone's own clock.

  /** Returns true if the order is from a stale term or was overtaken by a newer order. */
  isStaleOrder({ message: { term, givenAt } }: On<'order'>) {
    if (term < this.disk.term) return this.rule('old-terms-are-refused')
    return this.order?.term === term && givenAt <= this.order.givenAt
  }

  rejectOrder({ from, message: { term: old } }: On<'order'>) {
    const { term } = this.disk
    if (old === term) return
    this.send(from, { type: 'newerTerm', term })
    this.note('refusesOrder', { controller: from, old, term })
  }

  acceptOrder({ from, message: order }: On<'order'>) {
    const { term } = order
    if (term > this.disk.term) this.disk = { term, vote: null }
    // Without elections, the drone needs no election timer until the order expires.
    const stoppedSilenceTimer = this.config.withoutOrders !== 'elect'
    this.order = { ...this.toAcceptedOrder(from, order), stoppedSilenceTimer }
    if (isDrone(this)) this.act()
    if (stoppedSilenceTimer) this.stopTimer('silence')
    else this.resetElectionTimer()
    if (this.config.acks) this.send(from, { type: 'ack', term })
    if (this.isActing && !this.before.isActing) this.note('acts', { controller: from })
  }

  private toAcceptedOrder(from: NodeId, { term, round, givenAt }: Order): AcceptedOrder {
    const expiresAt = this.now + msToMicros(this.config.orderLastsMs)
    return { from, term, round, givenAt, receivedAt: this.now, expiresAt }
  }

  private act() {
    this.isActing = true
    this.startTimer('expiry', this.config.orderLastsMs)
  }

  hasOrder() {
    return this.isActing
  }

  doOrdersExpire() {
    return this.rule('orders-expire')
  }

  expireOrder() {
    this.isActing = false
    const ageMs = this.msSince(this.order?.receivedAt ?? this.now)
    this.note(this.config.withoutOrders === 'carry on' ? 'carriesOn' : 'stops', { ageMs })
  }

  /**
   * Lets a drone keep acting on an expired order. If elections were enabled after that order arrived, also starts the
   * election timer, but only once: a timer that is restarted at every expiry would never fire.
   */
  keepExpiredOrder() {
    this.startTimer('expiry', this.config.orderEveryMs)
    if (!this.order?.stoppedSilenceTimer || this.config.withoutOrders !== 'elect') return
    this.order = { ...this.order, stoppedSilenceTimer: false }
    this.resetElectionTimer()
  }

  askForOrder() {
    const { order } = this
    this.resetElectionTimer()
    if (isDrone(this) && order !== null && order.from !== this.self) this.send(order.from, { type: 'ready' })
  }

  canActWithoutOrders() {
    return isDrone(this) && this.order !== null && this.config.withoutOrders === 'carry on'
  }

  reportStatus({ from, message: { id } }: On<'request'>) {
    this.send(from, { type: 'response', id, outcome: 'ok', value: this.isActing ? 'acts' : 'idle' })
  }

  // Elections follow Raft (Ongaro & Ousterhout 2014, §5.2). There is no log, so the first candidate gets the vote.

  resetElectionTimer() {
    this.startTimer('silence', ...this.config.electionTimeoutMs)
  }

  canStartElection() {
    return isDrone(this) && this.config.withoutOrders === 'elect'
  }

  startElection() {
    const term = this.disk.term + 1
    const size = this.members.length
    this.disk = { term, vote: this.self }
    this.supporters = [this.self]
    this.resetElectionTimer()
    this.sendToOthers({ type: 'candidacy', term })
    const silentMs = this.msSince(this.order?.receivedAt ?? this.startedAt)
    this.note('stands', { term, silentMs, needed: majorityOf(size), size })
  }

  /** Returns the node's vote in a term that is not stale. */
  private getVoteIn(term: number) {
    return term > this.disk.term ? null : this.disk.vote
  }

  canGrantVote({ from, message: { term } }: On<'candidacy'>) {
    const { term: currentTerm } = this.disk
    const vote = this.getVoteIn(term)
    const isFree = vote === null || vote === from
    return (
      this.check('termIsCurrent', term >= currentTerm, () => `term is ${term}, currentTerm is ${currentTerm}`) &&
      this.check('one-vote-per-term', isFree, () => `votedFor is ${vote ?? 'null'}, the candidate is ${from}`)
    )
  }

  grantVote({ from: candidate, message: { term } }: On<'candidacy'>) {
    const vote = this.getVoteIn(term)
    this.disk = { term, vote: candidate }
    this.supporters = []
    this.send(candidate, { type: 'vote', term })
    this.resetElectionTimer()
    if (vote === null || vote === candidate) this.note('votes', { candidate, term })
    else this.note('votesAgain', { candidate, vote, term })
  }

  denyVote({ from: candidate, message: request }: On<'candidacy'>) {
    const { term, vote } = this.disk
    if (request.term < term) this.send(candidate, { type: 'newerTerm', term })
    else if (vote !== this.self) this.note('hasVoted', { candidate, vote: vote ?? '', term })
  }

  /** With `majority-of-all` off, the first vote from another node is enough. */
  isWinningVote(event: On<'vote'>) {
    const votes = this.supporters.length + 1
    const size = this.members.length
    const describe = () => `votes: ${votes} of ${size}; a majority is ${majorityOf(size)}`
    return this.isNewSupporter(event) && this.check('majority-of-all', votes >= majorityOf(size), describe)
  }

  countVote(event: On<'vote'>) {
    if (this.isNewSupporter(event)) this.supporters = [...this.supporters, event.from]
  }

  becomeController() {
    const votes = this.supporters.length + 1
    this.takeControl()
    this.note('wins', { votes, size: this.members.length, term: this.disk.term })
  }

  isHigherTerm({ message: { term } }: On<'newerTerm'>) {
    return term > this.disk.term
  }

  adoptTerm({ from, message: { term } }: On<'newerTerm'>) {
    const old = this.disk.term
    this.disk = { term, vote: null }
    this.supporters = []
    this.resetElectionTimer()
    this.note('givesWay', { from, term, old })
  }
}

/** A candidate or a controller keeps its role when its order expires. */
const expiryTimeout = [{ guard: 'doOrdersExpire', actions: 'expireOrder' }, { actions: 'keepExpiredOrder' }] as const

export const machine = setup(spec, Member).createMachine({
  id: 'member',
  initial: 'booting',
  on: {
    order: [
      { guard: 'isStaleOrder', actions: 'rejectOrder' },
      { target: '.deciding', actions: 'acceptOrder' },
    ],
    expiryTimeout: [
      { guard: 'doOrdersExpire', target: '.deciding', actions: ['expireOrder', 'resetElectionTimer'] },
      { actions: 'keepExpiredOrder' },
    ],
    silenceTimeout: [
      { guard: 'canStartElection', target: '.candidate', actions: 'startElection' },
      { target: '.deciding', actions: 'askForOrder' },
    ],
    candidacy: [{ guard: 'canGrantVote', target: '.deciding', actions: 'grantVote' }, { actions: 'denyVote' }],
    newerTerm: { guard: 'isHigherTerm', target: '.deciding', actions: 'adoptTerm' },
    request: { actions: 'reportStatus' },
  },
  states: {
    booting: {
      on: {
        start: [
          { guard: 'isInitialController', target: 'controller', actions: 'startAsController' },
          { target: 'idle', actions: 'startAsFollower' },
        ],
      },
    },
    /** A follower passes through this state to one of the next three. */
    deciding: {
      always: [
        { guard: 'hasOrder', target: 'acting' },
        { guard: 'canActWithoutOrders', target: 'autonomous' },
        { target: 'idle' },
      ],
    },
    idle: {},
    acting: {},
    /** The drone runs its built-in program without orders. */
    autonomous: {},
    candidate: {
      on: {
        vote: [{ guard: 'isWinningVote', target: 'controller', actions: 'becomeController' }, { actions: 'countVote' }],
        expiryTimeout,
      },
    },
    controller: {
      exit: 'stopControllerTimers',
      on: {
        nextOrderTimeout: { actions: 'broadcastOrder' },
        ready: { actions: 'sendOrder' },
        ack: { actions: 'countAck' },
        majorityTimeout: [
          { guard: 'isCheckQuorumOn', target: 'deciding', actions: 'stepDownWithoutQuorum' },
          { actions: 'resetQuorumTimer' },
        ],
        expiryTimeout,
      },
    },
  },
})
