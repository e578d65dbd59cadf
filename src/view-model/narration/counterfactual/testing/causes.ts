import { getEditInterventions } from '../../../../core/engine/user-edits.ts'
import type { Micros } from '../../../../core/engine/protocol.ts'
import type { Claim, Idle } from '../claims.ts'
import { isSame } from '../topics.ts'
import type { Done } from './stories.ts'
import type { Witness } from './witness.ts'

/** Two runs up to a moment: that of which something is claimed, and the other. */
export interface Case {
  readonly run: Witness
  readonly other: Witness
  readonly at: Micros
  readonly act: Done
}

export const sinceOf = ({ intervention: line }: Done): Micros => Math.round(line.atMs * 1000)

export const lineOf = (run: Witness, { intervention: line }: Done) => run.plan.script.find((each) => isSame(each, line))

/** That all was as the act would have made it: nothing comes of it, ever. */
export function alreadyTruth({ run, other, act }: Case): unknown {
  const life = (each: Witness) =>
    each.plan.nodes.map(({ id }) => each.lifeOf(id, sinceOf(act), each.plan.endsAt)).join('\n')
  return life(run) === life(other) || 'something comes of it'
}

/** Whoever heals a whole network, or sets a clock to what it shows, changes nothing. */
export function wasSoBefore(run: Witness, { intervention: line, isTakenAway }: Done): boolean {
  if (isTakenAway) return false
  const { script, nodes } = run.plan
  const before = script.slice(
    0,
    script.findLastIndex((each) => isSame(each, line)),
  )
  if (line.do === 'skew') {
    const own = nodes.find(({ id }) => id === line.node)
    const isDrifting = own?.driftPpm !== 0 || script.some((each) => each.do === 'drift')
    const last = before.findLast((each) => each.do === 'skew' && each.node === line.node)
    const offset = last?.do === 'skew' ? Math.round(last.offsetMs * 1000) : own?.offset
    return !isDrifting && offset === Math.round(line.offsetMs * 1000)
  }
  const links = ['cut', 'partition', 'slowLink', 'lossy', 'bandwidth']
  return line.do === 'heal' && line.all !== true && !before.some((each) => links.includes(each.do))
}

/** That nothing was there for the act to change. */
export function idleTruth(idle: Idle, { run, other, at, act }: Case): boolean {
  const since = sinceOf(act)
  const lived = (each: Witness) => each.trace.filter((event) => event.at >= since && event.at <= at)
  const isWithout = (kind: string) =>
    !lived(run).some((event) => event.kind === kind && 'node' in event && event.node === idle.node)
  switch (idle.is) {
    case 'stillDown':
      return run.nodesAt(at).get(idle.node)?.up === 'down'
    case 'nothingToStore':
      return isWithout('persist')
    case 'noTimer':
      return isWithout('timer')
    case 'nothingToDo':
      return run.lifeOf(idle.node, since, at) === ''
    case 'notCrashed':
      return isWithout('start')
    case 'quiet': {
      const ends = getEditInterventions(act).flatMap((line) => ('from' in line ? [[line.from, line.to]] : []))
      const between = (each: Witness, kind: string) =>
        lived(each).filter(
          (event) =>
            event.kind === kind &&
            'birth' in event &&
            ends.some((pair) => pair.includes(event.birth.to) && pair.includes(event.birth.from)),
        )
      return between(run, 'gone').length + between(other, 'deliver').length === 0
    }
  }
}

/** The one that was dropped, and the next that came. */
export function againTruth(
  { from, to, after }: Extract<Claim, { is: 'heardAgain' }>,
  { run, other, at, act }: Case,
): unknown {
  const dropped = run.trace.find(
    (event) =>
      event.kind === 'gone' &&
      event.why === 'dropped' &&
      event.at >= sinceOf(act) &&
      event.birth.from === from &&
      event.birth.to === to,
  )
  if (dropped?.kind !== 'gone') return 'nothing was dropped'
  const { type, sentAt } = dropped.birth
  const due = other.trace.find((event) => event.kind === 'deliver' && isSame(event.birth, dropped.birth))?.at
  const next = run.trace.find(
    (event) =>
      event.kind === 'deliver' &&
      event.at <= at &&
      event.birth.sentAt > sentAt &&
      isSame([event.birth.from, event.birth.to, event.birth.type], [from, to, type]),
  )
  return (next !== undefined && (due === undefined || next.at - due === after)) || { due, next }
}
