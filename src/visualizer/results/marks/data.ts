import type { Micros, ReplicaEntry } from '#engine/simulator/protocol.ts'
import type { CheckFact } from '#engine/simulator/protocol/results.ts'
import type { LossMark, Mark } from '#visualizer/scene/highlight.ts'
import { formatOpValue, formatQuotedRequest } from '#visualizer/scene/text/requests.ts'
import type { Candidate } from '../candidate.ts'
import type { Ending } from '../finding/ending.ts'
import { findFirstTime, type Observation } from '../finding/observed-run.ts'
import { getVerdict } from '../finding/safety.ts'
import { getVerdictOf, type FactOf } from '../wording/facts.ts'
import { toLabelMarks } from './labels.ts'
import { getLossMarks, toLossMark } from './losses.ts'
import { getViolationMarks } from './violation.ts'

/** The marks of what the checkers find, and of what the replicas store. */

export function markCheck(what: CheckFact, { context }: Candidate): readonly Mark[] {
  const { source, momentAt } = context.run
  const moment = momentAt(what.checkedAt)
  if (what.is === 'lostWrites')
    return getLossMarks(source, moment).filter(({ write }) => what.writes.some(({ op }) => op.id === write))

  const verdict = getVerdictOf(what, context)
  if (!verdict) return []

  const until = verdict.until ?? findEnd(what, context.run)
  return getViolationMarks(until === undefined ? verdict : { ...verdict, until }, source, moment)
}

/** Returns the end of a violation that is under way, which its own verdict cannot know yet. */
function findEnd({ check, checkedAt }: CheckFact, run: Observation): Micros | undefined {
  const hasEnded = (at: Micros) => {
    const { until, again } = getVerdict(run, check, at) ?? {}
    return (until ?? again?.at ?? 0) > checkedAt
  }
  return hasEnded(run.to) ? getVerdict(run, check, findFirstTime(run, hasEnded))?.until : undefined
}

/** A scenario's stakes are a number, which has no place in a figure. */
export function markEnding({ subject, run }: Ending): readonly Mark[] {
  if (subject === 'stakes') return []

  const moment = run.timeline.momentAt(run.plan.endsAt)
  return subject === 'lostWrites' ? getLossMarks(run, moment) : getViolationMarks(subject, run, moment)
}

export function markUnavailableWrites(what: FactOf<'unavailableWrites'>, result: Candidate): readonly LossMark[] {
  const { since, context } = result
  const statuses = context.run.source.writeStatusesAt(context.run.momentAt(since))

  return what.writes.map((write) => {
    const server = what.holders.find((id) => statuses.get(write.op.id)?.inactiveOn.includes(id))
    return { ...toLossMark(write, { since, server, event: undefined }, context.plan), status: 'unavailable' }
  })
}

const MAX_NODES_OF_SIDE = 2
const MAX_REQUEST_LENGTH = 22

export function markDivergence({ sides, copies }: FactOf<'divergence'>, result: Candidate): readonly Mark[] {
  const writes = nameCopies(copies, result)
  const labels = sides.flatMap((side, index) => {
    const [own, other] = index === 0 ? writes : writes.toReversed()
    const detail = own === other ? 'lacks another one' : `lacks ${other}`
    return toLabelMarks({ nodes: side.slice(0, MAX_NODES_OF_SIDE), text: `has ${own}`, detail }, result)
  })

  const nodes = sides.flatMap((side) => side.slice(0, 1))
  return [...labels, { is: 'conflict', nodes, isCycle: false, since: result.since }]
}

/** Equal requests, such as two increments, are named by their clients. */
function nameCopies(copies: readonly ReplicaEntry[], { context: { run, plan, names } }: Candidate): readonly string[] {
  const { operations } = run.worldAt(run.to)
  const writes = copies.flatMap((copy) => operations.find(({ op }) => op.id === copy.op) ?? [])
  if (writes.length < copies.length) return copies.map(({ key, value }) => `${key} = ${formatOpValue(value)}`)

  const requests = writes.map(({ op }) => formatQuotedRequest(op, plan))
  const areClear = requests[0] !== requests[1] && requests.every(({ length }) => length <= MAX_REQUEST_LENGTH)
  return areClear ? requests : writes.map(({ client }) => `${names(client)}’s write`)
}
