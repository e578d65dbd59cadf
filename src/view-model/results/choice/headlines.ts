import { isFault, type Intervention } from '#core/engine/faults/interventions.ts'
import { msToMicros, type Micros } from '#core/engine/protocol.ts'
import type { UserScriptEdit } from '#core/engine/scenario/user-edits.ts'
import { explain, findResults, isSameResult, type FoundResult } from '../explanation.ts'
import { findBlame } from '../blame.ts'
import { compareWithoutFaults, getOwnedActions } from '../finding/comparison.ts'
import { getStoppedMessages } from '../finding/harmless.ts'
import { findFutileDrop, findNoOp, findUnchanged } from '../finding/unchanged.ts'
import { withRepairedFault } from './repair.ts'
import { selectResults } from '../ranking.ts'
import { MILD_KINDS, UNSAFE_KINDS } from '../result.ts'
import { createContext, type Context } from '../wording/context.ts'
import { withDelayRemark } from '../wording/delay.ts'
import { describeFinding } from '../wording/reasons.ts'
import { askQuestion, LASTING_STATES } from '../wording/remarks.ts'

/** A further fact beside a result. It becomes a remark. */
export type Aside =
  | { readonly is: 'blame'; readonly faults: readonly Intervention[] | undefined }
  | { readonly is: 'drift' }
  | { readonly is: 'own' | 'lasting'; readonly result: FoundResult }

export interface Headline extends FoundResult {
  readonly asides?: readonly Aside[]
  /** The time of the result, if `at` is that of a later second line. */
  readonly since?: Micros
  readonly faults?: readonly Intervention[] | undefined
}

/** Returns the results of the edit itself. Other harm takes the second line, unless it is a new failure of safety. */
export function findHeadlines(edit: UserScriptEdit, context: Context): readonly Headline[] {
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
  return isWorthSaying ? withSecondLine(headlines, { is: 'own', result: hidden }, hidden.at) : headlines
}

function findOwnResults(edit: UserScriptEdit, found: readonly FoundResult[], context: Context): readonly Headline[] {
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

  const isHarmless = last.kind === 'tolerated' || last.kind === 'unchanged'
  return isHarmless ? results : withSecondLine(results, { is: 'drift' }, last.at)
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

  return withSecondLine(own, { is: 'lasting', result: harm }, harm.at)
}

/** Adds an aside to the last result, from the time `at` on. */
function withSecondLine(results: readonly Headline[], aside: Aside, at: Micros): readonly Headline[] {
  const last = results.at(-1)
  if (!last) return results

  const extended = { ...last, asides: [...(last.asides ?? []), aside] }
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
  return isObvious ? result : { ...result, faults, asides: [{ is: 'blame', faults }, ...(result.asides ?? [])] }
}

/** Begins with one steady line, if the first result takes time. */
export function withQuestion(results: readonly Headline[], context: Context): readonly Headline[] {
  const { from, isOtherEdit } = context
  if (isOtherEdit || results[0]?.at === from) return results
  return [{ kind: 'pending', at: from, text: askQuestion(context) }, ...results]
}
