import { MIN_LEADER_TENURE } from '../../core/checkers/leader-liveness.ts'
import { toNodeSpecs } from '../../core/engine/display-names.ts'
import { microsToMs, type NodeId, type NodeState, type Protocol, type View } from '../../core/engine/protocol.ts'
import type { KeyedRng } from '../../core/engine/keyed-rng.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import { getHighestEpochLeader } from '../../core/engine/latest-leader.ts'
import type { TimerView } from '../../core/engine/world.ts'
import type { Challenge } from '../../content/challenges/challenge.ts'
import type { AdaptiveNemesis } from './adaptive-nemesis.ts'

/** A message has arrived by then, on the links of the rungs that have elections; and its answer. */
export const HOP_MS = 18
export const ROUND_MS = 35

/** A usual heartbeat has come by then. */
export const BEAT_MS = 120

const viewOf = memoizeWeak((node: NodeState, protocol: Protocol) => ({ ...protocol.view(node), id: node.id }))

/** The servers of a run, as stories know them: by what they are, never by what their program calls things. */
export class Servers {
  readonly ids: readonly NodeId[]
  private readonly director: AdaptiveNemesis
  private readonly rung: Challenge
  private readonly protocol: Protocol
  private readonly draw: () => KeyedRng

  constructor(director: AdaptiveNemesis, rung: Challenge, protocol: Protocol, draw: () => KeyedRng) {
    this.director = director
    this.rung = rung
    this.protocol = protocol
    this.draw = draw
    this.ids = toNodeSpecs('n', rung.servers).map(({ id }) => id)
  }

  /** Whether the rung has elections, and the program shows who leads: before it has started, it shows nothing. */
  get elect(): boolean {
    return this.rung.guarantees.includes('one-leader-per-term') && this.views().some(({ kind }) => kind !== 'other')
  }

  views(among = this.ids): readonly (View & { readonly id: NodeId })[] {
    return this.director.states
      .filter(({ up, id }) => up === 'up' && among.includes(id))
      .map((node) => viewOf(node, this.protocol))
  }

  /** Of these the one who leads, unless one of them knows of a later term. */
  leader(among = this.ids): NodeId | undefined {
    const views = this.views(among)
    const leader = getHighestEpochLeader(views.filter(({ kind }) => kind === 'leader'))
    return leader?.epoch === getHighestEpochLeader(views)?.epoch ? leader?.id : undefined
  }

  /** Whom of these a client does best to ask. */
  toAsk(among = this.ids): NodeId {
    if (this.rung.quorum === 'first') return this.ids[0] as NodeId
    return this.leader(among) ?? this.draw().pick('server', among)
  }

  /** All in a random order, but whoever leads first. A rung with fewer than five has none in the last places. */
  cast(): readonly [NodeId, NodeId, NodeId, ...NodeId[]] {
    const [first, dice] = [this.toAsk(), this.draw()]
    const others = this.but(first).toSorted((a, b) => dice.fraction(a) - dice.fraction(b))
    return [first, ...others] as [NodeId, NodeId, NodeId]
  }

  but(...some: readonly NodeId[]): readonly NodeId[] {
    return this.ids.filter((id) => !some.includes(id))
  }

  /** These groups, and all others as one more. Clients reach everybody. One group of all mends the network. */
  part(...groups: readonly (readonly NodeId[])[]): void {
    const sides = [...groups, this.but(...groups.flat())].filter(({ length }) => length > 0)
    this.director.order(
      sides.length > 1 ? { do: 'partition', sides: sides.map((side) => side.toSorted()) } : { do: 'heal' },
    )
  }

  /** They crash, and start again. */
  trip(nodes: readonly NodeId[], downMs = 10): void {
    this.director.order(...nodes.map((node) => ({ do: 'crash', node }) as const))
    this.director.wait(downMs)
    this.director.order(...nodes.map((node) => ({ do: 'restart', node }) as const))
    this.director.wait(1)
  }

  /** That is the one by which it misses a leader, if it has such a timer. */
  longestTimer(node: NodeId): TimerView | undefined {
    const timers = this.director.world.nodes.find(({ state: now }) => now.id === node)?.timers ?? []
    return timers.toSorted((a, b) => b.dueAt - b.startedAt - (a.dueAt - a.startedAt))[0]
  }

  /** Its longest timer rings early. */
  ring(node: NodeId): void {
    const longest = this.longestTimer(node)
    if (longest) this.director.order({ do: 'timeout', node, timer: longest.name })
  }

  /** Parts it and its voters from the rest, and lets it stand twice. Returns the moment that it leads, or says that it does not. */
  stand(node: NodeId, voters: readonly [NodeId, ...NodeId[]]): boolean {
    const [witness] = voters
    const group = [node, ...voters]
    const leads = () => this.leader(group) === node
    if (!leads() && this.leader([node]) === node) {
      // It has yet to hear that its term is over, from somebody who cannot win meanwhile.
      this.part([node, witness], ...this.but(node, witness).map((id) => [id]))
      this.ring(witness)
      this.director.until(() => this.leader([node]) !== node, ROUND_MS)
    }
    this.part(group)
    for (let tries = 0; tries < 2 && !leads(); tries++) {
      this.ring(node)
      this.director.until(leads, ROUND_MS)
    }
    return leads()
  }

  /** The same, but where it does not win, whoever of them comes to lead in their own time. */
  crown(node: NodeId, voters: readonly [NodeId, ...NodeId[]]): NodeId {
    const group = [node, ...voters]
    if (!this.stand(node, voters) && this.elect)
      this.director.until(() => this.leader(group) !== undefined, this.rung.gracePeriodMs)
    return this.leader(group) ?? node
  }

  /** Mends the network. Where there are elections, it waits until all follow one leader; `hurried`: it helps them along. */
  settle(hurried = true): void {
    const { director } = this
    const { sides, links } = director.world
    if (sides.length + links.length > 0) director.order({ do: 'heal' })
    const isSettled = () => {
      const views = this.views()
      const others = views.filter(({ kind }) => kind !== 'follower')
      return others.length === 1 && others[0]?.kind === 'leader' && new Set(views.map(({ epoch }) => epoch)).size === 1
    }
    if (director.until(isSettled, 1) || !this.elect) return
    for (let tries = 0; tries < (hurried ? 6 : 0); tries++) {
      if (this.leader() === undefined) this.ring(this.draw().pick('ring', this.ids))
      if (director.until(isSettled, this.leader() === undefined ? ROUND_MS + 15 : BEAT_MS)) return
    }
    director.until(isSettled, this.rung.gracePeriodMs + microsToMs(MIN_LEADER_TENURE) + 1)
  }
}
