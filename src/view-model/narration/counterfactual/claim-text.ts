import { createOpKindLookup } from '../../../core/checkers/operations.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import { calledOf } from '../../scene/display-names.ts'
import { forPeople } from '../../scene/narrate.ts'
import { answerText } from '../../scene/requests.ts'
import { durationText } from '../../scene/units.ts'
import { translate } from '../../../lib/i18n.ts'
import type { Claim } from './claims.ts'
import {
  amountText,
  countText,
  heldText,
  isNothing,
  isOnlyDone,
  namesOf,
  requestOf,
  stakeText,
  writeText,
} from './phrases.ts'
import { amountOf } from './topics.ts'
import { strings } from './strings.ts'

type ClaimOf<Is extends Claim['is']> = Extract<Claim, { readonly is: Is }>

interface Telling {
  readonly plan: Plan
  /** What has not come of it never will. */
  readonly isOver: boolean
  /** What was said just before, and needs no name any more. */
  readonly said?: readonly Claim[]
  /** What is said of the other run. */
  readonly others?: readonly Claim[]
}

/** What is so in one of the two runs, in the same words for both. */
export function claimText(claim: Claim, telling: Telling): string {
  const { plan, isOver, said = [] } = telling
  const name = (id: string) => calledOf(plan, id)
  switch (claim.is) {
    case 'stake':
      return stakeText(plan.scenario.stakes?.now, claim.count)
    case 'writes':
      return becameText(claim, telling)
    case 'promise': {
      // Beside something else there is no room for what it is called, nor ever for much.
      const promise = isNamed(claim, said)
        ? strings.they({ count: 1 })
        : said.length > 0 || claim.title.split(' ').length > 8
          ? strings.somePromise()
          : strings.called({ text: translate(claim.title) })
      if (claim.holds === null) return strings.unjudged({ promise })
      return claim.holds ? strings.unbroken({ promise }) : strings.broken({ promise })
    }
    case 'leads':
      return leadsText(claim, telling)
    case 'takesOver': {
      const [who, { leaderTitle: office }] = [name(claim.who), plan.protocol]
      if (!claim.beside) return strings.takesOver({ who })
      return office ? strings.inOfficeToo({ who, office }) : strings.leadsToo({ who })
    }
    case 'answers': {
      const { client, count, fewer, isLate } = claim
      const isNone = count === 0 && !isLate
      const values = { count: fewer, number: countText(fewer) }
      if (client === undefined) return isNone ? strings.nobodyOks() : strings.fewerServedOfAll(values)
      const who = name(client)
      return isNone ? strings.noOks({ who }) : strings.fewerServed({ who, ...values })
    }
    case 'answer':
      return toldText(claim, telling)
    case 'takes': {
      const time = durationText(claim.laterBy, plan.protocol)
      const values = { request: requestOf(claim.client, claim.op, plan), time }
      return claim.laterBy > 0 ? strings.takesLonger(values) : strings.takesLess(values)
    }
    case 'holds':
      return strings.holds({ node: name(claim.node), what: heldText(claim.key, claim.values, plan) })
    case 'has': {
      const { count } = claim
      const number = count === 0 ? strings.no() : countText(count)
      return strings.has({ node: name(claim.node), count, number })
    }
    case 'shows': {
      const [node, label] = [name(claim.node), translate(claim.label)]
      // `3 tasks`, `has 100`
      const isCount = /^(has .*|(no|\d+) [a-z].*)$/.test(claim.label)
      return isCount ? strings.holds({ node, what: label.replace(/^has /, '') }) : strings.shows({ node, label })
    }
    case 'copies': {
      const { writes, on } = claim
      const [first] = writes
      const count = writes.length
      const what = isNamed(claim, said)
        ? strings.they({ count })
        : count === 1 && first
          ? writeText(first, plan)
          : strings.someWrites()
      return strings.areOn({
        what,
        count,
        servers: strings.running({ count: on.length, number: countText(on.length) }),
      })
    }
    case 'heardAgain': {
      const time = durationText(claim.after, plan.protocol)
      return strings.heardAgain({ from: name(claim.from), to: name(claim.to), time })
    }
    case 'unfit':
      return claim.reason === undefined
        ? strings.notSent()
        : strings.unfit({ reason: inThePast(translate(forPeople(claim.reason, plan))) })
    case 'unchanged': {
      const { because } = claim
      if (!because) return isOver ? strings.unchangedToTheEnd() : strings.unchanged()
      const nodes = { node: name(because.node), to: name(because.to ?? because.node) }
      return strings[isOver ? 'unchangedToTheEndBecause' : 'unchangedBecause']({
        why: strings[because.is](nodes),
      })
    }
    case 'unnoticed':
      return isOver ? strings.unnoticedToTheEnd() : strings.unnoticed()
    case 'unharmed':
      return isOver ? strings.unharmedToTheEnd() : strings.unharmed()
    case 'already':
    case 'noClock':
      return strings[claim.is]()
    // Said as the reason of what comes before.
    case 'rivals':
      return ''
  }
}

/** `nine looks find an empty basket instead of eight`; undefined where a sentence cannot say it of both. */
export function bothText(claim: Claim, twin: Claim, telling: Telling): string | undefined {
  const [count, much] = [amountOf(claim), amountOf(twin)]
  // Beside another number a single write has one, too; and why they are out of reach would stand between the two.
  const [text = '', other] = [claim, twin].map((each) =>
    each.is === 'writes' && count !== much
      ? fateText(each, amountText(each, telling.plan))
      : claimText(each.is === 'writes' ? { ...each, on: [] } : each, telling),
  )
  if (text === other) return strings.allTheSame({ text })
  if (count === much) return undefined
  // `three times instead of five`, or `instead of twice`.
  if (new RegExp(`(^|\\s)(${count}|${countText(count)})\\s${much > 2 ? '' : '(?!times)'}`).test(text))
    return strings.insteadOf({ text, other: countText(much) })
  return /\b(once|twice|times)\b/.test(text) ? strings.insteadOf({ text, other: timesText(much) }) : undefined
}

const timesText = (count: number): string =>
  count === 1 ? strings.once() : count === 2 ? strings.twice() : strings.times({ number: countText(count) })

/** The promise or the requests of a claim were the last that were named. */
function isNamed(claim: Claim, said: readonly Claim[]): boolean {
  const subject = subjectOf(claim)
  return subject !== undefined && said.flatMap((each) => subjectOf(each) ?? []).at(-1) === subject
}

function subjectOf(claim: Claim): string | undefined {
  if ('promise' in claim) return claim.promise
  if ('writes' in claim) return claim.writes.map(({ op }) => op.id).join() || undefined
  return 'op' in claim ? claim.op.id : undefined
}

function leadsText({ who, during }: ClaimOf<'leads'>, { plan, others = [] }: Telling): string {
  const office = plan.protocol.leaderTitle ?? ''
  const [count, names] = [who.length || 1, who.length === 0 ? strings.nobody() : namesOf(who, plan)]
  const values = { count, who: names, office }
  const text = during
    ? office
      ? strings.wasInOffice(values)
      : strings.led(values)
    : office
      ? strings.isInOffice(values)
      : strings.leads(values)
  if (who.length > 1) {
    const atOnce = strings.atOnce({ text })
    return during ? strings.lasted({ text: atOnce, time: durationText(during[1] - during[0], plan.protocol) }) : atOnce
  }
  // That they lead is no news where others do beside them in the other run: that nobody else does is.
  const isAlone = others.some(
    (each) => each.is === 'leads' && each.who.length > 1 && who.some((id) => each.who.includes(id)),
  )
  const alone = isAlone ? strings.only({ text }) : text
  return during ? strings.atThatTime({ text: alone }) : alone
}

/** What became of writes, in the words that the whole page has for it. */
function becameText(claim: ClaimOf<'writes'>, { plan, isOver, said = [] }: Telling): string {
  const { writes, whose, on = [] } = claim
  const [only, ...more] = writes
  const last = said.at(-1)
  const count = writes.length
  const isSaid = isNamed(claim, said)
  if (isSaid && last?.is === 'writes' && ['waits', 'unacknowledged'].includes(last.fate)) {
    // Beside no OK, one for a write that is gone is the harm.
    const it = strings.they({ count })
    return strings.but({ first: strings.getsOk({ request: it }), next: fateText(claim, it) })
  }
  const isOfSame = last?.is === 'writes' && count !== 1 && (whose === undefined || last.whose === whose)
  const what = isSaid
    ? strings.they({ count })
    : isOfSame
      ? countText(count)
      : only && more.length === 0
        ? writeText(only, plan)
        : amountText(claim, plan)
  const text = fateText(claim, what)
  if (count === 0 && !isOver) return strings.yet({ text })
  if (on.length === 0) return text
  return strings.because({ text, why: strings.areDown({ count: on.length, nodes: namesOf(on, plan) }) })
}

/** `what`: how they are called. */
function fateText({ fate, writes }: ClaimOf<'writes'>, what: string): string {
  return strings[fate]({ what, count: writes.length || 1 })
}

function toldText(claim: ClaimOf<'answer'>, { plan, said = [] }: Telling): string {
  const { client, op, answer } = claim
  const does = createOpKindLookup(plan.protocol)({ op })
  if (answer.outcome === 'ok' && does === 'read') {
    const [who, key] = [calledOf(plan, client), op.key ?? '']
    return isNothing(answer.value)
      ? strings.findsNothing({ who, key })
      : strings.reads({ who, key, value: answerText(answer.value) })
  }
  const request = isNamed(claim, said) ? strings.they({ count: 1 }) : requestOf(client, op, plan)
  switch (answer.outcome) {
    case 'open':
      return does === 'write' ? strings.waits({ what: request }) : strings.hasNoAnswerYet({ request })
    case 'none':
      return does === 'write' ? strings.unacknowledged({ what: request }) : strings.getsNoAnswer({ request })
    case 'failed':
      return strings.fails({ request })
    case 'ok':
      // Whoever asks for C and is told `C` has heard no more than that.
      if (!isOnlyDone(answer.value, does) && answer.value !== op.key)
        return strings.returns({ request, answer: answerText(answer.value) })
      return does === 'write' ? strings.getsOk({ request }) : strings.isAnswered({ request })
  }
}

const PAST: Readonly<Record<string, string>> = { is: 'was', has: 'had', leads: 'led' }

/** Why a line did not apply, which the engine says at that instant: `S2 was running`. */
const inThePast = (reason: string): string =>
  reason
    .replace(/\b(is|has|leads)\b/, (word) => PAST[word] ?? word)
    .replace(/ running$/, ' running already')
    .replace(/ now$/, ' any more')
