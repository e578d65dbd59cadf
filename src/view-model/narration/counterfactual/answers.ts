import type { UserEdit } from '../../../core/engine/user-edits.ts'
import { msToMicros, type NodeId } from '../../../core/engine/protocol.ts'
import type { OperationRecord } from '../../../core/engine/world.ts'
import type { ObservableState } from './observable-state.ts'
import type { Answer, Claim, Finding } from './claims.ts'
import { isSame, topic, type Topic } from './topics.ts'

/** What a client was told, also if it had given up by then. */
function answerIn({ outcome, value, late }: OperationRecord): Answer {
  const told = late ?? { outcome, value }
  if (told.outcome === 'open') return { outcome: 'open' }
  if (told.outcome === 'unknown') return { outcome: 'none' }
  // Whoever tampers with an answer may write anything into it.
  if (told.outcome !== 'ok') return { outcome: 'failed' }
  return { outcome: 'ok', ...(told.value !== undefined && { value: told.value }) }
}

export function toldIn({ world }: ObservableState, id: string): Claim | undefined {
  const record = world.operations.find(({ op }) => op.id === id)
  return record && { is: 'answer', client: record.client, op: record.op, answer: answerIn(record) }
}

const isNone = ({ outcome }: Answer): boolean => outcome === 'open' || outcome === 'none'

/** The first request of both runs of which that is so. */
const firstPair = (
  { world }: ObservableState,
  other: ObservableState,
  isMeant: (here: OperationRecord, there: OperationRecord) => boolean,
): string | undefined => {
  const there = new Map(other.world.operations.map((record) => [record.op.id, record]))
  return world.operations.find((record) => {
    const twin = there.get(record.op.id)
    return twin && isMeant(record, twin)
  })?.op.id
}

/** Somebody was told something else, or nothing. */
export const answerOf: Topic = topic(
  (run, without) =>
    firstPair(run, without, (here, there) => {
      const [answer, other] = [answerIn(here), answerIn(there)]
      // What a transaction was shown on its way is too much for a sentence; what has come of it is not.
      const isShown = here.op.txn && answer.outcome === 'ok' && other.outcome === 'ok'
      return !isShown && !(isNone(answer) && isNone(other)) && !isSame(answer, other)
    }),
  toldIn,
)

const aboutBoth = (now: readonly Claim[]): Finding | undefined =>
  now.length === 0 ? undefined : { speaks: 'otherwise', now, without: [] }

/** Several people have fewer OKs: who is told of one alone takes the others for served. */
export const servedOf: Topic = (run, without) =>
  aboutBoth(fewerAnswers(run, without).filter(({ client }) => client === undefined))

/** What became of a request that the learner has put into somebody's mouth: there is none like it in the other run. */
export function requestOf(
  run: ObservableState,
  without: ObservableState,
  { intervention: line, isRemoved: isTakenAway }: UserEdit,
): Finding | undefined {
  if (line.do !== 'op' || line.client === undefined || isTakenAway) return undefined
  const others = new Set(without.world.operations.map(({ op }) => op.id))
  const asked = run.world.operations.find(
    ({ op, client }) => client === line.client && op.op === line.op && !others.has(op.id),
  )
  const told = asked && toldIn(run, asked.op.id)
  return told && aboutBoth([told])
}

/** Nobody would mind waiting a second of watching longer for an answer. */
export const delayOf: Topic = (run, without) => {
  const laterBy = (here: OperationRecord, there: OperationRecord): number => {
    const [at = 0, other = at] = [here, there].map(({ late, returnedAt }) => late?.at ?? returnedAt)
    return answerIn(here).outcome === 'ok' ? at - other : 0
  }
  const { pace } = run.run.plan
  const id = firstPair(run, without, (here, there) => Math.abs(laterBy(here, there)) >= msToMicros(pace))
  const [here, there] = [run, without].map(({ world }) => world.operations.find(({ op }) => op.id === id))
  return here && there
    ? aboutBoth([{ is: 'takes', client: here.client, op: here.op, laterBy: laterBy(here, there) }])
    : undefined
}

type Answers = Extract<Claim, { is: 'answers' }>

/** Of the client that has fewer OKs; of all together where several have. */
export function fewerAnswers(run: ObservableState, without: ObservableState): readonly Answers[] {
  const [here, there] = [answersIn(run), answersIn(without)]
  const fewerOf = (client: NodeId) => (there.get(client) ?? 0) - (here.get(client) ?? 0)
  const [worst, ...more] = [...there.keys()]
    .filter((client) => fewerOf(client) > 0)
    .toSorted((one, other) => fewerOf(other) - fewerOf(one))
  if (worst === undefined) return []
  const [count = 0, others = 0] = [here, there].map((oks) => [...oks.values()].reduce((a, b) => a + b, 0))
  // Where others have more instead, one is named.
  const isOfAll = more.length > 0 && others > count
  const isLate = run.world.operations.some(
    ({ client, late }) => late?.outcome === 'ok' && (isOfAll || client === worst),
  )
  const told = isOfAll
    ? { count, fewer: others - count }
    : { client: worst, count: here.get(worst) ?? 0, fewer: fewerOf(worst) }
  return [{ is: 'answers', ...told, ...(isLate && { isLate }) }]
}

function answersIn({ world }: ObservableState): ReadonlyMap<NodeId, number> {
  const found = new Map<NodeId, number>()
  for (const { client, outcome } of world.operations)
    if (outcome === 'ok') found.set(client, (found.get(client) ?? 0) + 1)
  return found
}
