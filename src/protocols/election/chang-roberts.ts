import { setup, type NodeId, type StateOf } from '#kit'
import { ElectionNode, spec, type Config, type On, type RingMessage } from './spec.ts'

/** Chang–Roberts with a participant flag and an announcement round, as in Coulouris et al., §15.3. */

/** Returns the next node on the ring that is not suspected, or undefined if there is none. */
export function findSuccessor({ self, members, suspects }: StateOf<ElectionNode>): NodeId | undefined {
  const index = members.findIndex(({ node }) => node === self)
  return [...members.slice(index + 1), ...members.slice(0, index)].find(({ node }) => !suspects.includes(node))?.node
}

/** Returns a node's id. Without the rule `unique-ids`, the node opposite the highest one uses the highest id too. */
function getIdInUse({ self, members }: StateOf<ElectionNode>, { rules }: Config): number {
  const index = members.findIndex(({ node }) => node === self)
  const own = members[index]?.id ?? 0
  if (rules['unique-ids']) return own
  const opposite = members[(index + (members.length >> 1)) % members.length]?.id ?? own
  return members.every(({ id }) => id <= opposite) ? opposite : own
}

class RingNode extends ElectionNode {
  readonly algorithm = 'chang-roberts'
  override id: number = getIdInUse(this, this.boot.config)
  /** The ring messages whose ACK is missing, oldest first. */
  unacknowledged: readonly { readonly to: NodeId; readonly message: RingMessage }[] = []

  /** Sends a message to the successor, and waits for its ACK if nodes may be skipped. */
  private pass(...messages: readonly RingMessage[]) {
    const to = findSuccessor(this)
    if (to === undefined) return
    for (const message of messages) this.send(to, message)
    if (!this.config.skipCrashed) return
    if (this.unacknowledged.length === 0) this.startDeadline('ack', this.config.ackTimeoutMs)
    this.unacknowledged = [...this.unacknowledged, ...messages.map((message) => ({ to, message }))]
  }

  // Election

  participate() {
    this.id = getIdInUse(this, this.config)
    this.elected = null
  }

  startElection() {
    this.note('startsRing', { id: this.id })
    this.pass({ type: 'election', id: this.id })
  }

  refuseSuspicion() {
    this.note('ringHasNoDetector')
  }

  isLargerId({ message: { id } }: On<'election'>) {
    return id > getIdInUse(this, this.config)
  }

  forwardLargerId({ message }: On<'election'>) {
    this.note('forwardsLarger', { id: message.id, own: this.id })
    this.pass(message)
  }

  replaceSmallerId({ message }: On<'election'>) {
    this.note(message.isRestart ? 'replacesInRestart' : 'replacesSmaller', { id: message.id, own: this.id })
    this.pass({ ...message, id: this.id })
  }

  discardSmallerId({ message }: On<'election'>) {
    const values = { id: message.id, own: this.id }
    if (this.rule('discard-smaller-ids')) return this.note('discardsSmaller', values)
    this.note('forwardsSmaller', values, 'surprising')
    this.pass(message)
  }

  isOwnId({ message: { id } }: On<'election' | 'elected'>) {
    return id === getIdInUse(this, this.config)
  }

  isAlone() {
    return findSuccessor(this) === undefined
  }

  electSelf() {
    this.elected = this.id
    this.note('leadsAlone')
  }

  // Announcement

  becomeLeader({ message: { id } }: On<'election'>) {
    this.id = id
    this.elected = id
    this.note('winsRing', { id })
    this.pass({ type: 'elected', id })
  }

  recordLeader({ message }: On<'elected'>) {
    this.elected = message.id
    this.note('learnsLeader', { id: message.id })
    this.pass(message)
  }

  endAnnouncement({ message: { id } }: On<'elected'>) {
    this.note('announcementReturns', { id })
  }

  // Crashed successors. The paper assumes that no node crashes.

  acknowledge({ from }: On<'election' | 'elected'>) {
    if (this.config.skipCrashed) this.send(from, { type: 'ack' })
  }

  /** A late ACK does not end a suspicion, or a slow link would duplicate a message in every round. */
  recordAck({ from }: On<'ack'>) {
    const index = this.unacknowledged.findIndex(({ to }) => to === from)
    if (index < 0) return
    this.unacknowledged = this.unacknowledged.toSpliced(index, 1)
    if (this.unacknowledged.length > 0) this.startDeadline('ack', this.config.ackTimeoutMs)
    else this.stopTimer('ack')
  }

  /** Suspects the node whose ACK is overdue, and returns the unacknowledged messages. */
  private skipSuccessor() {
    const { unacknowledged } = this
    const suspect = unacknowledged[0]?.to
    if (suspect === undefined) return []
    this.suspects = [...this.suspects, suspect]
    this.unacknowledged = []
    this.note('skips', { suspect, timeoutMs: this.config.ackTimeoutMs })
    return unacknowledged.map(({ message }) => message)
  }

  skipAndResend() {
    const messages = this.skipSuccessor()
    if (messages.length > 0) this.pass(...messages)
  }

  /** Returns the id of the node whose ACK is overdue, if an unacknowledged message carries that id. */
  private findOverdueId() {
    const id = this.members.find(({ node }) => node === this.unacknowledged[0]?.to)?.id
    return this.unacknowledged.some(({ message }) => message.id === id) ? id : undefined
  }

  isCandidateUnresponsive() {
    return this.config.discardSuspected && this.findOverdueId() !== undefined
  }

  skipAndRestart() {
    const id = this.findOverdueId() ?? 0
    this.skipSuccessor()
    this.restartElection(id)
  }

  carriesSuspectedId({ message }: On<'election' | 'elected'>) {
    if (!this.config.discardSuspected) return false
    return this.members.some(({ node, id }) => id === message.id && this.suspects.includes(node))
  }

  discardAndRestart({ message: { id } }: On<'election' | 'elected'>) {
    this.restartElection(id)
  }

  private restartElection(discardedId: number) {
    this.elected = null
    this.note('restartsRing', { id: discardedId, own: this.id })
    this.pass({ type: 'election', id: this.id, isRestart: true })
  }

  isRestartedElection({ message }: On<'election'>) {
    return message.isRestart === true
  }

  rejoin() {
    if (!this.hasCrashed || !this.config.skipCrashed) return
    for (const { node } of this.members) if (node !== this.self) this.send(node, { type: 'rejoin' })
  }

  readmit({ from }: On<'rejoin'>) {
    if (!this.suspects.includes(from)) return
    this.suspects = this.suspects.filter((suspect) => suspect !== from)
    this.note('stopsSkipping', { from })
  }
}

/** The leader is a non-participant too. */
const nonParticipantEvents = {
  op: { guard: 'isElectCommand', target: 'participant', actions: ['participate', 'startElection'] },
  election: [
    { guard: 'carriesSuspectedId', target: 'participant', actions: ['acknowledge', 'discardAndRestart'] },
    { guard: 'isOwnId', target: 'leader', actions: ['acknowledge', 'becomeLeader'] },
    { guard: 'isLargerId', target: 'participant', actions: ['acknowledge', 'participate', 'forwardLargerId'] },
    { target: 'participant', actions: ['acknowledge', 'participate', 'replaceSmallerId'] },
  ],
} as const

export const changRoberts = setup(spec, RingNode).createMachine({
  id: 'changRoberts',
  initial: 'nonParticipant',
  on: {
    op: [{ guard: 'isElectCommand', actions: 'refuseSecondElection' }, { actions: 'refuseSuspicion' }],
    elected: [
      { guard: 'carriesSuspectedId', target: '.participant', actions: ['acknowledge', 'discardAndRestart'] },
      { guard: 'isOwnId', actions: ['acknowledge', 'endAnnouncement'] },
      { target: '.nonParticipant', actions: ['acknowledge', 'recordLeader'] },
    ],
    ack: { actions: 'recordAck' },
    rejoin: { actions: 'readmit' },
    ackTimeout: [
      { guard: 'isCandidateUnresponsive', target: '.participant', actions: 'skipAndRestart' },
      { actions: 'skipAndResend' },
    ],
  },
  states: {
    nonParticipant: { on: { start: { actions: 'rejoin' }, ...nonParticipantEvents } },
    participant: {
      always: { guard: 'isAlone', target: 'leader', actions: 'electSelf' },
      on: {
        election: [
          { guard: 'carriesSuspectedId', actions: ['acknowledge', 'discardAndRestart'] },
          { guard: 'isOwnId', target: 'leader', actions: ['acknowledge', 'becomeLeader'] },
          { guard: 'isLargerId', actions: ['acknowledge', 'forwardLargerId'] },
          { guard: 'isRestartedElection', actions: ['acknowledge', 'replaceSmallerId'] },
          { actions: ['acknowledge', 'discardSmallerId'] },
        ],
      },
    },
    leader: { on: nonParticipantEvents },
  },
})
