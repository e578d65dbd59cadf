import { getFirstEditTime } from '../../core/engine/user-edits.ts'
import { msToMicros, type NodeId } from '../../core/engine/protocol.ts'
import type { Intervention } from '../../core/engine/interventions.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import { marksOf } from '../scene/node-face.ts'
import type { Run } from '../../runtime/run.ts'

/** One choice of the servers that crash together. */
export interface FailureCombination {
  readonly dead: readonly NodeId[]
  /** Every copy of some part of the data is on them. */
  readonly isFatal: boolean
  /** It is the one that this run plays. */
  readonly isPlayed: boolean
}

export interface Ways {
  readonly servers: readonly NodeId[]
  /** The lines of the script that crash them. */
  readonly lines: readonly Intervention[]
  /** The fatal ones first. */
  readonly ways: readonly FailureCombination[]
}

/** More than these nobody looks through. */
const MOST = 126
const MOST_SERVERS = 12

/**
 * Where servers share parts of the data and the script crashes several at one instant, and nothing else is done or set: all ways to choose as many (Cidon et
 * al. 2013, "Copysets"). The parts are those of the instant before. Undefined for any other run.
 */
export const waysOf = memoizeWeak(({ plan, timeline }: Run): Ways | undefined => {
  const lines = plan.script.filter((line) => line.do === 'crash')
  const servers = plan.nodes.flatMap(({ id, client }) => (client ? [] : id))
  const played = servers.filter((id) => lines.some(({ node }) => node === id))
  const [first] = lines
  const isTogether = lines.every(({ atMs }) => atMs === first?.atMs) && played.length === lines.length
  // A server that another fault has put out of the cluster holds no copy, whatever it is meant to.
  const isPlain = lines.length === plan.script.length && getFirstEditTime(plan) > 0
  if (!first || lines.length < 2 || !isTogether || !isPlain || servers.length > MOST_SERVERS) return undefined
  const before = Math.max(0, Math.min(msToMicros(first.atMs), plan.endsAt) - 1)
  timeline.advanceTo(before)
  const parts = timeline
    .worldAt(timeline.momentAt(before))
    .nodes.flatMap(({ state: now }) => (now.up === 'up' ? marksOf(plan.protocol, now) : []))
    .flatMap((mark) => (mark.is === 'tie' && mark.as === 'part' ? [mark.nodeIds] : []))
  const choices = choicesOf(servers, lines.length)
  if (parts.length === 0 || choices.length > MOST) return undefined
  const ways = choices.map((dead) => ({
    dead,
    isFatal: parts.some((hosts) => hosts.every((id) => dead.includes(id))),
    isPlayed: dead.join() === played.join(),
  }))
  return { servers, lines, ways: ways.toSorted((a, b) => Number(b.isFatal) - Number(a.isFatal)) }
})

const choicesOf = (ids: readonly NodeId[], count: number): readonly (readonly NodeId[])[] =>
  count === 0 ? [[]] : ids.flatMap((id, i) => choicesOf(ids.slice(i + 1), count - 1).map((rest) => [id].concat(rest)))

/** The script in which these crash instead; lines that stay are the same objects. */
export const scriptWith = ({ lines }: Ways, { dead }: FailureCombination): readonly Intervention[] =>
  dead.map(
    (node) =>
      lines.find((line) => line.do === 'crash' && line.node === node) ?? {
        atMs: lines[0]?.atMs ?? 0,
        do: 'crash',
        node,
      },
  )
