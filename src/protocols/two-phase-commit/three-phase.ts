import { majorityOf, setup, type NodeId, type StateOf } from '#kit'
import { findRecord } from './disk.ts'
import { spec, type On, type ParticipantState, type PreDecision } from './spec.ts'
import { Coordinator, coordinatorEvents, Participant, participantEvents, whileLocked } from './two-phase.ts'

/**
 * Three-phase commit (Skeen, "Nonblocking Commit Protocols", 1981). Voting and the decision messages are those of
 * two-phase commit. Majority termination follows Skeen, "A Quorum-Based Commit Protocol", 1982.
 */

class ThreePhaseCoordinator extends Coordinator {
  override voting = this.disk.preCommitted ?? null
  /** The banks that have sent an ACK, or that have asked for the decision after a restart. */
  responders: readonly NodeId[] = []

  protected override durableState() {
    return this.disk
  }

  // Phase 2: pre-commit

  /** Logs that PRE-COMMIT is sent. From here on, the coordinator must not presume an abort. */
  sendPreCommits() {
    const { txn, legs } = this.current
    this.disk = { ...this.disk, preCommitted: this.voting }
    this.responders = []
    this.note('preCommits', { txn, votes: legs.length })
    for (const bank of this.participants) this.send(bank, { type: 'preCommit', txn })
    this.startDeadline('votes', this.config.voteTimeoutMs)
  }

  recordResponder({ from }: On<'ack' | 'inquiry'>) {
    if (!this.responders.includes(from)) this.responders = [...this.responders, from]
  }

  haveAllResponded() {
    return this.getSilentBanks().length === 0
  }

  private getSilentBanks() {
    return this.participants.filter((bank) => !this.responders.includes(bank))
  }

  private countAcks() {
    const { txn, legs } = this.current
    return { txn, acks: legs.length - this.getSilentBanks().length, size: legs.length }
  }

  // Phase 3: commit

  hasEnoughAcks() {
    return this.haveAllResponded() || !this.rule('wait-for-acks')
  }

  commitAfterAcks() {
    this.stopTimer('votes')
    this.note(this.haveAllResponded() ? 'commitsAcked' : 'commitsEarly', { txn: this.current.txn })
    this.decide(true)
  }

  /** Returns true if a majority has acknowledged, or if the system is synchronous, where a timeout proves a crash. */
  canCommitOnTimeout() {
    const { acks, size } = this.countAcks()
    return !this.config.requireMajority || acks >= majorityOf(size)
  }

  commitOnAckTimeout() {
    this.stopTimer('votes')
    if (this.config.requireMajority) this.note('commitsOnMajority', this.countAcks())
    else this.note('commitsUnacked', { txn: this.current.txn, banks: this.getSilentBanks().join(' and ') })
    this.decide(true)
  }

  /** Ends a transaction for which PRE-COMMIT is in the log. */
  private decide(isCommit: boolean) {
    this.disk = { ...this.disk, preCommitted: null }
    if (isCommit) this.commit()
    else this.abort()
  }

  // Learning the participants' decision

  noteTooFewAcks() {
    this.note('asksAfterAcks', this.countAcks())
    this.responders = []
  }

  hasPreCommitRecord() {
    return this.voting !== null
  }

  recoverPreCommit() {
    this.note('asksAfterRestart', { txn: this.current.txn })
    this.resendCommits()
  }

  askParticipants() {
    for (const bank of this.participants) this.send(bank, { type: 'inquiry', txn: this.current.txn })
    this.startTimer('doubt', this.config.inDoubtMs)
  }

  stopAsking() {
    this.stopTimer('doubt')
  }

  adoptDecision({ from, message: { txn, commit } }: On<'verdict'>) {
    this.stopTimer('votes')
    this.note('learnsDecision', { from, txn, outcome: commit ? 'committed' : 'aborted' })
    this.decide(commit)
  }

  /** Commits once all participants have asked for the decision. Only restarted ones ask, so none of them has decided. */
  commitAfterTotalFailure() {
    this.stopTimer('votes')
    this.note('commitsAfterTotalFailure', { txn: this.current.txn })
    this.decide(true)
  }
}

export type ThreePhaseCoordinatorState = StateOf<ThreePhaseCoordinator>

export const threePhaseCoordinator = setup(spec, ThreePhaseCoordinator).createMachine({
  id: 'threePhaseCoordinator',
  initial: 'booting',
  on: coordinatorEvents,
  states: {
    booting: {
      on: {
        start: [
          { guard: 'hasPreCommitRecord', target: 'asking', actions: 'recoverPreCommit' },
          { target: 'idle', actions: 'recover' },
        ],
      },
    },
    idle: { always: { guard: 'hasQueuedTransfer', target: 'voting', actions: 'startVoting' } },
    voting: {
      on: {
        vote: [
          { guard: 'isLastYesVote', target: 'preCommitted', actions: 'sendPreCommits' },
          { guard: 'isNoVote', target: 'idle', actions: 'abortOnNoVote' },
          { guard: 'isForCurrentTransaction', actions: 'recordYesVote' },
        ],
        votesTimeout: { target: 'idle', actions: 'abortOnVoteTimeout' },
      },
    },
    preCommitted: {
      always: { guard: 'hasEnoughAcks', target: 'idle', actions: 'commitAfterAcks' },
      on: {
        ack: { guard: 'isForCurrentTransaction', actions: 'recordResponder' },
        votesTimeout: [
          { guard: 'canCommitOnTimeout', target: 'idle', actions: 'commitOnAckTimeout' },
          { target: 'asking', actions: 'noteTooFewAcks' },
        ],
      },
    },
    asking: {
      entry: 'askParticipants',
      exit: 'stopAsking',
      always: { guard: 'haveAllResponded', target: 'idle', actions: 'commitAfterTotalFailure' },
      on: {
        verdict: { guard: 'isForCurrentTransaction', target: 'idle', actions: 'adoptDecision' },
        inquiry: { guard: 'isForCurrentTransaction', actions: 'recordResponder' },
        doubtTimeout: { actions: 'askParticipants' },
      },
    },
  },
})

/** An undecided participant's view of the termination protocol. */
interface Termination {
  /** The node that the participant regards as the coordinator. */
  readonly coordinator: NodeId
  /** On a new coordinator, the states that the other participants have reported or acknowledged. */
  readonly states: Readonly<Record<NodeId, ParticipantState>>
  /** On a new coordinator, the state that it has asked the uncertain participants to enter. */
  readonly target?: PreDecision
}

const REQUESTED_STATE = { preCommit: 'pre-committed', preAbort: 'pre-aborted' } as const

class ThreePhaseParticipant extends Participant {
  termination: Termination = { coordinator: this.coordinator, states: {} }

  private get ownState() {
    return this.prepared.state ?? 'uncertain'
  }

  /** The number of participants in the prepared transaction. */
  private get size() {
    return this.prepared.others.length + 1
  }

  protected override durableState() {
    return this.disk
  }

  protected override dependsOnCoordinator() {
    return false
  }

  protected override asksOthers() {
    return true
  }

  followOriginalCoordinator() {
    this.termination = { coordinator: this.coordinator, states: {} }
  }

  // Phase 2: pre-commit

  isPreCommitted() {
    return this.ownState === 'pre-committed'
  }

  isPreAborted() {
    return this.ownState === 'pre-aborted'
  }

  /** A participant never moves between pre-committed and pre-aborted, so at most one of the two can reach its quorum. */
  canAcceptPreDecision(event: On<'preCommit' | 'preAbort'>) {
    return this.isForPreparedTransaction(event) && ['uncertain', REQUESTED_STATE[event.type]].includes(this.ownState)
  }

  acceptPreDecision({ type, from, message: { txn } }: On<'preCommit' | 'preAbort'>) {
    const state = REQUESTED_STATE[type]
    this.leaveUncertainty(state)
    this.send(from, { type: 'ack', txn, state })
    this.awaitDecision()
    this.note('entersPreDecision', { state, txn, from })
  }

  private leaveUncertainty(state: PreDecision) {
    if (this.ownState === 'uncertain') this.disk = { ...this.disk, prepared: { ...this.prepared, state } }
  }

  // Termination protocol: choosing a new coordinator

  /** Returns the participant after the current coordinator, in the order of the servers. The first follows the last. */
  private getNextCoordinator() {
    const order = this.members.filter((id) => id === this.self || this.prepared.others.includes(id))
    return order[(order.indexOf(this.termination.coordinator) + 1) % order.length] ?? this.self
  }

  /** Returns true if this participant is next in line, or is already the coordinator and retries after being blocked. */
  isNextCoordinator() {
    const { self } = this
    const isRetry = this.termination.coordinator === self
    const next = this.getNextCoordinator()
    return this.check('isNext', isRetry || next === self, () => (isRetry ? `${self} tries again` : `${next} is next`))
  }

  waitForNextCoordinator() {
    const { coordinator } = this.termination
    const next = this.getNextCoordinator()
    this.termination = { coordinator: next, states: {} }
    this.awaitDecision()
    this.note('expectsTakeover', { coordinator, next, txn: this.prepared.txn })
  }

  reportUndecidedState({ from, message: { txn } }: On<'stateRequest'>) {
    this.termination = { ...this.termination, coordinator: from }
    this.send(from, { type: 'stateReport', txn, state: this.ownState })
    this.awaitDecision()
  }

  /** A participant that has not voted aborts, and a recovering one does not reply. */
  reportDecision({ from, message: { txn } }: On<'stateRequest'>) {
    if (txn === this.disk.prepared?.txn) return
    const outcome = findRecord(this.disk.outcomes, txn)
    this.send(from, { type: 'stateReport', txn, state: outcome?.committed ? 'committed' : 'aborted' })
    if (outcome) return
    this.logOutcome(txn, 0, false)
    this.note('abortsUnprepared', { txn })
  }

  // Termination protocol: the new coordinator collects the states

  requestStates() {
    const { txn, others } = this.prepared
    this.termination = { coordinator: this.self, states: {} }
    this.note('takesOver', { txn })
    for (const bank of others) this.send(bank, { type: 'stateRequest', txn })
    this.startDeadline('votes', this.config.voteTimeoutMs)
  }

  stopWaitingForReplies() {
    this.stopTimer('votes')
  }

  recordState({ from, message: { txn, state } }: On<'stateReport' | 'ack'>) {
    if (txn !== this.prepared.txn) return
    this.termination = { ...this.termination, states: { ...this.termination.states, [from]: state } }
  }

  hasAllStates() {
    return Object.keys(this.getStates()).length >= this.size
  }

  private getStates(): Termination['states'] {
    return { [this.self]: this.ownState, ...this.termination.states }
  }

  private count(...wanted: readonly ParticipantState[]) {
    return Object.values(this.getStates()).filter((state) => wanted.includes(state)).length
  }

  /** Returns the values for a note. The states look like `n2 uncertain, n3 pre-committed`. */
  private describeStates() {
    const states = Object.entries(this.getStates()).map((entry) => entry.join(' '))
    return { txn: this.prepared.txn, states: states.join(', ') }
  }

  // Termination protocol: the new coordinator decides

  hasAbortedParticipant() {
    return this.count('aborted') > 0
  }

  hasCommittedParticipant() {
    return this.count('committed') > 0
  }

  adoptReportedDecision() {
    const outcome = this.hasAbortedParticipant() ? 'aborted' : 'committed'
    const values = { ...this.describeStates(), outcome }
    this.terminate(outcome === 'committed', () => this.note('adoptsDecision', values))
  }

  lacksMajority() {
    return this.config.requireMajority && Object.keys(this.getStates()).length < majorityOf(this.size)
  }

  block() {
    this.awaitDecision()
    this.note('lacksMajority', { ...this.describeStates(), size: this.size })
  }

  /**
   * Returns how many participants must be in `state` before the decision. With majority termination, a commit needs a
   * majority and an abort needs half, so the two exclude each other and a tie cannot block forever.
   */
  private getQuorum(state: PreDecision) {
    if (!this.config.requireMajority) return 1
    return state === 'pre-committed' ? majorityOf(this.size) : Math.ceil(this.size / 2)
  }

  private canReachQuorum(state: PreDecision) {
    return this.count('uncertain', state) >= this.getQuorum(state)
  }

  canPreCommit() {
    return this.count('pre-committed') > 0 && this.canReachQuorum('pre-committed')
  }

  preCommitUncertain() {
    this.note('continuesCommit', this.describeStates())
    this.sendToUncertain('preCommit')
  }

  canAbortWithoutPreAbort() {
    return !this.config.requireMajority
  }

  abortBecauseAllUncertain() {
    const values = this.describeStates()
    this.terminate(false, () => this.note('terminatesUncertain', values))
  }

  canPreAbort() {
    return this.canReachQuorum('pre-aborted')
  }

  preAbortUncertain() {
    this.note('continuesAbort', this.describeStates())
    this.sendToUncertain('preAbort')
  }

  private sendToUncertain(type: 'preCommit' | 'preAbort') {
    const { txn, others } = this.prepared
    const target = REQUESTED_STATE[type]
    this.leaveUncertainty(target)
    this.termination = { ...this.termination, target }
    for (const bank of others) if (this.termination.states[bank] === 'uncertain') this.send(bank, { type, txn })
    this.startDeadline('votes', this.config.voteTimeoutMs)
  }

  hasAckQuorum() {
    const { target } = this.termination
    return target !== undefined && this.count(target) >= this.getQuorum(target)
  }

  hasAllAcks() {
    if (this.termination.target === 'pre-committed' && !this.rule('wait-for-acks')) return true
    return this.count('uncertain') === 0 && this.hasAckQuorum()
  }

  decideAfterAcks() {
    const { target: state = 'pre-aborted' } = this.termination
    const outcome = state === 'pre-committed' ? 'committed' : 'aborted'
    const values = { txn: this.prepared.txn, count: this.count(state), size: this.size, state, outcome }
    this.terminate(outcome === 'committed', () => this.note('terminates', values))
  }

  /** Applies the decision here, explains it, and sends it to the other participants. */
  private terminate(commit: boolean, explain: () => void) {
    const { txn, others } = this.prepared
    this.finish(commit)
    explain()
    for (const bank of others) this.send(bank, { type: 'verdict', txn, commit })
  }

  // Recovery

  /**
   * Without majority termination, a restarted participant may only ask for the decision, because the others may have
   * decided against the state on its disk.
   */
  canRejoin() {
    return this.isInDoubt() && this.config.requireMajority
  }

  rejoin() {
    this.awaitDecision()
    this.note('rejoins', { state: this.ownState, txn: this.prepared.txn })
  }
}

const block = { target: '#waiting', actions: 'block' } as const

/** The termination protocol, on the participant whose turn it is. */
const newCoordinator = {
  initial: 'collecting',
  exit: 'stopWaitingForReplies',
  states: {
    collecting: {
      entry: 'requestStates',
      always: { guard: 'hasAllStates', target: 'deciding' },
      on: { stateReport: { actions: 'recordState' }, votesTimeout: { target: 'deciding' } },
    },
    deciding: {
      always: [
        { guard: 'hasAbortedParticipant', target: '#free', actions: 'adoptReportedDecision' },
        { guard: 'hasCommittedParticipant', target: '#free', actions: 'adoptReportedDecision' },
        { guard: 'lacksMajority', ...block },
        { guard: 'canPreCommit', target: 'awaitingAcks', actions: 'preCommitUncertain' },
        { guard: 'canAbortWithoutPreAbort', target: '#free', actions: 'abortBecauseAllUncertain' },
        { guard: 'canPreAbort', target: 'awaitingAcks', actions: 'preAbortUncertain' },
        block,
      ],
    },
    awaitingAcks: {
      always: { guard: 'hasAllAcks', target: '#free', actions: 'decideAfterAcks' },
      on: {
        ack: { actions: 'recordState' },
        votesTimeout: [{ guard: 'hasAckQuorum', target: '#free', actions: 'decideAfterAcks' }, block],
      },
    },
  },
} as const

export const threePhaseParticipant = setup(spec, ThreePhaseParticipant).createMachine({
  id: 'threePhaseParticipant',
  initial: 'booting',
  on: {
    prepare: [
      { guard: 'canVoteYes', target: '.undecided', actions: ['voteYes', 'followOriginalCoordinator'] },
      { actions: 'voteNo' },
    ],
    ...participantEvents,
    stateRequest: { actions: 'reportDecision' },
  },
  states: {
    booting: {
      on: {
        start: [
          { guard: 'canRejoin', target: 'undecided', actions: 'rejoin' },
          { guard: 'isInDoubt', target: 'recovering', actions: 'recoverInDoubt' },
          { target: 'free' },
        ],
      },
    },
    free: { id: 'free', on: { request: { guard: 'isReadOfOwnAccount', actions: 'serveRead' } } },
    undecided: {
      initial: 'waiting',
      on: {
        ...whileLocked,
        preCommit: { guard: 'canAcceptPreDecision', actions: 'acceptPreDecision' },
        preAbort: { guard: 'canAcceptPreDecision', actions: 'acceptPreDecision' },
        stateRequest: { guard: 'isForPreparedTransaction', actions: 'reportUndecidedState' },
      },
      states: {
        waiting: {
          id: 'waiting',
          initial: 'uncertain',
          on: {
            doubtTimeout: [
              { guard: 'isNextCoordinator', target: 'newCoordinator' },
              { actions: 'waitForNextCoordinator' },
            ],
          },
          states: {
            uncertain: {
              always: [
                { guard: 'isPreCommitted', target: 'preCommitted' },
                { guard: 'isPreAborted', target: 'preAborted' },
              ],
            },
            preCommitted: {},
            preAborted: {},
          },
        },
        newCoordinator,
      },
    },
    recovering: { on: { ...whileLocked, doubtTimeout: { actions: 'keepWaiting' } } },
  },
})
