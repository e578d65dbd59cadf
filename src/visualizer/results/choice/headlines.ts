import type { UserScriptEdit } from '#engine/simulator/scenario/user-edits.ts'
import { toCandidate, withAside, type Candidate } from '../candidate.ts'
import type { Context } from '../context.ts'
import { aboutAction, findFutileDrop, findNoOp } from '../finding/unchanged.ts'
import { selectResults } from '../ranking.ts'
import { MILD_KINDS, UNSAFE_KINDS } from '../result.ts'
import { withLastingHarm } from './lasting-harm.ts'
import { withRepairedFault } from './repair.ts'
import { selectForRequest } from './touched-request.ts'

/** Returns the results of the edit itself, unless other faults cause a new failure of safety or keep the cluster broken. */
export function chooseHeadlines(found: readonly Candidate[], edit: UserScriptEdit, context: Context) {
  const own = chooseOwn(found, edit, context)
  const headlines = withOtherFailures(own, found, context) ?? withLastingHarm(own, found, context)
  return withQuestion(headlines, context)
}

const isUnsafe = ({ kind }: Candidate): boolean => UNSAFE_KINDS.has(kind)

function chooseOwn(found: readonly Candidate[], edit: UserScriptEdit, context: Context): readonly Candidate[] {
  const noOp = findNoOp(edit, context) ?? findFutileDrop(context)
  if (noOp) return [{ ...toCandidate(noOp, context), isGeneral: true }]

  const selected = selectForRequest(
    found.filter(({ occursInBaseline }) => !occursInBaseline),
    context,
  )
  // The narration gives the outcome of a request that the user has added, and the states that it leads to.
  if (edit.intervention.do === 'op')
    return selected.filter(({ kind }) => kind !== 'unchanged' && kind !== 'side-effect')
  return context.actionIsRepair ? withRepairedFault(selected, context) : selected
}

/** Returns `undefined` unless other faults cause a new failure of safety before the action does. */
function withOtherFailures(own: readonly Candidate[], found: readonly Candidate[], context: Context) {
  const ownFailures = own.filter(isUnsafe)
  const isNewFailure = (result: Candidate) => result.occursInBaseline && isUnsafe(result) && result.since > context.from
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

/** Begins with one steady line, if the first result takes time. */
export function withQuestion(results: readonly Candidate[], context: Context): readonly Candidate[] {
  const { from, isOtherEdit } = context
  if (isOtherEdit || results[0]?.shownAt === from) return results

  const question = toCandidate({ ...aboutAction({ is: 'pending' }, from), kind: 'pending' }, context)
  return [{ ...question, isGeneral: true }, ...results]
}
