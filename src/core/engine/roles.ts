import { empty, push, slice, type Chunks } from './chunked-list.ts'
import type { Reducer, Micros, NodeId, NodeState, Protocol, View } from './protocol.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { Moment, Timeline } from './timeline.ts'
import { latestOf } from './latest-leader.ts'

/** From then on a node is something else: the protocol's `view` says what. */
export interface RoleChange extends Pick<View, 'kind' | 'label' | 'epoch'> {
  readonly at: Micros
  readonly step: number
  /** The trace id of what happened to it; -1 at the beginning. */
  readonly event: number
  readonly node: NodeId
  readonly up: NodeState['up']
}

/** Remembers who was what. Whatever is said, drawn or measured of leaders is read from it. */
export type Roles = Reducer<Chunks<RoleChange>>

/** Looks at every state, since what a node is called (`follower T4`) may change with each. One for each protocol: a timeline knows it again. */
export const rolesOf: (protocol: Protocol) => Roles = memoizeWeak(watch)

/** For a thousand runs that are only counted: it looks where a machine enters another state, and only if one can lead. */
export function rolesByState(protocol: Protocol): Roles {
  const roles = rolesOf(protocol)
  return {
    ...roles,
    start(nodes, config) {
      const changes = roles.start(nodes, config)
      return canLead(slice(changes)) ? changes : empty()
    },
    step: (changes, event, before, after, config) =>
      changes.length === 0 || (before.leaf === after.leaf && before.up === after.up)
        ? changes
        : roles.step(changes, event, before, after, config),
  }
}

function watch(protocol: Protocol): Roles {
  const viewOf = (node: NodeState): View =>
    node.role === 'client' ? { kind: 'client', label: '' } : protocol.view(node)
  const changed = (
    node: NodeState,
    { kind, label, epoch }: View,
    when: Pick<RoleChange, 'at' | 'step' | 'event'>,
  ): RoleChange => ({
    ...when,
    node: node.id,
    up: node.up,
    kind,
    label,
    ...(epoch !== undefined && { epoch }),
  })
  return {
    id: 'roles',
    start: (nodes) =>
      nodes.reduce(
        (changes, node) => push(changes, changed(node, viewOf(node), { at: 0, step: 0, event: -1 })),
        empty<RoleChange>(),
      ),
    step(changes, { at, step, trace: event }, before, after) {
      if (before === after) return changes
      const view = viewOf(after)
      const isAsBefore = before.up === after.up && isSame(viewOf(before), view)
      return isAsBefore ? changes : push(changes, changed(after, view, { at, step, event }))
    },
  }
}

const isSame = (a: View, b: View): boolean => a.kind === b.kind && a.label === b.label && a.epoch === b.epoch

/** Up to a moment, oldest first. The timeline must be one of a run, which keeps `rolesOf` its protocol. */
export function rolesUpTo(timeline: Timeline, { step }: Moment): readonly RoleChange[] {
  const changes = slice(timeline.foldAt(rolesOf(timeline.plan.protocol), timeline.frontier))
  return changes.slice(0, changes.findLastIndex((change) => change.step <= step) + 1)
}

/** What begins at `from`, each until the next: what lasts no time is left out, and what stays the same is one. */
export function stretchesOf<T extends { readonly from: Micros }>(
  turns: readonly T[],
  isAlike: (a: T, b: T) => boolean,
): readonly (T & { readonly to: Micros })[] {
  const kept: T[] = []
  for (const turn of turns) {
    if (kept.at(-1)?.from === turn.from) kept.pop()
    const last = kept.at(-1)
    if (!last || !isAlike(last, turn)) kept.push(turn)
  }
  return kept.map((turn, i) => ({ ...turn, to: kept[i + 1]?.from ?? Infinity }))
}

/** A stretch of time in which the same servers lead, each in its own eyes. */
export interface Reign {
  readonly from: Micros
  /** Infinity while it lasts. */
  readonly to: Micros
  /** In the order of their ids. Whoever is paused or down leads nobody. */
  readonly who: readonly NodeId[]
}

/** One after the other, those in which nobody led as well; none where nobody can lead. */
export function reignsOf(changes: readonly RoleChange[]): readonly Reign[] {
  if (!canLead(changes)) return []
  const leading = new Set<NodeId>()
  const turns = changes.map(({ at, node, up, kind }) => {
    if (up === 'up' && kind === 'leader') leading.add(node)
    else leading.delete(node)
    return { from: at, who: [...leading].toSorted() }
  })
  return stretchesOf(turns, (a, b) => a.who.join() === b.who.join())
}

const canLead = (changes: readonly RoleChange[]): boolean =>
  changes.some(({ event, kind }) => event < 0 && kind !== 'other' && kind !== 'client')

/** How long nobody has led up to `at`. A cluster that starts has lost nothing, unless its first leader is yet to come. */
export const leaderlessUpTo = (reigns: readonly Reign[], at: Micros): Micros =>
  reigns
    .filter(({ from, to, who }, i) => who.length === 0 && from <= at && (i > 0 || to > at))
    .reduce((sum, { from, to }) => sum + Math.min(to, at) - from, 0)

/** Somebody leads, and nobody who is not down leads a higher epoch. */
export interface Term {
  readonly from: Micros
  /** Infinity while it lasts. */
  readonly to: Micros
  readonly epoch: number
  /** As the leader's own label has it: `T4`. */
  readonly name: string
}

/** After each change, who leads: whoever is paused has not stepped down. The map is the same each time. */
export function* leadersAfter(
  changes: readonly RoleChange[],
): Generator<readonly [RoleChange, ReadonlyMap<NodeId, RoleChange>], void> {
  const leaders = new Map<NodeId, RoleChange>()
  for (const change of changes) {
    leaders.delete(change.node)
    if (change.up !== 'down' && change.kind === 'leader') leaders.set(change.node, change)
    yield [change, leaders]
  }
}

/** Oldest first. */
export function termsOf(changes: readonly RoleChange[]): readonly Term[] {
  const turns = Array.from(leadersAfter(changes), ([{ at }, leaders]) => {
    const latest = latestOf(leaders.values())
    return {
      from: at,
      epoch: latest?.epoch,
      name: /\w*\d+$/.exec(latest?.label ?? '')?.[0] ?? `${latest?.epoch}`,
    }
  })
  return stretchesOf(turns, (a, b) => a.epoch === b.epoch).filter((term): term is Term => term.epoch !== undefined)
}
