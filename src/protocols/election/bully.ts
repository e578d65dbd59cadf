import { msToMicros, setup, type Micros } from '#kit'
import { ElectionNode, spec, type Announcement, type Config, type On } from './spec.ts'

/** The bully algorithm (Garcia-Molina 1982), in the form of Coulouris et al., §15.3. */

/** The first coordinator counts as announced before the run begins. */
const INITIAL_ANNOUNCEMENT = -1

class BullyNode extends ElectionNode {
  readonly algorithm = 'bully'
  /** A cluster starts with the highest id as its coordinator. */
  override elected = this.hasCrashed ? null : Math.max(...this.members.map(({ id }) => id))
  /** The time at which the last election ended on this node. */
  decidedAt: Micros | null = null
  /** The last announcement that this node has sent or received. */
  announcement: Announcement = this.hasCrashed ? null : INITIAL_ANNOUNCEMENT

  /** Returns the nodes that receive this node's ELECTION: those with a higher id, except for a suspected coordinator. */
  private getHigherNodes() {
    return this.members.flatMap(({ node, id }) => (id > this.id && !this.suspects.includes(node) ? node : []))
  }

  private sendToLowerIds(type: 'coordinator' | 'heartbeat') {
    const { id, announcement } = this
    for (const member of this.members) if (member.id < id) this.send(member.node, { type, id, announcement })
  }

  isInitialCoordinator() {
    return this.id === this.elected
  }

  // Reasons to start an election

  hasRestarted() {
    return this.hasCrashed
  }

  onRestart() {
    this.note('recovers')
  }

  onElectCommand() {
    this.note('startsBully')
  }

  suspectCoordinator() {
    this.suspects = this.members.flatMap(({ node, id }) => (id === this.elected ? node : []))
    for (const coordinator of this.suspects) this.note('suspects', { coordinator })
  }

  refuseSuspicion() {
    this.note('isCoordinator')
  }

  onCoordinatorTimeout() {
    this.note('getsNoCoordinator', { timeoutMs: this.config.coordinatorTimeoutMs })
  }

  // Election

  startElection() {
    const { id, announcement } = this
    const higher = this.getHigherNodes()
    this.elected = null
    if (higher.length === 0) return
    this.note('callsHigher', { higher: higher.length > 6 ? `${higher.length} nodes` : higher.join(', ') })
    for (const to of higher) this.send(to, { type: 'election', id, announcement })
    this.startDeadline('answer', this.config.answerTimeoutMs)
  }

  answerAndElect({ from }: On<'election'>) {
    this.note('takesOver', { from })
    this.send(from, { type: 'answer' })
  }

  answer({ from }: On<'election'>) {
    this.note(this.elected === null ? 'onlyAnswers' : 'answersAfterDeciding', { from })
    this.send(from, { type: 'answer' })
  }

  /**
   * Returns true if an ELECTION belongs to the election that has just ended: the COORDINATOR for its sender was still in
   * flight. Starting another election for each such message would multiply the messages. After a round trip, the sender
   * must have missed that COORDINATOR, so it needs a new election.
   */
  isFromEndedElection({ message: { announcement } }: On<'election'>) {
    if (announcement === null || announcement === this.announcement) return false
    return this.decidedAt !== null && this.now - this.decidedAt <= msToMicros(this.config.answerTimeoutMs)
  }

  awaitCoordinator({ from }: On<'answer'>) {
    this.note('standsDown', { from })
    if (this.rule('coordinator-timeout')) this.startDeadline('coordinator', this.config.coordinatorTimeoutMs)
  }

  ignoreAnswer({ from }: On<'answer'>) {
    this.note('extraAnswer', { from }, 'routine')
  }

  stopAnswerTimer() {
    this.stopTimer('answer')
  }

  stopCoordinatorTimer() {
    this.stopTimer('coordinator')
  }

  // Announcement

  hasNoHigherId() {
    return this.getHigherNodes().length === 0
  }

  becomeCoordinator() {
    if (this.hasNoHigherId()) this.note('isHighest')
    else this.note('getsNoAnswer', { timeoutMs: this.config.answerTimeoutMs })
    this.decide(this.id, this.now)
    this.sendToLowerIds('coordinator')
  }

  acceptCoordinator({ from, message }: On<'coordinator'>) {
    this.decide(message.id, message.announcement)
    this.note('accepts', { from })
  }

  private decide(elected: number, announcement: Announcement) {
    this.elected = elected
    this.announcement = announcement
    this.decidedAt = this.now
    this.suspects = []
  }

  // Failure detection by heartbeats

  startHeartbeatTimer() {
    if (this.config.detection === 'heartbeat') this.startTimer('heartbeat', this.config.heartbeatMs)
  }

  sendHeartbeats() {
    this.sendToLowerIds('heartbeat')
  }

  stopHeartbeatTimer() {
    this.stopTimer('heartbeat')
  }

  startDetector() {
    if (this.config.detection === 'heartbeat') this.startDeadline('detector', getDetectionTimeoutMs(this.config))
  }

  stopDetector() {
    this.stopTimer('detector')
  }

  isFromCoordinator({ message: { id } }: On<'heartbeat'>) {
    return id === this.elected
  }

  isFromHigherCoordinator({ message: { id } }: On<'heartbeat'>) {
    return this.elected !== null && id > this.elected
  }

  acceptHigherCoordinator({ from, message }: On<'heartbeat'>) {
    this.decide(message.id, message.announcement)
    this.note('acceptsHeartbeat', { from })
  }
}

/** The timeout allows for a slow heartbeat, and for the pause during an election. */
export const getDetectionTimeoutMs = ({ heartbeatMs, answerTimeoutMs }: Config): number =>
  heartbeatMs + 2 * answerTimeoutMs

const onCommandToElect = { guard: 'isElectCommand', target: 'awaitingAnswer', actions: 'onElectCommand' } as const
const onElectionAfterDeciding = [
  { guard: 'isFromEndedElection', actions: 'answer' },
  { target: 'awaitingAnswer', actions: 'answerAndElect' },
] as const

export const bully = setup(spec, BullyNode).createMachine({
  id: 'bully',
  initial: 'booting',
  on: {
    op: { actions: 'refuseSecondElection' },
    election: { actions: 'answer' },
    answer: { actions: 'ignoreAnswer' },
    coordinator: { target: '.follower', actions: 'acceptCoordinator' },
    heartbeat: { guard: 'isFromHigherCoordinator', target: '.follower', actions: 'acceptHigherCoordinator' },
  },
  states: {
    booting: {
      on: {
        start: [
          { guard: 'hasRestarted', target: 'awaitingAnswer', actions: 'onRestart' },
          { guard: 'isInitialCoordinator', target: 'coordinator' },
          { target: 'follower' },
        ],
      },
    },
    follower: {
      entry: 'startDetector',
      exit: 'stopDetector',
      on: {
        op: [onCommandToElect, { target: 'awaitingAnswer', actions: 'suspectCoordinator' }],
        election: onElectionAfterDeciding,
        heartbeat: { guard: 'isFromCoordinator', actions: 'startDetector' },
        detectorTimeout: { target: 'awaitingAnswer', actions: 'suspectCoordinator' },
      },
    },
    awaitingAnswer: {
      entry: 'startElection',
      exit: 'stopAnswerTimer',
      always: { guard: 'hasNoHigherId', target: 'coordinator', actions: 'becomeCoordinator' },
      on: {
        answer: { target: 'awaitingCoordinator', actions: 'awaitCoordinator' },
        answerTimeout: { target: 'coordinator', actions: 'becomeCoordinator' },
      },
    },
    awaitingCoordinator: {
      exit: 'stopCoordinatorTimer',
      on: { coordinatorTimeout: { target: 'awaitingAnswer', actions: 'onCoordinatorTimeout' } },
    },
    coordinator: {
      entry: 'startHeartbeatTimer',
      exit: 'stopHeartbeatTimer',
      on: {
        op: [onCommandToElect, { actions: 'refuseSuspicion' }],
        election: onElectionAfterDeciding,
        heartbeatTimeout: { actions: ['sendHeartbeats', 'startHeartbeatTimer'] },
      },
    },
  },
})
