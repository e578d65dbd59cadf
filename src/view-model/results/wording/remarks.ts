import type { Intervention } from '#core/engine/faults/interventions.ts'
import { msToMicros } from '#core/engine/protocol.ts'
import { resultLabels, type Result, type ResultKind } from '#core/engine/protocol/results.ts'
import { spellOutSmallCount } from '#view-model/narration/phrases.ts'
import { toSentence } from '#view-model/scene/text/event-sentences.ts'
import { formatList, formatTime } from '#view-model/scene/text/format.ts'
import { describeIntervention } from '#view-model/scene/text/intervention-labels.ts'
import { UNSAFE_KINDS } from '../result.ts'
import type { Context } from './context.ts'

/** Turns results into whole sentences, for the headline and for the second line. */

export function formatResult({ kind, text }: Pick<Result, 'kind' | 'text'>): string {
  if (kind === 'pending') return text
  return toSentence(`${resultLabels[kind]}${kind === 'unchanged' ? ', because' : ':'} ${text}`)
}

export const joinSentences = (...texts: readonly (string | false | undefined)[]): string =>
  texts.flatMap((text) => (text ? toSentence(text) : [])).join(' ')

/** Returns the one line that the caption shows until there is a result. */
export const askQuestion = (context: Context): string =>
  context.rules?.question?.(context) ??
  (context.isRepair ? 'Does the system recover?' : 'Does the system keep working?')

function nameAction({ isOtherEdit, isRepair }: Context): string {
  if (isOtherEdit) return 'this change'
  return isRepair ? 'this repair' : 'this fault'
}

/** The results that last until a repair, as they read after “Still”. */
export const LASTING_STATES: Partial<Record<ResultKind, string>> = {
  'split-brain': 'a split brain',
  'unavailable-write': 'unavailable',
  blocked: 'blocked',
  diverged: 'diverged',
}

/** Describes the harm of another fault, which may be a later one of the scenario. The action may change its reason. */
export const describeLasting = ({ kind, text }: Result, isOfUser: boolean, context: Context): string =>
  isOfUser
    ? `Still ${LASTING_STATES[kind]}: ${text}`
    : `${resultLabels[kind]} without ${nameAction(context)} too. In this run: ${text}`

/** A failure of safety is named again, because the result of the action may precede this sentence. */
export function describeAnyway(kind: ResultKind, context: Context): string {
  const subject = UNSAFE_KINDS.has(kind) ? `The ${resultLabels[kind].toLowerCase()}` : 'It'
  return `${subject} happens anyway, without ${nameAction(context)} too.`
}

/** Describes the result of the action, if a failure that it has not caused takes the headline. */
export function describeOwnResult({ kind, text }: Result, context: Context): string {
  const subject = nameAction(context)
  if (kind === 'unchanged') return `${subject} changes nothing, because ${text}`
  return `after ${subject}: ${text}`
}

/** Names the safety rules that are off, because the correct algorithm might survive the same faults. */
export function describeRulesOff({ plan, config }: Context): string | undefined {
  const titles = plan.protocol.rules.flatMap(({ id, title }) => (config.rules[id] === false ? `“${title}”` : []))
  if (titles.length > 1) return `${spellOutSmallCount(titles.length)} safety rules are off`
  return titles[0] && `the safety rule ${titles[0]} is off`
}

/** Names the faults and repairs that are enough for some harm. `blamed` is `undefined` if they are not known. */
export function describeBlame(blamed: readonly Intervention[] | undefined, { plan, action }: Context): string {
  if (!blamed) return 'The run is too long to find out which of its faults this needs.'
  if (blamed.length === 0) return 'It needs no injected fault.'
  if (blamed.length === 1 && blamed[0] === action) return 'It needs none of the other faults.'

  const labels = blamed.map((entry) => {
    const label = `“${describeIntervention(entry, plan)}”`
    return 'sentAtMs' in entry ? label : `${label} at ${formatTime(msToMicros(entry.atMs), plan)}`
  })
  const isLong = labels.length > MAX_NAMED_FAULTS
  const named = isLong
    ? [...labels.slice(0, MAX_NAMED_FAULTS - 1), `${labels.length - MAX_NAMED_FAULTS + 1} later actions`]
    : labels
  return `It is triggered by ${formatList(named)}.`
}

const MAX_NAMED_FAULTS = 3

/** Says what a wrong clock speed does to timers. */
export function describeDrift({ action, isOtherEdit, names }: Context): string | undefined {
  if (isOtherEdit || action.do !== 'drift' || action.driftPpm === 0) return undefined

  const [speed, timing] = action.driftPpm > 0 ? ['fast', 'early'] : ['slow', 'late']
  return `${names(action.node)}’s clock is ${speed}, so its timers fire ${timing}.`
}
