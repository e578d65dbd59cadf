import { isFault, isFaultOrRepair, type Intervention } from '#core/engine/faults/interventions.ts'
import { msToMicros, type Micros } from '#core/engine/protocol.ts'
import type { ResultKind, ResultRules } from '#core/engine/protocol/results.ts'
import { isEndlessRun } from '#core/engine/run/extension.ts'
import { ignoreScenarioError } from '#core/engine/scenario/errors.ts'
import { getUserScriptEdits, type UserScriptEdit } from '#core/engine/scenario/user-edits.ts'
import type { Run } from '#runtime/run.ts'
import { humanizeTimes } from '#view-model/scene/text/event-sentences.ts'
import type { ExplainedEdit } from './explained-edit.ts'
import { explain, findResults, isSameResult, type FoundResult } from './explanation.ts'
import { findBlame } from './finding/blame.ts'
import { compareWithoutFaults, createComparison, getOwnedActions, stopAfter } from './finding/comparison.ts'
import { getStoppedMessages } from './finding/harmless.ts'
import { findFutileDrop, findNoOp, findUnchanged } from './finding/unchanged.ts'
import { withRepairedFault } from './repair.ts'
import { endWithScenario } from './scenario-end.ts'
import { selectResults } from './ranking.ts'
import { MILD_KINDS, UNSAFE_KINDS, type FaultAnswer, type ShownResult } from './shown-result.ts'
import { createContext, type Context } from './wording/context.ts'
import { withDelayRemark } from './wording/delay.ts'
import { describeFinding } from './wording/reasons.ts'
import {
  askQuestion,
  describeAnyway,
  describeBlame,
  describeDrift,
  describeLasting,
  describeOwnResult,
  describeRulesOff,
  formatResult,
  joinSentences,
  LASTING_STATES,
} from './wording/remarks.ts'

/**
 * Returns what an edit of the user causes, by comparing the run with the same run without that edit. Returns `undefined`
 * if there is no such run. The user's faults after the edit at `lastIndex` are left out. See `docs/results.md`.
 */
export function findAnswer(
  run: Run,
  { index, lastIndex }: ExplainedEdit,
  rules: ResultRules | undefined,
): FaultAnswer | undefined {
  return ignoreScenarioError(() => {
    const { plan } = run
    const isScenario = !isEndlessRun(plan)
    // A scenario is observed as a sandbox would be, so that its end changes no result.
    const endless = isScenario ? run.derive({ ...plan.scenario, sandbox: 'custom' }, plan.authored) : run
    const edits = getUserScriptEdits(endless.plan)
    const edit = edits[index]
    if (!edit) return undefined

    // The rules give the original algorithm's reasons.
    const ownRules = plan.protocol.isChanged ? undefined : rules
    const lastMs = Math.max(...edits.slice(0, lastIndex + 1).map(({ intervention }) => intervention.atMs))
    const comparison = createComparison(stopAfter(endless, lastMs), edit, ownRules, isScenario ? plan.endsAt : 0)
    const context = createContext(comparison)
    const results = withQuestion(findHeadlines(edit, context), context).map((result) => toShownResult(result, context))

    const answer = { results, until: context.run.to, isCutShort: false }
    return isScenario
      ? endWithScenario(answer, stopAfter(run, lastMs), getUserScriptEdits(plan)[index] ?? edit)
      : answer
  })
}

interface Headline extends FoundResult {
  /** The time of the result, if `at` is that of a later second line. */
  readonly since?: Micros
  readonly faults?: readonly Intervention[] | undefined
}

/** Returns the results of the edit itself. Other harm takes the second line, unless it is a new failure of safety. */
function findHeadlines(edit: UserScriptEdit, context: Context): readonly Headline[] {
  const found = findResults(context)
  const own = findOwnResults(edit, found, context)
  const ownFailures = own.filter(({ kind }) => UNSAFE_KINDS.has(kind))

  const isNewFailure = ({ kind, at, isAnyway }: FoundResult) => isAnyway && UNSAFE_KINDS.has(kind) && at > context.from
  const otherFailures = selectResults(found.filter(isNewFailure), context)
    .filter(({ at }) => at < (ownFailures[0]?.at ?? Infinity))
    .map((failure) => ({ ...failure, detail: '' }))
  const [first] = otherFailures
  const blame = (result: Headline) => withBlame(result, context)
  if (!first) return withLastingHarm(own, found, context).map(blame)

  const headlines = [...own.filter(({ at }) => at < first.at), ...otherFailures, ...ownFailures].map(blame)
  const hidden = ownFailures.length === 0 && !context.isOtherEdit ? own.at(-1) : undefined
  // That a request succeeds says little beside a failure, which may even be the loss of that request.
  const isWorthSaying = hidden && !(MILD_KINDS.has(hidden.kind) && hidden.request)
  return isWorthSaying ? withSecondLine(headlines, describeOwnResult(hidden, context), hidden.at) : headlines
}

function findOwnResults(edit: UserScriptEdit, found: readonly FoundResult[], context: Context): readonly FoundResult[] {
  const noOp = findNoOp(edit, context) ?? findFutileDrop(context)
  if (noOp) return [describeFinding(noOp, context)]

  const selected = selectResults(
    found.filter(({ isAnyway }) => !isAnyway),
    context,
  )
  const results = context.isRepair ? withRepairedFault(selected, context) : withDelayRemark(selected, context)
  const last = results.at(-1)
  if (!last) {
    // The narration gives the outcome of a request that the user has added.
    if (edit.intervention.do === 'op') return []
    const unchanged = findUnchanged(context)
    return [explain(unchanged, context) ?? describeFinding(unchanged, context)]
  }

  const drift = last.kind === 'tolerated' || last.kind === 'unchanged' ? undefined : describeDrift(context)
  return [...results.slice(0, -1), { ...last, detail: joinSentences(drift, last.detail) }]
}

/** Harm that shows more than this many seconds of playback after a result is not mentioned with it. */
const MAX_SECOND_LINE_SECONDS = 15

/** Adds the harm of other faults that still lasts, such as a client that was already blocked. */
function withLastingHarm(own: readonly FoundResult[], found: readonly FoundResult[], context: Context) {
  if (own.some(({ kind }) => UNSAFE_KINDS.has(kind))) return own

  const withoutFaults = compareWithoutFaults(context)
  const candidates = withoutFaults ? findResults(createContext(withoutFaults)) : found
  const isOwn = (result: FoundResult) => found.some((other) => !other.isAnyway && isSameResult(other, result))
  const lasting = candidates.filter(
    (result) => result.kind in LASTING_STATES && result.duration === undefined && !isOwn(result),
  )
  const hasEnded = candidates.some(({ duration }) => duration !== undefined)
  const harm = selectResults(
    lasting.filter(({ kind }) => kind !== 'split-brain' || !hasEnded),
    context,
  ).at(-1)
  const latest = (own.at(-1)?.at ?? 0) + MAX_SECOND_LINE_SECONDS * context.second
  if (!harm || harm.at > latest) return own
  // Two requests can be blocked for one reason.
  if (own.some((result) => isSameResult(result, harm) || result.text === harm.text)) return own

  // Work that was blocked anyway may now be stopped by the action.
  const stopped = new Set(getStoppedMessages(context).map(({ send }) => send))
  const isByAction = harm.undelivered?.some(({ send }) => stopped.has(send))
  if (isByAction && own.every(({ kind }) => kind === 'unchanged')) return [{ ...harm, isAnyway: true }]

  return withSecondLine(own, describeLasting(harm, !harm.isAnyway, context), harm.at)
}

/** Adds a sentence to the last result, from the time `at` on. */
function withSecondLine(results: readonly Headline[], sentence: string, at: Micros): readonly Headline[] {
  const last = results.at(-1)
  if (!last) return results

  const extended = { ...last, detail: joinSentences(last.detail, sentence) }
  return at <= last.at
    ? [...results.slice(0, -1), extended]
    : [...results, { ...extended, at, since: last.since ?? last.at }]
}

/** Names the faults that a failure of safety needs, unless that is only the action and the user has no other. */
function withBlame(result: Headline, context: Context): Headline {
  const { plan, action } = context
  if (!result.check || !UNSAFE_KINDS.has(result.kind)) return result

  const isOther = (entry: Intervention) =>
    isFault(entry) && entry.atMs !== action.atMs && msToMicros(entry.atMs) <= result.at
  if (!result.isAnyway && !plan.script.some(isOther)) return result

  const faults = findBlame(result, context)
  const isObvious = faults?.length === 1 && faults[0] === action && !getOwnedActions(plan).some(isOther)
  return isObvious
    ? result
    : { ...result, faults, detail: joinSentences(describeBlame(faults, context), result.detail) }
}

/** Begins with one steady line, if the first result takes time. */
function withQuestion(results: readonly Headline[], context: Context): readonly Headline[] {
  const { from, isOtherEdit } = context
  if (isOtherEdit || results[0]?.at === from) return results
  return [{ kind: 'pending', at: from, text: askQuestion(context) }, ...results]
}

/** These stay true whatever happens next. */
const FINAL_KINDS: ReadonlySet<ResultKind> = new Set(['lost-write', 'violation', 'pending'])

function toShownResult(result: Headline, context: Context): ShownResult {
  const { plan, run, action, isOtherEdit } = context
  const { kind, at, since = at, nodes = [], request, check, detail = '', isAnyway = false } = result
  const next = plan.script.find((entry) => isFaultOrRepair(entry) && msToMicros(entry.atMs) > since)
  const nextAt = next && !FINAL_KINDS.has(kind) ? msToMicros(next.atMs) : Infinity

  return {
    kind,
    at,
    since,
    until: Math.min(nextAt, run.to),
    nodes,
    request: request?.op.id,
    check,
    faults: result.faults ?? (isAnyway || isOtherEdit ? [] : [action]),
    isAnyway,
    text: humanizeTimes(formatResult(result), plan),
    detail: humanizeTimes(joinSentences(detail), plan),
    contrast: joinSentences(
      isAnyway && describeAnyway(kind, context),
      (UNSAFE_KINDS.has(kind) || result.isServedWithout) && describeRulesOff(context),
    ),
  }
}
