import type { UserScriptEdit } from '#core/engine/scenario/user-edits.ts'
import { isLasting, toCandidate, withAside, type Candidate } from '../candidate.ts'
import { createContext, type Context } from '../context.ts'
import { findCandidates } from '../finding/candidates.ts'
import { compareWithoutFaults } from '../finding/comparison.ts'
import { getStoppedMessages } from '../finding/finding.ts'
import { aboutAction, findFutileDrop, findNoOp } from '../finding/unchanged.ts'
import { selectResults } from '../ranking.ts'
import { MILD_KINDS, UNSAFE_KINDS } from '../result.ts'
import { withRepairedFault } from './repair.ts'

/** Returns the results of the edit itself. Other harm becomes an aside, unless it is a new failure of safety. */
export function chooseHeadlines(found: readonly Candidate[], edit: UserScriptEdit, context: Context) {
  const own = chooseOwn(found, edit, context)
  const headlines = withOtherFailures(own, found, context) ?? withLastingHarm(own, found, context)
  return withQuestion(headlines, context)
}

const isUnsafe = ({ kind }: Candidate): boolean => UNSAFE_KINDS.has(kind)

function chooseOwn(found: readonly Candidate[], edit: UserScriptEdit, context: Context): readonly Candidate[] {
  const noOp = findNoOp(edit, context) ?? findFutileDrop(context)
  if (noOp) return [{ ...toCandidate(noOp, context), isGeneral: true }]

  const selected = selectResults(found.filter(({ isAnyway }) => !isAnyway))
  // The narration gives the outcome of a request that the user has added, and the states that it leads to.
  if (edit.intervention.do === 'op')
    return selected.filter(({ kind }) => kind !== 'unchanged' && kind !== 'side-effect')
  return context.isRepair ? withRepairedFault(selected, context) : selected
}

/** Returns `undefined` unless other faults cause a new failure of safety before the action does. */
function withOtherFailures(own: readonly Candidate[], found: readonly Candidate[], context: Context) {
  const ownFailures = own.filter(isUnsafe)
  const isNewFailure = (result: Candidate) => result.isAnyway && isUnsafe(result) && result.since > context.from
  const others = selectResults(found.filter(isNewFailure)).filter(
    ({ since }) => since < (ownFailures[0]?.since ?? Infinity),
  )
  const [first] = others
  if (!first) return undefined

  // Replicas may converge by discarding the very write that is lost.
  const sound = own.filter(({ what }) => what.is !== 'convergence' || first.kind !== 'lost-write')
  const headlines = [...sound.filter(({ shownAt }) => shownAt < first.since), ...others, ...ownFailures]
  const hidden = own.at(-1)
  // That the action does no harm says little beside a failure, which may even be the loss of its request.
  const isWorthSaying = hidden && !isUnsafe(hidden) && !MILD_KINDS.has(hidden.kind) && !context.isOtherEdit
  return isWorthSaying ? withAside(headlines, { is: 'hidden', other: hidden }, hidden.since) : headlines
}

/** Harm that shows more than this many seconds of playback after a result is not mentioned with it. */
const MAX_ASIDE_SECONDS = 15

/** Adds the harm of other faults that still lasts, such as a client that was already blocked. */
function withLastingHarm(own: readonly Candidate[], found: readonly Candidate[], context: Context) {
  const last = own.at(-1)
  if (!last || own.some(isUnsafe)) return own

  const harm = findLastingHarm([...own, ...found.filter(({ isAnyway }) => !isAnyway)], found, context)
  if (!harm) return own

  // “Recovered” alone would say that the system is healthy.
  if (last.kind !== 'recovered' && harm.since > last.since + MAX_ASIDE_SECONDS * context.second) return own

  // A protocol's words hold only until the next fault or repair.
  const isOutdated = context.run.actions.some(({ at }) => at > harm.since && at > context.from && at <= last.since)
  if (harm.what.is === 'own' && isOutdated) return own

  // Work that was blocked anyway may now be stopped by the action.
  const isByAction = !context.isRepair && getStoppedMessages(harm.undelivered, context).length > 0
  if (isByAction && last.what.is === 'futile') return own
  if (isByAction && (last.kind === 'unchanged' || isEarlierSuccess(last, context))) return [{ ...harm, isAnyway: true }]

  return withAside(own, { is: 'lasting', other: harm }, harm.since)
}

/** A request that was under way may have passed the place of the fault already, so its success shows little. */
const isEarlierSuccess = ({ kind, request }: Candidate, { from }: Context): boolean =>
  kind === 'tolerated' && request !== undefined && request.calledAt < from

function findLastingHarm(ofAction: readonly Candidate[], found: readonly Candidate[], context: Context) {
  const withoutFaults = compareWithoutFaults(context)
  const candidates = withoutFaults ? findCandidates(createContext(withoutFaults)) : found

  const hasEnded = ({ kind }: Candidate) =>
    candidates.some((other) => other.kind === kind && other.duration !== undefined)
  const isKnown = (harm: Candidate) => ofAction.some((own) => covers(own, harm))
  return selectResults(
    candidates.filter((harm) => isLasting(harm) && !hasEnded(harm) && !isOvertaken(harm) && !isKnown(harm)),
  ).at(-1)
}

/** One blocked request stands for all those of its client, and one blocked transaction for all transactions. */
const covers = (own: Candidate, harm: Candidate): boolean =>
  own.kind === harm.kind && own.subject.type === harm.subject.type && own.request?.client === harm.request?.client

/** Returns true if the client of a blocked request has given up on it, and succeeds with a later one. */
function isOvertaken({ kind, request, context: { run } }: Candidate): boolean {
  if (kind !== 'blocked' || !request) return false

  const { client, returnedAt = Infinity } = request
  const later = run
    .worldAt(run.to)
    .operations.filter((other) => other.client === client && other.calledAt >= returnedAt)
  return later.some(({ outcome }) => outcome === 'ok')
}

/** Begins with one steady line, if the first result takes time. */
function withQuestion(results: readonly Candidate[], context: Context): readonly Candidate[] {
  const { from, isOtherEdit } = context
  if (isOtherEdit || results[0]?.shownAt === from) return results

  const question = toCandidate({ ...aboutAction({ is: 'pending' }, from), kind: 'pending' }, context)
  return [{ ...question, isGeneral: true }, ...results]
}
