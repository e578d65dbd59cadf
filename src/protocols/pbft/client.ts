import { createNodeKind, setup, VotingNode, type StateOf } from '#kit'
import { getFaultBound, getPrimary, spec, type Config, type On, type Reply, type Request } from './spec.ts'

export type ClientState = StateOf<Client>

const addReply = (replies: readonly Reply[], reply: Reply, { rules }: Config): readonly Reply[] => [
  ...(rules['count-votes-once'] ? replies.filter(({ replica }) => replica !== reply.replica) : replies),
  reply,
]

/** Returns the replies with the same result as `reply`, including `reply` itself. */
export const getMatchingReplies = ({ replies }: ClientState, reply: Reply, config: Config): readonly Reply[] =>
  addReply(replies, reply, config).filter(({ result }) => result === reply.result)

/** The client (§4.1). */
class Client extends VotingNode<typeof spec> {
  readonly self = this.boot.self
  readonly members = this.boot.members
  view = 0
  /** The latest request. Its timestamp survives a restart, as one taken from a clock would. */
  request: Request = (this.boot.previousContext as { request: Request } | undefined)?.request ?? {
    client: this.self,
    timestamp: 0,
    operation: '',
  }
  opId = ''
  /** The latest reply of each replica to `request`. */
  replies: readonly Reply[] = []

  sendRequest({ op }: On<'op'>) {
    const timestamp = this.request.timestamp + 1
    const request = { client: this.self, timestamp, operation: String(op.value ?? `op${timestamp}`) }
    const primary = getPrimary(this, this.view)
    this.request = request
    this.opId = op.id
    this.replies = []
    this.line('request', () => `m = ${request.operation}, to ${primary}`)
    this.send(primary, { type: 'request', request })
    this.startTimer('retry', this.config.clientTimeoutMs)
  }

  resendToAll() {
    const { request } = this
    this.note('retries', { request: request.operation, timeoutMs: this.config.clientTimeoutMs })
    for (const to of this.members) this.send(to, { type: 'request', request, isResent: true })
    this.startTimer('retry', this.config.clientTimeoutMs)
  }

  isForCurrentRequest({ message: { timestamp } }: On<'reply'>) {
    return timestamp === this.request.timestamp
  }

  logReply({ message }: On<'reply'>) {
    this.noteRepeatedReply(message)
    this.replies = addReply(this.replies, message, this.config)
  }

  private noteRepeatedReply({ replica, result }: Reply) {
    if (this.replies.some((other) => other.replica === replica && other.result === result))
      this.countsAgain('REPLY', replica)
  }

  hasEnoughReplies(event: On<'reply'>): boolean {
    if (!this.isForCurrentRequest(event)) return false
    if (!this.rule('matching-replies')) return true
    return getMatchingReplies(this, event.message, this.config).length > getFaultBound(this.members.length)
  }

  acceptResult({ message }: On<'reply'>) {
    this.noteRepeatedReply(message)
    const matching = getMatchingReplies(this, message, this.config)
    const values = { request: this.request.operation, result: message.result }
    // A faulty replica may report any view, so trust only the lowest.
    this.view = Math.max(this.view, Math.min(...matching.map(({ view }) => view)))
    if (this.rule('matching-replies')) {
      const replicas = matching.map(({ replica }) => replica).join(', ')
      this.note('acceptsResult', { ...values, replicas, needed: matching.length })
    } else this.note('acceptsFirstResult', { ...values, replica: message.replica })
    this.stopTimer('retry')
    this.complete({ id: this.opId, outcome: 'ok', value: message.result })
  }
}

const machine = setup(spec, Client).createMachine({
  id: 'client',
  initial: 'idle',
  states: {
    idle: { on: { op: { target: 'waiting', actions: 'sendRequest' } } },
    waiting: {
      on: {
        reply: [
          { guard: 'hasEnoughReplies', target: 'idle', actions: 'acceptResult' },
          { guard: 'isForCurrentRequest', actions: 'logReply' },
        ],
        retryTimeout: { actions: 'resendToAll' },
      },
    },
  },
})

export const client = createNodeKind(machine)
