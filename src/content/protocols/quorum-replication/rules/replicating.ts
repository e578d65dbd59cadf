import type { EngineEffect, NodeId } from '../../../../core/engine/protocol.ts'
import { quorum } from '../definitions.ts'
import type { Config, Disk, On, Task } from '../definitions.ts'
import { isNewer, isSame, joined, newestOf, text } from '../versions.ts'
import type { Stored } from '../versions.ts'
import { becomes, does, inTurn, withoutTask, withTask } from './turn.ts'
import type { Turn } from './turn.ts'

const { note, send, startTimer } = quorum

// ---------------------------------------------------------------- a replica

/** It shows its copy, and takes a newer one. It knows of no quorum. */

export const show = inTurn((turn, { from, message }: On<'get'>) => {
  const { task, op, key } = message
  const stored = turn.node.disk?.copies[key] ?? null
  return does(
    turn,
    send(from, { type: 'got', task, op, key, stored }),
    note('shows', { from, key, value: text(stored?.value) }, 'routine'),
  )
})

/** It confirms a version that it has no use for too: it holds something newer. */
export const keep = inTurn((turn, { from, message, config }: On<'put'>) => {
  const { task, key, stored, why } = message
  const { disk } = turn.node
  if (!disk) return turn
  const next = kept(disk, key, stored, config)
  const own = disk.copies[key]
  const values = { from, key, value: text(stored.value), own: text(own?.value) }
  const tellKept = () => {
    if (next === disk) return note('isNewer', values, 'routine')
    if (own && config.lists === 'join') return note('joins', { ...values, all: text(next.copies[key]?.value) })
    return note(isNewer(stored.version, own?.version) ? TAKES[why] : 'takesOlder', values)
  }
  return does(
    becomes(turn, { disk: next }),
    send(from, { type: 'kept', task, key, version: stored.version, why }),
    tellKept(),
  )
})

const TAKES = { write: 'keeps', repair: 'isRepaired', handoff: 'catchesUp' } as const

/** The same disk where the copy is no newer than its own. */
export function kept(disk: Disk, key: string, stored: Stored, config: Config): Disk {
  const own = disk.copies[key]
  if (own && config.lists === 'join') return withJoined(disk, key, own, stored)
  const isWanted = isNewer(stored.version, own?.version) || (!config.rules['newest-stays'] && own !== stored)
  return isWanted ? { ...disk, copies: { ...disk.copies, [key]: stored } } : disk
}

function withJoined(disk: Disk, key: string, own: Stored, other: Stored): Disk {
  const both = joined(own, other)
  const isKnown = isSame(both.version, own.version) && both.addedBy?.length === own.addedBy?.length
  return isKnown ? disk : { ...disk, copies: { ...disk.copies, [key]: both } }
}

// ---------------------------------------------------------------- read repair (DeCandia et al. 2007, §5)

/** The answers that a read did not wait for are awaited all the same: they tell who is behind. */
export const learnMore = (turn: Turn, task: Task): Turn =>
  task.answers.length >= turn.node.members.length ? mend(turn, task) : withTask(turn, task)

/** Whoever has shown an older copy is sent the newest. */
export function mend(turn: Turn, task: Task): Turn {
  const over = withoutTask(turn, task)
  const newest = newestOf(task.answers.map(({ stored }) => stored))
  if (!newest) return over
  const behind = task.answers.filter(({ stored }) => isNewer(newest.version, stored?.version))
  return behind.reduce((each, { from }) => bring(each, from, task, newest), over)
}

function bring(turn: Turn, to: NodeId, { id, key }: Task, stored: Stored): Turn {
  const { self, disk } = turn.node
  return to === self
    ? becomes(turn, { disk: disk && kept(disk, key, stored, turn.event.config) })
    : does(turn, send(to, { type: 'put', task: id, key, stored, why: 'repair' }))
}

// ---------------------------------------------------------------- hinted handoff (DeCandia et al. 2007, §4.6)

/**
 * A server remembers who missed a write that it coordinated, and offers it until they have it. What it offers is its own copy, which is
 * that write or a newer one.
 */

/** A write that is OK waits for the other replicas, to learn who has missed it. */
export const lingerOn = (turn: Turn, task: Task): Turn =>
  task.kept.length >= turn.node.members.length ? withoutTask(turn, task) : withTask(turn, task)

/** Nobody is waited for any more. */
export function rememberMissing(turn: Turn, task: Task): Turn {
  const { members, disk } = turn.node
  const missing = members.filter((id) => !task.kept.includes(id))
  const over = withoutTask(turn, task)
  if (!disk || !task.storing || missing.length === 0 || turn.event.config.handoffEveryMs === 0) return over
  const hinted = becomes(over, { disk: missing.reduce((each, id) => withHint(each, id, task.key), disk) })
  return hasHints(disk) ? hinted : does(hinted, awaitHandoff(turn.event.config))
}

function withHint(disk: Disk, node: NodeId, key: string): Disk {
  const keys = disk.hints[node] ?? []
  return keys.includes(key) ? disk : { ...disk, hints: { ...disk.hints, [node]: [...keys, key] } }
}

function withoutHint(disk: Disk, node: NodeId, key: string): Disk {
  const { [node]: keys = [], ...others } = disk.hints
  const left = keys.filter((each) => each !== key)
  return { ...disk, hints: left.length === 0 ? others : { ...others, [node]: left } }
}

const hasHints = (disk: Disk): boolean => Object.keys(disk.hints).length > 0

const awaitHandoff = ({ handoffEveryMs }: Config): EngineEffect => startTimer('handoff', handoffEveryMs)

/** Each life of a node writes under a name of its own. What others had missed before it crashed they still miss. */
export const begin = inTurn((turn, { mono, config }: On<'start'>) => {
  const { self, disk } = turn.node
  const begun = becomes(turn, { life: `${self}#${mono}` })
  if (!disk) return begun
  return does(
    begun,
    ...(hasHints(disk) && config.handoffEveryMs > 0 ? [awaitHandoff(config)] : []),
    ...(config.scrubEveryMs > 0 ? [startTimer('scrub', config.scrubEveryMs)] : []),
  )
})

/** With the interval set to 0 the hints stay where they are. */
export const handOff = inTurn((turn, { config }: On<'handoffTimeout'>) => {
  const { disk } = turn.node
  if (!disk || !hasHints(disk) || config.handoffEveryMs === 0) return turn
  const puts = Object.entries(disk.hints).flatMap(([to, keys]) =>
    keys.flatMap((key) => {
      const stored = disk.copies[key]
      return stored ? [send(to, { type: 'put', task: stored.op, key, stored, why: 'handoff' })] : []
    }),
  )
  return does(turn, ...puts, awaitHandoff(config))
})

export function handedOff(turn: Turn, { from, message }: On<'kept'>): Turn {
  const { disk } = turn.node
  const { key, version } = message
  const own = disk?.copies[key]
  if (!disk?.hints[from]?.includes(key) || (own && isNewer(own.version, version))) return turn
  return does(becomes(turn, { disk: withoutHint(disk, from, key) }), note('handedOff', { to: from, key }))
}

// ---------------------------------------------------------------- anti-entropy (DeCandia et al. 2007, §4.7)

/** Whoever lacks something, or has an older copy, keeps it: also where nobody has missed a write, as after the loss of a disk. */
export const scrub = inTurn((turn, { config }: On<'scrubTimeout'>) => {
  const { self, members, disk } = turn.node
  if (!disk || config.scrubEveryMs === 0) return turn
  const puts = Object.entries(disk.copies).flatMap(([key, stored]) =>
    members
      .filter((id) => id !== self)
      .map((to) => send(to, { type: 'put', task: stored.op, key, stored, why: 'handoff' })),
  )
  return does(turn, ...puts, startTimer('scrub', config.scrubEveryMs))
})
