import { createOpKindLookup } from '#core/checkers/operation-predicates.ts'
import type { RunPlan } from '#core/engine/plan.ts'
import { getNodeNameInSentence } from '#view-model/scene/text/format.ts'
import { humanizeIdsAndTimes } from '#view-model/scene/text/event-sentences.ts'
import { formatResponseValue } from '#view-model/scene/text/requests.ts'
import { formatDuration } from '#view-model/scene/text/durations.ts'
import { plural } from '#lib/format-text.ts'
import type { CounterfactualClaim, NoEffectReason } from '../claims.ts'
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
} from '../../phrases.ts'
import { getClaimCount } from '../comparators/comparator.ts'
import { durabilityLabels } from '#lib/durability-status.ts'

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
export function describeClaim(claim: CounterfactualClaim, context: PhrasingContext): string {
  const { plan, isOver, preceding = [] } = context
  const name = (id: string) => getNodeNameInSentence(plan, id)
  switch (claim.is) {
    case 'impact':
      return describeImpactMetric(plan.scenario.stakes?.now, claim.count)
    case 'writes':
      return describeWritesClaim(claim, context)
    case 'guarantee': {
      const guarantee = nameGuarantee(claim, preceding)
      if (claim.holds === null) return `${guarantee} is undecided`
      return claim.holds ? `${guarantee} still holds` : `${guarantee} is violated`
    }
    case 'leaders':
      return describeLeaders(claim, context)
    case 'takesOver': {
      const who = name(claim.node)
      const { leaderTitle: title } = plan.protocol
      if (!claim.hasRival) return `${who} takes over`
      return `${who} also became ${title || 'leader'}`
    }
    case 'successCount': {
      const { client, count, shortfall, isLate } = claim
      const isNone = count === 0 && !isLate
      const fewer = `${spellOutSmallCount(shortfall)} fewer`
      if (client === undefined)
        return isNone
          ? 'no client has received an OK'
          : `${fewer} ${plural(shortfall, 'request succeeds', 'requests succeed')}`
      const who = name(client)
      return isNone
        ? `${who} has not received an OK`
        : `${fewer} of ${who}’s requests ${plural(shortfall, 'succeeds', 'succeed')}`
    }
    case 'response':
      return describeResponseClaim(claim, context)
    case 'latency': {
      const time = formatDuration(claim.laterBy, plan.protocol)
      const request = describeClientRequest(claim.client, claim.op, plan)
      return claim.laterBy > 0 ? `${request} takes ${time} longer` : `${request} completes ${time} sooner`
    }
    case 'storedValues':
      return `${name(claim.node)} has ${describeStoredValues(claim.key, claim.values, plan)}`
    case 'writeCount': {
      const { count } = claim
      const number = count === 0 ? 'no' : spellOutSmallCount(count)
      return `${name(claim.node)} has ${number} ${plural(count, 'write', 'writes')}`
    }
    case 'label': {
      const node = name(claim.node)
      const label = claim.label
      // Matches labels such as `3 tasks` and `balance 100`.
      const isCount = /^(balance .*|(no|\d+) [a-z].*)$/.test(claim.label)
      return isCount ? `${node} has ${label.replace(/^balance /, '')}` : `${node} shows “${label}”`
    }
    case 'copies': {
      const { writes, on } = claim
      const [first] = writes
      const count = writes.length
      const what = wasJustMentioned(claim, preceding)
        ? plural(count, 'it', 'they')
        : count === 1 && first
          ? describeClientWrite(first, plan)
          : 'some acknowledged writes'
      const servers = `${spellOutSmallCount(on.length)} running ${plural(on.length, 'server', 'servers')}`
      return `${what} ${plural(count, 'is', 'are')} on ${servers}`
    }
    case 'resent': {
      const time = formatDuration(claim.after, plan.protocol)
      return `${time} later, ${name(claim.to)} receives another message from ${name(claim.from)}`
    }
    case 'notApplied':
      return claim.reason === undefined
        ? 'no such message has been sent yet, so nothing has changed'
        : `${toPastTense(humanizeIdsAndTimes(claim.reason, plan))}, so nothing changed`
    case 'unchanged': {
      const { because } = claim
      if (!because) return isOver ? 'it made no difference' : 'no node has been affected yet'
      const reason = describeNoEffectReason(because, plan)
      if (because.is === 'onlyTimestamps') return reason
      return isOver ? `nothing changed: ${reason}` : `nothing has changed yet: ${reason}`
    }
    case 'unnoticed':
      return isOver ? 'no other node was affected' : 'no other node has been affected yet'
    case 'unharmed':
      return isOver ? 'the outcome is neither better nor worse' : 'so far the outcome has not improved or worsened'
    case 'already':
      return 'that was already the case, so nothing changed'
    case 'noClock':
      return 'nothing changes, because this protocol uses clocks only to measure durations'
    // `describeFinding` appends this claim to the previous one as its reason.
    case 'competingCandidates':
      return ''
  }
}

/** Describes both runs in one phrase if possible: `nine visits fail instead of eight`. */
export function describeContrast(
  claim: CounterfactualClaim,
  counterpart: CounterfactualClaim,
  context: PhrasingContext,
): string | undefined {
  const count = getClaimCount(claim)
  const otherCount = getClaimCount(counterpart)
  // Use a number even for a single write, and omit the reason, which would separate the two numbers.
  const [text = '', other] = [claim, counterpart].map((side) =>
    side.is === 'writes' && count !== otherCount
      ? describeWriteOutcome(side, describeWriteCount(side, context.plan))
      : describeClaim(side.is === 'writes' ? { ...side, on: [] } : side, context),
  )
  if (text === other) return `${text} anyway`
  if (count === otherCount) return undefined
  // Produces `three times instead of five`, or `instead of twice`.
  if (new RegExp(`(^|\\s)(${count}|${spellOutSmallCount(count)})\\s${otherCount > 2 ? '' : '(?!times)'}`).test(text))
    return `${text} instead of ${spellOutSmallCount(otherCount)}`
  return /\b(once|twice|times)\b/.test(text) ? `${text} instead of ${describeTimes(otherCount)}` : undefined
}

const describeTimes = (count: number): string =>
  count === 1 ? 'once' : count === 2 ? 'twice' : `${spellOutSmallCount(count)} times`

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

/** Names a guarantee. Omits its title if that is long, or if the guarantee follows another claim. */
function nameGuarantee(claim: ClaimOf<'guarantee'>, preceding: readonly CounterfactualClaim[]): string {
  if (wasJustMentioned(claim, preceding)) return 'it'
  const title = shortenGuaranteeTitle(claim.title)
  if (preceding.length > 0 || isLongGuaranteeTitle(title))
    return claim.isNotGuaranteed ? 'a property that is not guaranteed' : 'a guarantee'
  return claim.isNotGuaranteed ? `“${title}” (not guaranteed)` : `“${title}”`
}

function describeNoEffectReason(reason: NoEffectReason, plan: RunPlan): string {
  const node = getNodeNameInSentence(plan, reason.node)
  switch (reason.is) {
    case 'onlyTimestamps':
      return 'the servers behave as before, and only the timestamps in the logs can differ'
    case 'stillDown':
      return `${node} has crashed`
    case 'nothingToStore':
      return `${node} has had no new data to store since then`
    case 'nothingToDo':
      return `${node} has been idle since then`
    case 'noTimer':
      return `none of ${node}’s timers has fired since then`
    case 'notCrashed':
      return `this would matter if ${node} crashed`
    case 'quiet':
      return `${node} and ${getNodeNameInSentence(plan, reason.to ?? reason.node)} have exchanged no messages since then`
  }
}

function describeLeaders({ nodes, during }: ClaimOf<'leaders'>, { plan, others = [] }: PhrasingContext): string {
  const count = nodes.length || 1
  const names = nodes.length === 0 ? 'no node' : formatNodeNames(nodes, plan)
  const verb = during ? plural(count, 'was', 'were') : plural(count, 'is', 'are')
  const text = `${names} ${verb} ${plan.protocol.leaderTitle || plural(count, 'the leader', 'leaders')}`
  if (nodes.length > 1 && !during) return `${text} at the same time`
  if (nodes.length > 1 && during?.[1] !== undefined)
    return `${text} at the same time for ${formatDuration(during[1] - during[0], plan.protocol)}`
  // If the other run has additional leaders, the difference is that these nodes are the only ones.
  const isAlone = others.some(
    (other) => other.is === 'leaders' && other.nodes.length > count && nodes.some((id) => other.nodes.includes(id)),
  )
  const alone = isAlone ? `only ${text}` : text
  return during ? `${alone} at that time` : alone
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
    const pronoun = plural(count, 'it', 'they')
    return `${pronoun} ${plural(count, 'is', 'are')} acknowledged, but ${describeWriteOutcome(claim, pronoun)}`
  }
  const sharesSubject = last?.is === 'writes' && count !== 1 && (writer === undefined || last.writer === writer)
  const what = isMentioned
    ? plural(count, 'it', 'they')
    : sharesSubject
      ? spellOutSmallCount(count)
      : only && more.length === 0
        ? describeClientWrite(only, plan)
        : describeWriteCount(claim, plan)
  const text = describeWriteOutcome(claim, what)
  if (count === 0 && !isOver) return `${text} yet`
  if (on.length === 0) return text
  return `${text} because ${formatNodeNames(on, plan)} ${plural(on.length, 'has', 'have')} crashed`
}

function describeWriteOutcome({ outcome, writes }: ClaimOf<'writes'>, what: string): string {
  if (outcome === 'replaced') return `${what} is overwritten by a later write`
  if (outcome === 'waits') return `${what} is not acknowledged yet`
  if (outcome === 'unacknowledged') return `${what} is not acknowledged in time`
  return `${what} ${writes.length > 1 ? 'are' : 'is'} ${durabilityLabels[outcome]}`
}

function describeResponseClaim(claim: ClaimOf<'response'>, { plan, preceding = [] }: PhrasingContext): string {
  const { client, op, answer } = claim
  const opKind = createOpKindLookup(plan.protocol)({ op })
  if (answer.outcome === 'ok' && opKind === 'read') {
    const who = getNodeNameInSentence(plan, client)
    const key = op.key ?? ''
    return isEmptyReadResult(answer.value)
      ? `${who} finds no value${key && ` for ${key}`}`
      : `${who} reads ${key && `${key} = `}${formatResponseValue(answer.value)}`
  }
  const request = wasJustMentioned(claim, preceding) ? 'it' : describeClientRequest(client, op, plan)
  switch (answer.outcome) {
    case 'open':
      return opKind === 'write' ? `${request} is not acknowledged yet` : `${request} has no response yet`
    case 'none':
      return opKind === 'write' ? `${request} is not acknowledged in time` : `${request} gets no response`
    case 'failed':
      return `${request} fails`
    case 'ok':
      // A response that only echoes the requested key is treated as a plain acknowledgement.
      if (!isAckWithoutValue(answer.value, opKind) && answer.value !== op.key)
        return `${request} returns ${formatResponseValue(answer.value)}`
      return opKind === 'write' ? `${request} is acknowledged` : `${request} gets a response`
  }
}

const PAST_TENSE: Readonly<Record<string, string>> = { is: 'was', has: 'had' }

/** Puts the engine's reason for skipping an intervention into the past tense: `S2 was already running`. */
const toPastTense = (reason: string): string => reason.replace(/\b(is|has)\b/, (word) => PAST_TENSE[word] ?? word)
