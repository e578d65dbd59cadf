import type { Plan } from '../../../core/engine/plan.ts'
import { verdictsAt } from '../../../runtime/verdicts.ts'
import { harmIn, type ObservableState } from './observable-state.ts'
import type { Claim, Finding, Speaks } from './claims.ts'
import { stakeText } from './phrases.ts'

/** In which two runs may differ; undefined: in that they do not. */
export type Topic = (run: ObservableState, without: ObservableState) => Finding | undefined

export const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

/** What differs is found once; then the same is told of both. */
export const topic =
  <What>(
    find: (run: ObservableState, without: ObservableState) => What | undefined | false,
    tell: (account: ObservableState, what: What) => Claim | undefined,
  ): Topic =>
  (run, without) => {
    const what = find(run, without)
    if (what === undefined || what === false) return undefined
    const [now, other] = [tell(run, what), tell(without, what)]
    if (!now || !other || isSame(now, other)) return undefined
    const { plan } = run.run
    return { speaks: speaksOf(badIn(now, plan), badIn(other, plan)), now: [now], without: [other] }
  }

/** So much of it people mind; undefined: it is only otherwise. */
export function badIn(claim: Claim, { scenario: { stakes } }: Plan): number | undefined {
  if (claim.is === 'stake') return stakes && harmIn(claim.count, stakes)
  if (claim.is === 'promise') return claim.holds === null ? undefined : Number(!claim.holds)
  return claim.is === 'writes' ? amountOf(claim) : undefined
}

function speaksOf(here: number | undefined, there: number | undefined): Speaks {
  if (here === undefined || there === undefined || here === there) return 'otherwise'
  if (here === 0) return 'rescue'
  return there === 0 ? 'harm' : here > there ? 'more' : 'less'
}

/** Of what people would count: so much of it. */
export function amountOf(claim: Claim): number {
  if (claim.is === 'copies') return claim.on.length
  if (claim.is === 'stake') return claim.count
  const isGone = claim.is === 'writes' && (claim.fate === 'lost' || claim.fate === 'outOfReach')
  return isGone ? claim.writes.length : 0
}

/** The same is claimed of the other run, more of it or less: the act has changed only how much, or nothing. */
export const twinOf = (claim: Claim, others: readonly Claim[]): Claim | undefined =>
  others.find((each) => isSame(each, claim) || (amountOf(claim) > 0 && amountOf(each) > 0 && isOfSame(claim, each)))

function isOfSame(one: Claim, other: Claim): boolean {
  if (one.is !== 'writes' || other.is !== 'writes') return one.is === other.is
  // A single write is named, and another one is no more of it.
  const areMany = one.writes.length > 1 || other.writes.length > 1
  return one.fate === other.fate && (areMany || one.writes[0]?.op.id === other.writes[0]?.op.id)
}

export const stakeIn = ({ stake: count }: ObservableState): Claim | undefined =>
  count === null ? undefined : { is: 'stake', count }

/** What the story is about, where it comes to another number; `somebody has read …` is said of one and of two. */
export const stakeOf = topic((run, without) => {
  const [here, there] = [run, without].map(({ stake }) =>
    stake === null ? undefined : stakeText(run.run.plan.scenario.stakes?.now, stake),
  )
  return here !== undefined && there !== undefined && here !== there
}, stakeIn)

export function promiseIn({ run, moment }: ObservableState, promise: string): Claim | undefined {
  const verdict = verdictsAt(run, moment).find(({ check }) => check === promise)
  return verdict && { is: 'promise', promise, title: verdict.title, holds: verdict.holds }
}

/** What must always hold in this protocol, and was broken by now. */
export const brokenIn = ({ run, moment }: ObservableState): readonly string[] =>
  run.suite.invariants.flatMap(({ id, monitor: watched }) =>
    run.timeline.reducerStateAt(watched, moment).violation === undefined ? [] : [id],
  )

/** That is broken in one of the two runs only. */
export const ownPromiseOf = topic((run, without) => {
  const [here, there] = [brokenIn(run), brokenIn(without)]
  return here.find((id) => !there.includes(id)) ?? there.find((id) => !here.includes(id))
}, promiseIn)

/** Anything else that is promised, and broken in one of them only. */
export const promiseOf = topic((run, without) => {
  const others = new Map(verdictsAt(without.run, without.moment).map(({ check, holds }) => [check, holds]))
  return verdictsAt(run.run, run.moment).find(
    ({ check, holds }) => others.has(check) && (holds === false) !== (others.get(check) === false),
  )?.check
}, promiseIn)
