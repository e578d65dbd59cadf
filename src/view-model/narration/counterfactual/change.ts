import { isLaterCopy, type UserEdit } from '../../../core/engine/user-edits.ts'
import { msToMicros } from '../../../core/engine/protocol.ts'
import type { Moment } from '../../../core/engine/timeline.ts'
import type { World } from '../../../core/engine/world.ts'
import type { Run } from '../../../runtime/run.ts'
import { accountOf, type ObservableState } from './observable-state.ts'
import { answerOf, delayOf, fewerAnswers, requestOf, servedOf } from './answers.ts'
import type { Claim, Finding } from './claims.ts'
import { copiesOf, holdingOf, showingOf } from './replica-contents.ts'
import { heardAgain, idleReason, undoneOf } from './no-effect.ts'
import { leadOf, nobodyOf, rivalsOf, takeoverIn } from './leadership.ts'
import { sentencesOf, type Sentences } from './sentences.ts'
import { badIn, brokenIn, ownPromiseOf, promiseIn, promiseOf, stakeIn, stakeOf, twinOf, type Topic } from './topics.ts'
import { twinsAt, type RunPair } from './run-pair.ts'
import { goneOf, writesThatAre } from './writes.ts'

/**
 * What the last act has changed up to a moment, compared with the same run without it; undefined where nobody has acted by then. Plays
 * the other run as far.
 */
export function findingAt(run: Run, moment: Moment): Finding | undefined {
  const twins = twinsAt(run, moment.at)
  return twins && findingOf(twins, moment)
}

/** What the act has changed, in which the two runs differ, whatever was done after it. */
export function findingOf(twins: RunPair, { at }: Moment): Finding {
  const { act, run, without } = twins
  const [here, there] = [run, without].map((each) => {
    // Of both the whole instant: what happens in it has no order that people could see.
    each.timeline.advanceTo(at)
    return accountOf(each, each.timeline.momentAt(at), msToMicros(act.intervention.atMs))
  }) as [ObservableState, ObservableState]
  const undone = undoneOf(here, act)
  const finding = undone ? nothing(undone) : (differenceOf(here, there, act) ?? calmOf(here, there, twins))
  const isOpen = at >= run.plan.endsAt && here.world.nodes.some(({ inbox }) => inbox.length > 0)
  return {
    ...finding,
    ...(isOpen && { isOpen }),
    ...(act.replaced && {
      was: isLaterCopy(act.replaced, act.intervention) ? msToMicros(act.replaced.atMs) : 'otherwise',
    }),
  }
}

/** The same in words. */
export function changeAt(run: Run, moment: Moment): Sentences | undefined {
  const finding = findingAt(run, moment)
  return finding && sentencesOf(finding, run.plan, moment.at >= run.plan.endsAt)
}

/** With what good news leaves out, and who had to take over for the bad. */
export const weighed =
  (find: Topic): Topic =>
  (run, without) => {
    const finding = find(run, without)
    const [told] = finding?.now ?? []
    const isMissing = told?.is === 'writes' && ['waits', 'unacknowledged'].includes(told.fate)
    if (!finding || !told || isMissing || finding.speaks === 'otherwise') return finding
    const { speaks, now, without: other } = finding
    if (speaks === 'harm' || speaks === 'more') return { ...finding, now: [...takeoverIn(run, without), ...now] }
    const price = priceOf(run, without, told)
    return {
      speaks,
      now: [...now, ...price.now],
      without: [...takeoverIn(without, run), ...other, ...price.without],
    }
  }

/** Writes that are lost, or out of reach; a promise that is broken; or fewer answers. */
function priceOf(run: ObservableState, without: ObservableState, told: Claim): Pick<Finding, 'now' | 'without'> {
  const isRescue = (badIn(told, run.run.plan) ?? 0) === 0
  if (told.is !== 'writes' && run.lost.length > (isRescue ? 0 : without.lost.length)) {
    const [here, there] = [run, without].map((account) => writesThatAre('lost', account)) as [Claim, Claim]
    return { now: [here], without: without.lost.length > 0 ? [there] : [] }
  }
  if (run.away.length > without.away.length)
    return { now: [{ ...writesThatAre('outOfReach', run), on: [] }], without: [] }
  return { now: brokenOf(run, without)?.now ?? fewerAnswers(run, without), without: [] }
}

/** A promise that is kept there: the other way round somebody may only have less with which to break it. */
const brokenOf: Topic = (run, without) => {
  const finding = ownPromiseOf(run, without)
  return finding?.speaks === 'harm' ? finding : undefined
}

/** What has gone wrong since the act, and would have without it. */
const still =
  (find: (account: ObservableState) => Claim | undefined): Topic =>
  (run, without) => {
    const { since } = run
    const [harm, other] = [find(run), find(without)]
    if (!harm || !other || !twinOf(harm, [other])) return undefined
    const isOld = since > 0 && find(accountOf(run.run, run.run.timeline.momentAt(since - 1))) !== undefined
    return isOld ? undefined : { speaks: 'nothing', now: [harm], without: [other] }
  }

const harmIn = (account: ObservableState): Claim | undefined =>
  [stakeIn(account), writesThatAre('lost', account)].find((claim) => claim && (badIn(claim, account.run.plan) ?? 0) > 0)

const breakIn = (account: ObservableState): Claim | undefined =>
  brokenIn(account)
    .slice(0, 1)
    .map((id) => promiseIn(account, id))[0]

const slight = [servedOf, answerOf, holdingOf, still(breakIn), weighed(ownPromiseOf), showingOf, delayOf]

/** The first of the differences that holds, in the order in which they matter to people. */
function differenceOf(run: ObservableState, without: ObservableState, act: UserEdit): Finding | undefined {
  const first = (...topics: readonly Topic[]): Finding | undefined => {
    for (const find of topics) {
      const finding = find(run, without)
      if (finding) return finding
    }
    return undefined
  }
  const grave = first(weighed(stakeOf), weighed(goneOf), rivalsOf, brokenOf) ?? requestOf(run, without, act)
  if (grave) return grave
  // Of a message that was lost it says most that the next one came, if that was all.
  const again = heardAgain(run, act)
  if (again && !first(leadOf, ...slight, nobodyOf)) return nothing(again)
  return first(still(harmIn), leadOf, ...slight, nobodyOf)
}

const nothing = (...now: readonly Claim[]): Finding => ({ speaks: 'nothing', now, without: [] })

/** What is said where nobody is worse or better off, leads or was told anything else: why not, as far as that can be known. */
function calmOf(run: ObservableState, without: ObservableState, { act, anybody, others }: RunPair): Finding {
  const { at } = run.moment
  const isUnmoved = !anybody(at) && upsIn(run.world) === upsIn(without.world)
  const isUnnoticed = 'node' in act.intervention && !others(at)
  const isOver = at >= run.run.plan.endsAt
  const parted = promiseOf(run, without)
  if (parted) return parted
  if (isUnnoticed && !isUnmoved && !isOver) return nothing({ is: 'unnoticed' })
  const copies = copiesOf(run, without)
  if (copies) return copies
  const because = isUnmoved ? idleReason(run, without, act) : undefined
  if (isUnmoved) return nothing({ is: 'unchanged', ...(because && { because }) })
  if (isUnnoticed) return nothing({ is: 'unnoticed' })
  return nothing({ is: 'unharmed' })
}

/** Which nodes are there, and which of them are up, down or paused. */
const upsIn = ({ nodes }: World): string =>
  nodes
    .map(({ state: now }) => `${now.id} ${now.up}`)
    .toSorted()
    .join()
