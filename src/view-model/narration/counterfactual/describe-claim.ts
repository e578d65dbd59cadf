import { createOpKindLookup } from '../../../core/checkers/operation-predicates.ts'
import type { RunPlan } from '../../../core/engine/run-plan.ts'
import { getNodeNameInSentence } from '../../scene/format-names-and-times.ts'
import { humanizeIdsAndTimes } from '../../scene/narrate-events.ts'
import { formatResponseValue } from '../../scene/format-requests.ts'
import { formatDuration } from '../../scene/format-duration.ts'
import { translate } from '../../../lib/i18n.ts'
import type { CounterfactualClaim } from './claim-types.ts'
import {
  describeWriteCount,
  spellOutSmallCount,
  describeStoredValues,
  isEmptyReadResult,
  isAckWithoutValue,
  formatNodeNames,
  describeClientRequest,
  describeImpactMetric,
  describeClientWrite,
  isLongGuaranteeTitle,
  shortenGuaranteeTitle,
} from './phrases.ts'
import { getNumberStatedByClaim } from './run-comparator-helpers.ts'
import { strings } from './strings.ts'

type ClaimOf<Kind extends CounterfactualClaim['is']> = Extract<CounterfactualClaim, { readonly is: Kind }>

interface PhrasingContext {
  readonly plan: RunPlan
  /** True if the run has ended, so the text can drop "yet" and "so far". */
  readonly isOver: boolean
  /** The facts stated earlier in the sentence. A repeated subject becomes "it" or "they". */
  readonly preceding?: readonly CounterfactualClaim[]
  readonly others?: readonly CounterfactualClaim[]
}

/** Phrases a fact about a run as a clause, such as `S2 is the leader`. */
export function describeCounterfactualClaim(claim: CounterfactualClaim, context: PhrasingContext): string {
  const { plan, isOver, preceding = [] } = context
  const name = (id: string) => getNodeNameInSentence(plan, id)
  switch (claim.is) {
    case 'impact':
      return describeImpactMetric(plan.scenario.stakes?.now, claim.count)
    case 'writes':
      return describeWritesClaim(claim, context)
    case 'guarantee': {
      // Omit the guarantee's title if it follows another claim or is long.
      const title = shortenGuaranteeTitle(translate(claim.title))
      const guarantee = wasJustMentioned(claim, preceding)
        ? strings.they({ count: 1 })
        : preceding.length > 0 || isLongGuaranteeTitle(title)
          ? strings[claim.isNotGuaranteed ? 'someProperty' : 'someGuarantee']()
          : strings[claim.isNotGuaranteed ? 'quotedProperty' : 'quoted']({ text: title })
      if (claim.holds === null) return strings.unchecked({ guarantee })
      return claim.holds ? strings.stillHolds({ guarantee }) : strings.broken({ guarantee })
    }
    case 'leaders':
      return describeLeaders(claim, context)
    case 'takesOver': {
      const [who, { leaderTitle: title }] = [name(claim.node), plan.protocol]
      if (!claim.hasRival) return strings.takesOver({ who })
      return title ? strings.alsoGotLeaderTitle({ who, title }) : strings.leadsToo({ who })
    }
    case 'successCount': {
      const { client, count, shortfall, isLate } = claim
      const isNone = count === 0 && !isLate
      const values = { count: shortfall, number: spellOutSmallCount(shortfall) }
      if (client === undefined) return isNone ? strings.noClientHasOk() : strings.fewerServedOfAll(values)
      const who = name(client)
      return isNone ? strings.noOks({ who }) : strings.fewerServed({ who, ...values })
    }
    case 'response':
      return describeResponseClaim(claim, context)
    case 'latency': {
      const time = formatDuration(claim.laterBy, plan.protocol)
      const values = { request: describeClientRequest(claim.client, claim.op, plan), time }
      return claim.laterBy > 0 ? strings.takesLonger(values) : strings.takesLess(values)
    }
    case 'storedValues':
      return strings.holds({ node: name(claim.node), what: describeStoredValues(claim.key, claim.values, plan) })
    case 'writeCount': {
      const { count } = claim
      const number = count === 0 ? strings.no() : spellOutSmallCount(count)
      return strings.has({ node: name(claim.node), count, number })
    }
    case 'label': {
      const [node, label] = [name(claim.node), translate(claim.label)]
      // Matches labels such as `3 tasks` and `balance 100`.
      const isCount = /^(balance .*|(no|\d+) [a-z].*)$/.test(claim.label)
      return isCount ? strings.holds({ node, what: label.replace(/^balance /, '') }) : strings.shows({ node, label })
    }
    case 'copies': {
      const { writes, on } = claim
      const [first] = writes
      const count = writes.length
      const what = wasJustMentioned(claim, preceding)
        ? strings.they({ count })
        : count === 1 && first
          ? describeClientWrite(first, plan)
          : strings.someWrites()
      const servers = strings.running({ count: on.length, number: spellOutSmallCount(on.length) })
      return strings.areOn({ what, count, servers })
    }
    case 'resent': {
      const time = formatDuration(claim.after, plan.protocol)
      return strings.heardAgain({ from: name(claim.from), to: name(claim.to), time })
    }
    case 'notApplied':
      return claim.reason === undefined
        ? strings.notSent()
        : strings.unfit({ reason: toPastTense(translate(humanizeIdsAndTimes(claim.reason, plan))) })
    case 'unchanged': {
      const { because } = claim
      if (!because) return isOver ? strings.unchangedToTheEnd() : strings.unchanged()
      const nodes = { node: name(because.node), to: name(because.to ?? because.node) }
      return strings[isOver ? 'unchangedToTheEndBecause' : 'unchangedBecause']({ why: strings[because.is](nodes) })
    }
    case 'unnoticed':
      return isOver ? strings.unnoticedToTheEnd() : strings.unnoticed()
    case 'unharmed':
      return isOver ? strings.unharmedToTheEnd() : strings.unharmed()
    case 'already':
    case 'noClock':
      return strings[claim.is]()
    // `describeCounterfactualFinding` appends this claim to the previous one as its reason.
    case 'competingCandidates':
      return ''
  }
}

/** Describes both runs in one phrase if possible: `nine visits fail instead of eight`. */
export function describeContrastBetweenRuns(
  claim: CounterfactualClaim,
  counterpart: CounterfactualClaim,
  context: PhrasingContext,
): string | undefined {
  const [count, otherCount] = [getNumberStatedByClaim(claim), getNumberStatedByClaim(counterpart)]
  // Use a number even for a single write, and omit the reason, which would separate the two numbers.
  const [text = '', other] = [claim, counterpart].map((side) =>
    side.is === 'writes' && count !== otherCount
      ? describeWriteOutcome(side, describeWriteCount(side, context.plan))
      : describeCounterfactualClaim(side.is === 'writes' ? { ...side, on: [] } : side, context),
  )
  if (text === other) return strings.anyway({ text })
  if (count === otherCount) return undefined
  // Produces `three times instead of five`, or `instead of twice`.
  if (new RegExp(`(^|\\s)(${count}|${spellOutSmallCount(count)})\\s${otherCount > 2 ? '' : '(?!times)'}`).test(text))
    return strings.insteadOf({ text, other: spellOutSmallCount(otherCount) })
  return /\b(once|twice|times)\b/.test(text) ? strings.insteadOf({ text, other: describeTimes(otherCount) }) : undefined
}

const describeTimes = (count: number): string =>
  count === 1 ? strings.once() : count === 2 ? strings.twice() : strings.times({ number: spellOutSmallCount(count) })

/** Whether a claim is about the same guarantee or requests as the last one, so that it can use a pronoun. */
function wasJustMentioned(claim: CounterfactualClaim, preceding: readonly CounterfactualClaim[]): boolean {
  const subject = getSubjectKey(claim)
  return subject !== undefined && preceding.flatMap((previous) => getSubjectKey(previous) ?? []).at(-1) === subject
}

function getSubjectKey(claim: CounterfactualClaim): string | undefined {
  if ('guaranteeId' in claim) return claim.guaranteeId
  if ('writes' in claim) return claim.writes.map(({ op }) => op.id).join() || undefined
  return 'op' in claim ? claim.op.id : undefined
}

function describeLeaders({ nodes, during }: ClaimOf<'leaders'>, { plan, others = [] }: PhrasingContext): string {
  const title = plan.protocol.leaderTitle ?? ''
  const [count, names] = [nodes.length || 1, nodes.length === 0 ? strings.nobody() : formatNodeNames(nodes, plan)]
  const values = { count, who: names, title }
  const [past, present] = title ? [strings.hadLeaderTitle, strings.hasLeaderTitle] : [strings.led, strings.leads]
  const text = (during ? past : present)(values)
  if (nodes.length > 1) {
    const concurrent = strings.simultaneously({ text })
    return during
      ? strings.lasted({ text: concurrent, time: formatDuration(during[1] - during[0], plan.protocol) })
      : concurrent
  }
  // If the other run has additional leaders, the difference is that this node is the only one.
  const isAlone = others.some(
    (other) => other.is === 'leaders' && other.nodes.length > 1 && nodes.some((id) => other.nodes.includes(id)),
  )
  const alone = isAlone ? strings.only({ text }) : text
  return during ? strings.atThatTime({ text: alone }) : alone
}

/** Describes the outcome of writes, using the same status words as the rest of the UI. */
function describeWritesClaim(claim: ClaimOf<'writes'>, { plan, isOver, preceding = [] }: PhrasingContext): string {
  const { writes, writer, on = [] } = claim
  const [only, ...more] = writes
  const last = preceding.at(-1)
  const count = writes.length
  const isMentioned = wasJustMentioned(claim, preceding)
  if (isMentioned && last?.is === 'writes' && ['waits', 'unacknowledged'].includes(last.outcome)) {
    // The other run gave no OK, so point out that this run acknowledged the write despite its status.
    const pronoun = strings.they({ count })
    return strings.but({
      first: strings.getsOk({ request: pronoun, count }),
      next: describeWriteOutcome(claim, pronoun),
    })
  }
  const sharesSubject = last?.is === 'writes' && count !== 1 && (writer === undefined || last.writer === writer)
  const what = isMentioned
    ? strings.they({ count })
    : sharesSubject
      ? spellOutSmallCount(count)
      : only && more.length === 0
        ? describeClientWrite(only, plan)
        : describeWriteCount(claim, plan)
  const text = describeWriteOutcome(claim, what)
  if (count === 0 && !isOver) return strings.yet({ text })
  if (on.length === 0) return text
  return strings.because({ text, why: strings.areDown({ count: on.length, nodes: formatNodeNames(on, plan) }) })
}

function describeWriteOutcome({ outcome, writes }: ClaimOf<'writes'>, what: string): string {
  return strings[outcome]({ what, count: writes.length || 1 })
}

function describeResponseClaim(claim: ClaimOf<'response'>, { plan, preceding = [] }: PhrasingContext): string {
  const { client, op, answer } = claim
  const opKind = createOpKindLookup(plan.protocol)({ op })
  if (answer.outcome === 'ok' && opKind === 'read') {
    const [who, key] = [getNodeNameInSentence(plan, client), op.key ?? '']
    return isEmptyReadResult(answer.value)
      ? strings.findsNothing({ who, key })
      : strings.reads({ who, key, value: formatResponseValue(answer.value) })
  }
  const request = wasJustMentioned(claim, preceding)
    ? strings.they({ count: 1 })
    : describeClientRequest(client, op, plan)
  switch (answer.outcome) {
    case 'open':
      return opKind === 'write' ? strings.waits({ what: request }) : strings.hasNoAnswerYet({ request })
    case 'none':
      return opKind === 'write' ? strings.unacknowledged({ what: request }) : strings.getsNoAnswer({ request })
    case 'failed':
      return strings.fails({ request })
    case 'ok':
      // A response that only echoes the requested key is treated as a plain acknowledgement.
      if (!isAckWithoutValue(answer.value, opKind) && answer.value !== op.key)
        return strings.returns({ request, answer: formatResponseValue(answer.value) })
      return opKind === 'write' ? strings.getsOk({ request, count: 1 }) : strings.isAnswered({ request })
  }
}

const PAST_TENSE: Readonly<Record<string, string>> = { is: 'was', has: 'had' }

/** Puts the engine's reason for skipping an intervention into the past tense: `S2 was already running`. */
const toPastTense = (reason: string): string => reason.replace(/\b(is|has)\b/, (word) => PAST_TENSE[word] ?? word)
