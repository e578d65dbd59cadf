import type { RunPlan } from '#core/engine/plan.ts'
import type { ResultKind } from '#core/engine/protocol/results.ts'
import { getEditInterventions, type UserScriptEdit } from '#core/engine/scenario/user-edits.ts'
import type { Run } from '#runtime/run.ts'
import { getResultKind } from '#view-model/narration/what-can-go-wrong.ts'
import { findEndings, type Ending } from '../finding/ending.ts'
import { MILD_KINDS, type FaultAnswer, type ShownResult } from '../result.ts'
import { describeEnding } from '../wording/ending.ts'
import { formatResult, joinSentences } from '../wording/remarks.ts'

/** Cuts an answer off at the end of a scenario, and adds what the edit has done to its stakes. Throws `ScenarioError`. */
export function endWithScenario({ results, until }: FaultAnswer, run: Run, edit: UserScriptEdit): FaultAnswer {
  const { plan } = run
  const { endsAt } = plan
  // That nothing changes is known at any time.
  const timed = results.map((result) =>
    result.kind === 'unchanged' && result.since > endsAt ? { ...result, at: endsAt, since: endsAt } : result,
  )
  const shown = timed.filter(({ at }) => at <= endsAt)
  const last = shown.at(-1)
  const isCutShort = last?.kind === 'pending' || timed.some(({ since, isAnyway }) => since > endsAt && !isAnyway)
  if (until < endsAt) return { results: shown, until, isCutShort }

  const endings = findEndings(run, edit)
  const final = findFinalResult(last, endings, { edit, plan, isCutShort })
  if (!final) return { results: shown, until, isCutShort }

  // If the end differs, it was not true that nothing changes.
  const isSameEnd = endings.every(({ count, usual }) => count === usual)
  const earlier = shown.filter(
    ({ at, kind }) => at < endsAt && (isSameEnd || (kind !== 'unchanged' && kind !== 'same-outcome')),
  )
  return { results: [...earlier, final], until, isCutShort }
}

interface EndContext {
  readonly edit: UserScriptEdit
  readonly plan: RunPlan
  readonly isCutShort: boolean
}

/** The ending takes the second line of a harmful result, and the headline of any other. */
function findFinalResult(
  last: ShownResult | undefined,
  endings: readonly Ending[],
  { edit, plan, isCutShort }: EndContext,
): ShownResult | undefined {
  const isHeadline = ({ subject }: Ending) =>
    subject === 'lostWrites' ? last?.kind === 'lost-write' : subject !== 'stakes' && subject.check === last?.check
  // The headline already says that the edit causes its violation, or that it happens anyway.
  const isRepetition = (candidate: Ending) =>
    isHeadline(candidate) && candidate.effect !== 'more' && candidate.effect !== 'less'
  // After some harm, a check may hold only because a server or a response is missing.
  const isHollow = ({ subject, count }: Ending) =>
    typeof subject !== 'string' && count === 0 && last !== undefined && !MILD_KINDS.has(last.kind)
  const ending = endings.find((candidate) => !isRepetition(candidate) && !isHollow(candidate))
  if (!ending) return undefined

  const at = plan.endsAt
  const { now, contrast } = describeEnding(ending, edit, plan)
  const kind = contrast === undefined ? undefined : getEndingKind(ending, plan)
  const takesHeadline = kind !== undefined && !isCutShort && (!last || MILD_KINDS.has(last.kind))
  if (takesHeadline) {
    const { subject } = ending
    const verdict = typeof subject === 'string' ? undefined : subject
    const isExplained = kind === 'prevented' && last?.kind === 'delayed'
    return {
      kind,
      at,
      since: at,
      until: Infinity,
      nodes: verdict?.evidence.nodes ?? [],
      request: undefined,
      check: verdict?.check,
      faults: edit.isRemoved ? [] : getEditInterventions(edit),
      isAnyway: false,
      text: formatResult({ kind, text: `with this change, ${now}` }),
      neutralText: joinSentences(`with this change, ${now}`),
      detail: isExplained ? last.text : '',
      contrast: joinSentences(contrast),
    }
  }

  if (!last) return undefined
  if (contrast === undefined) {
    const isNews = ending.effect !== 'other' && !last.isAnyway
    return isNews ? { ...last, at, contrast: joinSentences(`with or without this change, ${now}`) } : undefined
  }
  const stakes = `${isCutShort ? 'so far' : 'by the end'}, ${now}`
  return { ...last, at, detail: joinSentences(last.detail, stakes), contrast: joinSentences(contrast) }
}

function getEndingKind({ subject, effect }: Ending, { protocol }: RunPlan): ResultKind {
  if (effect === 'prevented') return 'prevented'
  if (subject === 'stakes') return 'different-result'
  return subject === 'lostWrites' ? 'lost-write' : getResultKind(subject, protocol)
}
