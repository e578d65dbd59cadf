import type { Plan } from '../../../core/engine/plan.ts'
import { timeText } from '../../scene/display-names.ts'
import type { Claim, Finding } from './claims.ts'
import { bothText, claimText } from './claim-text.ts'
import { namesOf } from './phrases.ts'
import { twinOf } from './topics.ts'
import { strings } from './strings.ts'

export interface Sentences {
  readonly now: string
  readonly without?: string
}

/** Whoever watches has no time for more. */
const MOST_WORDS = { now: 15, without: 18 }

/**
 * While the story still asks: only what is so by the act alone. To say that the rest is so all the same would give the answer away, and
 * to say it as its effect would blame the act for it.
 */
export function openlyOf(finding: Finding): Finding {
  const now = finding.now.filter((claim) => !twinOf(claim, finding.without))
  // Else it is told as how things stand, and not as what the act has done.
  return now.length > 0 ? { ...finding, now } : { speaks: 'nothing', now: finding.now.slice(0, 1), without: [] }
}

/** `isOver`: what has not come of it by then never will. */
export function sentencesOf(finding: Finding, plan: Plan, isOver: boolean): Sentences {
  const { speaks, now, without, was, isOpen } = finding
  const bothOf = (claim: Claim): string | undefined => {
    const twin = twinOf(claim, without)
    return twin && bothText(claim, twin, { plan, isOver })
  }
  const textOf = (claims: readonly Claim[]): string =>
    claims.reduce((first, claim, i) => {
      if (claim.is === 'rivals') return strings.inEachOthersWay({ text: first, who: namesOf(claim.who, plan) })
      const next = bothOf(claim) ?? claimText(claim, { plan, isOver, said: claims.slice(0, i), others: without })
      if (i === 0) return next
      return speaks === 'rescue' || speaks === 'less' ? strings.but({ first, next }) : strings.and({ first, next })
    }, '')
  const said = fitting(now, MOST_WORDS.now, textOf)
  const text = textOf(said)
  // What is said of both is not said again.
  const untold = without.filter((claim) => !now.some((each) => bothOf(each) && twinOf(each, [claim])))
  // Only what comes first can be `it`: after another name that would be somebody else.
  const other = (claims: readonly Claim[]): string =>
    claims
      .map((claim, i) => claimText(claim, { plan, isOver, said: i === 0 ? said : [], others: now }))
      .reduce((first, next) => strings.and({ first, next }))
  // Good news is not told without its price: below it there is room.
  const price = untold.length > 0 ? [] : now.filter((each) => each.is !== 'takesOver' && !said.includes(each))
  return {
    // The act was told just before: what differs follows from it.
    now: strings.sentence({
      text: capital(speaks === 'nothing' ? text : strings[isOpen ? 'soFar' : 'thus']({ text })),
    }),
    ...(now[0]?.is === 'noClock' && { without: strings.clockMatters() }),
    ...(price.length > 0 && { without: strings.price({ text: textOf(price) }) }),
    ...(untold.length > 0 && {
      without: otherwise(other(fitting(untold, MOST_WORDS.without, other)), was, plan),
    }),
  }
}

function otherwise(text: string, was: Finding['was'], plan: Plan): string {
  if (was === undefined) return strings.without({ text })
  return was === 'otherwise'
    ? strings.withThatAsTold({ text })
    : strings.withThatAt({ time: timeText(was, plan), text })
}

/** Where there is no room: without who took over, and then without the price. */
function fitting(
  claims: readonly Claim[],
  most: number,
  textOf: (claims: readonly Claim[]) => string,
): readonly Claim[] {
  const [first, ...rest] = claims
  const words = textOf(claims).match(/\S*[\p{L}\p{N}]\S*/gu) ?? []
  if (!first || rest.length === 0 || words.length <= most) return claims
  return first.is === 'takesOver' ? fitting(rest, most, textOf) : [first]
}

const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)
