import type { Moment } from '../../../core/engine/timeline.ts'
import type { Run } from '../../../runtime/run.ts'
import { accountOf, type ObservableState } from './observable-state.ts'
import { toldIn } from './answers.ts'
import type { Claim, Finding } from './claims.ts'
import { heldIn } from './replica-contents.ts'
import { leadIn } from './leadership.ts'
import { amountOf, badIn, isSame, promiseIn, stakeIn } from './topics.ts'
import { writeIn, writesThatAre } from './writes.ts'

/** Of the whole instant, as it was found. */
const thatOf = (run: Run, { at }: Moment): ObservableState => accountOf(run, run.timeline.momentAt(at))

/** Whether what was found a moment ago is so by now: the page shows at once who has a copy, who leads, what is broken, and who was told what. */
export function isSoStill({ now }: Finding, run: Run, moment: Moment): boolean {
  const account = thatOf(run, moment)
  return now.every((claim) => isSame(toldAgain(claim, account), claim))
}

/** As it was found, with what is counted as it is by now; the same where that would be another difference. */
export function recounted(finding: Finding, run: Run, moment: Moment): Finding {
  const account = thatOf(run, moment)
  return {
    ...finding,
    now: finding.now.map((claim) => {
      const later = toldAgain(claim, account)
      const there = finding.without.find((each) => each.is === claim.is)
      const [was, is, other = Infinity] = [claim, later, there].map((each) => each && amountOf(each))
      if (!later || was === undefined || is === undefined) return claim
      const isBad = (each: Claim) => (badIn(each, run.plan) ?? 0) > 0
      const isAlike = isBad(claim) === isBad(later) && Math.sign(was - other) === Math.sign(is - other)
      return isAlike && is > 1 && was > 1 ? later : claim
    }),
  }
}

/** The same of a later moment; undefined where there is nothing any more of which it could be said. */
function toldAgain(claim: Claim, account: ObservableState): Claim | undefined {
  switch (claim.is) {
    case 'stake':
      return stakeIn(account)
    case 'writes': {
      const [only, ...more] = claim.writes
      // Why it is out of reach may have been left out.
      const on = claim.on && { on: claim.on }
      if (only && more.length === 0 && claim.whose === undefined)
        return { ...writeIn(account, only.op.id), ...on } as Claim
      return claim.fate === 'lost' ? writesThatAre('lost', account, claim.whose) : claim
    }
    case 'promise':
      return promiseIn(account, claim.promise)
    case 'leads':
      return claim.during ? claim : leadIn(account)
    case 'answer':
      return toldIn(account, claim.op.id)
    case 'holds':
      return heldIn(account, claim)
    case 'copies': {
      const on = claim.writes.map(({ op }) => account.fates.get(op.id)?.liveOn ?? [])
      return { ...claim, on: on.find((each) => !isSame(each, claim.on)) ?? claim.on }
    }
    default:
      return claim
  }
}
