import { toChunkedList, chunkedSlice } from '../../../../core/engine/chunked-list.ts'
import type { EngineEffect, Message, NodeId, Op, Role } from '../../../../core/engine/protocol.ts'
import { compileStatechart } from '../../../../core/engine/statechart.ts'
import type { MachineState } from '../../../../core/engine/statechart.ts'
import { protocol } from '../protocol.ts'
import { boot } from '../definitions.ts'
import type { Config, Rpc, Server as State, raft } from '../definitions.ts'

const { machine } = protocol.roles['server'] as Role
export const stepper = compileStatechart<State>(machine)

type Sent = Parameters<typeof raft.send>[1]

export const members = (size: number): NodeId[] => Array.from({ length: size }, (_, i) => `n${i + 1}`)

/** All rules on, and the knobs as they are by default, except for what is given. */
export function configOf({ off = [], ...changed }: Partial<Config> & { off?: string[] } = {}): Config {
  const defaults = Object.fromEntries(Object.entries(protocol.knobs).map(([name, knob]) => [name, knob.default]))
  const rules = Object.fromEntries(protocol.rules.map(({ id }) => [id, !off.includes(id)]))
  return { ...defaults, ...changed, rules } as Config
}

/** A log of no-ops with these terms. */
export const logOf = (terms: readonly number[]) => toChunkedList(terms.map((term) => ({ term, command: null })))

interface Begin {
  readonly size?: number
  readonly term?: number
  readonly vote?: NodeId | null
  readonly terms?: readonly number[]
  readonly config?: Config
}

/** One server, n1, without a cluster: messages are handed to it, and what it sends is looked at. */
export class Server {
  state: MachineState<State>
  mono = 0
  config: Config
  /** What the last event led to. */
  effects: readonly EngineEffect[] = []

  constructor({ size = 3, term = 0, vote = null, terms = [], config = configOf() }: Begin = {}) {
    const disk = { currentTerm: term, votedFor: vote, log: logOf(terms) }
    this.state = {
      leaf: stepper.initial,
      context: boot({ self: 'n1', members: members(size), disk }),
    }
    this.config = config
    this.give({ type: 'start' })
  }

  get context(): State {
    return this.state.context
  }

  get role(): string {
    return this.state.leaf.path
  }

  /** The terms of its log. */
  get terms(): number[] {
    return chunkedSlice(this.context.log).map(({ term }) => term)
  }

  give(event: { readonly type: string; readonly from?: NodeId; readonly message?: Message; readonly op?: Op }): this {
    const given = { wall: this.mono, mono: this.mono, config: this.config, random: () => 0, ...event }
    const { effects, ...state } = stepper.step(this.state, given)
    this.state = state
    this.effects = effects as readonly EngineEffect[]
    return this
  }

  hear(from: NodeId, message: Rpc): this {
    return this.give({ type: message.type, from, message })
  }

  ask(from: NodeId, id: string, op: string, key: string, value: number | null, serial: number): this {
    const message = { type: 'request', id, session: from, serial, op, key, value }
    return this.give({ type: 'request', from, message })
  }

  /** An operator names the members. */
  reconfigure(value: string): this {
    return this.give({ type: 'op', op: { id: 'o1', op: 'reconfigure', value } })
  }

  /** Stands for election now. */
  campaign(): this {
    return this.give({ type: 'electionTimeout' })
  }

  /** Everybody votes for it. */
  win(): this {
    this.campaign()
    for (const member of this.context.members.slice(1)) {
      if (this.role !== 'leader') this.hear(member, this.vote(true))
    }
    return this
  }

  vote(granted: boolean, term = this.context.currentTerm): Rpc {
    return { type: 'requestVoteReply', term, granted, preVote: false }
  }

  stored(index: number, term = this.context.currentTerm): Rpc {
    return { type: 'appendEntriesReply', term, success: true, index, sentAt: this.mono }
  }

  append(prevLogIndex: number, prevLogTerm: number, terms: readonly number[], leaderCommit = 0): Rpc {
    const entries = terms.map((term) => ({ term, command: null }))
    const { currentTerm: term } = this.context
    return { type: 'appendEntries', term, prevLogIndex, prevLogTerm, entries, leaderCommit, sentAt: 0 }
  }

  /** What the last event made it send, of one type. */
  sent<T extends Sent['type']>(type: T): Extract<Sent, { type: T }>[] {
    return this.effects.flatMap((effect) =>
      effect.type === 'send' && effect.params.message.type === type
        ? [effect.params.message as Extract<Sent, { type: T }>]
        : [],
    )
  }

  notes(): string[] {
    return this.effects.flatMap((effect) => (effect.type === 'note' ? [effect.params.note] : []))
  }
}
