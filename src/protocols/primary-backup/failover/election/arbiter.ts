import { msToMicros, ProtocolNode, setup, type Micros, type NodeId, type StateOf } from '#kit'
import { spec, type On } from '../../spec.ts'

interface Disk {
  readonly epoch: number
  readonly votedFor: NodeId | null
}

export type ArbiterState = StateOf<Arbiter>

/** MongoDB's arbiter: a member that votes and responds to heartbeats, but has no log and never becomes primary. */
class Arbiter extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly manager = this.boot.config.manager
  disk = (this.boot.disk as Disk | undefined) ?? { epoch: 1, votedFor: null }
  knownPrimary: NodeId | null = null
  lastHeardAt: Micros = 0

  /** The response tells an old primary the current epoch. */
  answerHeartbeat({ from, message }: On<'heartbeat'>) {
    this.advanceEpoch(message.epoch)
    this.send(from, { type: 'arbiterAck', epoch: this.disk.epoch })
    if (message.epoch < this.disk.epoch) return

    this.knownPrimary = from
    this.lastHeardAt = this.now
  }

  voteAsArbiter(event: On<'requestVote'>) {
    const { from: candidate, message } = event
    const { epoch: asked, dryRun } = message
    if (!dryRun) this.advanceEpoch(asked)

    const granted = this.checkVoteIsFree(event) && this.checkPrimaryIsSilent(candidate)
    this.send(candidate, { type: 'vote', epoch: this.disk.epoch, granted, asked, dryRun })
    if (!granted || dryRun) return

    this.disk = { epoch: asked, votedFor: candidate }
    this.note('arbiterVotes', { candidate, epoch: asked })
  }

  private checkVoteIsFree({ from: candidate, message: { epoch: asked, dryRun } }: On<'requestVote'>) {
    const { epoch, votedFor } = this.disk
    const isOld = dryRun ? asked <= epoch : asked < epoch
    const isTaken = !dryRun && votedFor !== null && votedFor !== candidate

    if (isOld) this.note('refusesOld', { candidate, asked, epoch })
    else if (isTaken) this.note('refusesTaken', { candidate, votedFor, epoch })
    return this.check('isArbiterVoteFree', !isOld && !isTaken)
  }

  /** Without this rule, two servers that reach only the arbiter would keep replacing each other. */
  private checkPrimaryIsSilent(candidate: NodeId) {
    const leader = this.getLivePrimary()
    const seesPrimary = leader !== null && leader !== candidate

    if (seesPrimary) this.note('arbiterRefuses', { candidate, leader })
    return this.check('isPrimarySilent', !seesPrimary)
  }

  private getLivePrimary() {
    return this.now - this.lastHeardAt < msToMicros(this.config.detectMs) ? this.knownPrimary : null
  }

  private advanceEpoch(epoch: number) {
    if (epoch > this.disk.epoch) this.disk = { epoch, votedFor: null }
  }

  redirectAsArbiter({ from, message: { id } }: On<'request'>) {
    const leader = this.getLivePrimary()
    this.send(from, { type: 'redirect', id, ...(leader !== null && { leader }) })
  }

  rejectCommand() {
    this.note('arbiterRejectsCommand')
  }
}

export const arbiterMachine = setup(spec, Arbiter).createMachine({
  id: 'arbiter',
  initial: 'arbiter',
  states: {
    arbiter: {
      on: {
        heartbeat: { actions: 'answerHeartbeat' },
        requestVote: { actions: 'voteAsArbiter' },
        request: { actions: 'redirectAsArbiter' },
        op: { actions: 'rejectCommand' },
      },
    },
  },
})
