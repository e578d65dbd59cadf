import { formatDisclaimer } from '#core/checkers/verdict.ts'
import type { ComparedResult, ResultKind, UndeliveredMessage } from '#core/engine/protocol/results.ts'
import { DURABILITY_CHECK } from '#lib/durability-status.ts'
import { omit } from '#lib/omit.ts'
import { describeLossCause } from '#view-model/narration/caption.ts'
import { getPropertyName } from '#view-model/narration/what-can-go-wrong.ts'
import { humanizeIdsAndTimes } from '#view-model/scene/text/event-sentences.ts'
import type { Finding } from '../finding/finding.ts'
import { getLostWrites, getUnavailableWrites, getVerdict } from '../finding/safety.ts'
import type { Context } from './context.ts'
import { describeWaitForDelayed } from './delay.ts'
import { describeFact, toClause } from './facts.ts'

/** The general sentence for each finding. A protocol may replace it with its own. */

export function describeFinding(found: Finding, context: Context): ComparedResult {
  const undelivered = (found.undelivered ?? []).filter(({ at }) => at <= found.at)
  const finding = { ...found, undelivered }
  const fact = describeFact(finding, context)
  const detail = finding.kind === 'recovered' ? describeAftermath(finding, context) : describeCaveat(finding, context)

  return { ...omit(finding, 'verdict', 'isAnyway'), fact, text: withReason(fact, finding, context), detail }
}

/** Returns `S2’s AppendEntries did not reach S1 and S3`, for the first message and those like it. */
export function describeUndelivered(messages: readonly UndeliveredMessage[], { names, formatMessage }: Context) {
  const [first] = messages
  if (!first) return undefined

  const alike = messages.filter(({ from, message }) => from === first.from && message.type === first.message.type)
  const receivers = names(...alike.map(({ to }) => to))
  const haveCrashed = alike.every(({ why }) => why === 'refused')
  const remark = haveCrashed ? `, which had crashed` : ''
  return `${names(first.from)}’s ${formatMessage(first.message)} did not reach ${receivers}${remark}`
}

/** These compare the run with one that differs only in the latest action, so a delayed message is their cause. */
const KINDS_OF_ACTION: ReadonlySet<ResultKind> = new Set(['delayed', 'different-result'])

function withReason(fact: string, finding: Finding, context: Context): string {
  const { kind, at, request, undelivered = [] } = finding
  const { run, delayed, baseline, previous } = context
  if (kind === 'tolerated') return describeTolerated(fact, finding, context)
  // Of the many messages that two rivals miss, the first need not be the cause.
  if (kind === 'same-outcome' || finding.duration !== undefined) return fact
  if (finding.fact.is === 'unneeded') return describeUnneeded(finding, context)

  if (finding.fact.is === 'lostWrites' && finding.fact.isFirstLoss) {
    const cause = toClause(describeLossCause(run.source, run.momentAt(at)))
    return cause === '' ? fact : `${fact}. ${cause}`
  }

  // The cause may be the changed code, and not a message.
  if (context.plan.protocol.isChanged) return fact

  const isCausedByAction = KINDS_OF_ACTION.has(kind) || (baseline === previous && request)
  const isDelayed = isCausedByAction && delayed && delayed.dueAt <= at
  const reason = isDelayed ? `${delayed.name} is delayed` : describeUndelivered(undelivered, context)
  return reason ? `${fact}, because ${reason}` : fact
}

const describeClocks = (context: Context): string | undefined => {
  const { action, isRepair, rules } = context
  return !isRepair && (action.do === 'skew' || action.do === 'drift') ? rules?.clocks(context) : undefined
}

/** Returns the node that the action stops. */
const getStoppedNode = ({ action }: Context) =>
  action.do === 'crash' || action.do === 'pause' || action.do === 'wipe' ? action.node : undefined

function describeTolerated(fact: string, finding: Finding, context: Context): string {
  const { delayed, names } = context
  if (delayed) return describeWaitForDelayed({ ...finding, fact }, delayed, context)

  const clocks = describeClocks(context)
  if (clocks !== undefined) return clocks

  const loss = describeUndelivered(finding.undelivered ?? [], context)
  if (loss !== undefined) return `${fact}, although ${loss}`

  const node = getStoppedNode(context)
  return node === undefined ? fact : `${fact}, because that needs no further message to or from ${names(node)}`
}

function describeUnneeded({ undelivered = [] }: Finding, context: Context): string {
  const { action, isRepair, isOtherEdit, previous, names } = context
  if (isOtherEdit) return 'every request ends as it does without this change'

  const clocks = describeClocks(context)
  if (clocks !== undefined) return clocks

  const loss = describeUndelivered(undelivered, context)
  if (loss !== undefined) return `the outcome does not depend on the lost messages: ${loss}`
  if (isRepair) return 'no request gets further after this repair'

  const messages = previous.events.filter((event) => event.kind === 'send' || event.kind === 'deliver')
  if (messages.length === 0) return 'the nodes were already idle, and send no more messages'

  const node = getStoppedNode(context)
  const ofNode = messages.filter(({ messageId }) => messageId.from === node || messageId.to === node)
  if (node !== undefined && ofNode.length === 0) return `${names(node)} had no more messages to send or receive`
  if (node !== undefined && ofNode.every(({ kind }) => kind === 'send')) return `${names(node)} was already cut off`

  const isCut = action.do === 'partition' || action.do === 'cut'
  return isCut ? 'it stops no message that would have arrived' : 'the outcome does not depend on this fault'
}

/** Names the violated property, says if the algorithm does not guarantee it, and how the run has left its system model. */
function describeCaveat({ verdict, fact }: Finding, { plan }: Context): string {
  if (!verdict) return ''

  const { disclaimer, assumption } = verdict.whyParts ?? {}
  const name = `“${getPropertyName(verdict)}”`
  const sentences = [
    disclaimer === undefined ? fact.is === 'violation' && `This violates ${name}.` : formatDisclaimer(disclaimer, name),
    assumption?.scope === 'model' && humanizeIdsAndTimes(assumption.text, plan),
  ]
  return sentences.filter(Boolean).join(' ')
}

/** Gives the outcome of the requests that were made during the fault. */
function describeAftermath({ at }: Finding, { run, from, since, names }: Context): string {
  const abandoned = run
    .worldAt(at)
    .operations.findLast(
      ({ calledAt, outcome, late }) => calledAt < from && calledAt >= since && outcome === 'unknown' && !late,
    )
  const storesWrites = getVerdict(run, DURABILITY_CHECK, at)?.holds === true
  const hasAllWrites = getLostWrites(run, run.to).length + getUnavailableWrites(run, at).length === 0

  const sentences = [
    abandoned && `${names(abandoned.client)}’s earlier request timed out, and its outcome is unknown.`,
    storesWrites && hasAllWrites && 'No acknowledged write is lost.',
  ]
  return sentences.filter(Boolean).join(' ')
}
