import type { CounterfactualFinding } from '#view-model/narration/counterfactual/claims.ts'
import type { CounterfactualSentences } from '#view-model/narration/counterfactual/text/finding.ts'
import type { StageCaption } from '#view-model/narration/caption.ts'

export interface EffectCaptionInput {
  /** A description of the edit, e.g. `You killed S1.` */
  readonly editText: string
  /** The effect of the edit; `undefined` until it has been computed. */
  readonly finding: CounterfactualFinding | undefined
  readonly findingText: CounterfactualSentences | undefined
  readonly caption: Pick<StageCaption, 'tone' | 'heading' | 'text'>
  readonly isOnlyEdit: boolean
  readonly hasNewViolation: boolean
  /** Whether the run has ended before the edit could show its harm. */
  readonly isCutShort?: boolean
  /** Whether the edit moves a fault. Its effect then stays the main sentence, so that a drag changes only the numbers. */
  readonly isMove?: boolean
  readonly hasQuestion: boolean
  /** Whether a goal is shown, which leaves less room for text. */
  readonly hasGoal: boolean
  /** Whether the goal is reached. A violation is then not shown in red, because it may be the goal. */
  readonly isGoalReached: boolean
  /** Feedback on the learner's predictions about the edited and the original run. */
  readonly outcomes: readonly string[]
}

export interface EffectCaption {
  readonly tone: StageCaption['tone']
  /** The heading of a new violation. It is shown even if the edit improved the run overall. */
  readonly heading: string
  readonly text: string
  readonly detail: string
  /** Whether to ask the lesson's question before showing the unedited run, which would reveal the answer. */
  readonly offersQuestion: boolean
}

export function buildEffectCaption(input: EffectCaptionInput): EffectCaption {
  const {
    editText,
    finding,
    findingText,
    caption,
    isOnlyEdit,
    hasNewViolation,
    isCutShort,
    isMove,
    hasQuestion,
    hasGoal,
    isGoalReached,
    outcomes,
  } = input
  const effectText = findingText?.now ?? ''
  const isDrawnRed = caption.tone === 'broken' && hasNewViolation && !isGoalReached
  const isBroken = isDrawnRed && finding?.effect !== 'prevented'
  const wouldSpoil = hasQuestion && finding !== undefined && finding.without.length > 0
  // Claim this only if both runs are identical so far, and never before the authored question is answered.
  const isAlsoInAuthored =
    isBroken &&
    isOnlyEdit &&
    !hasQuestion &&
    !hasGoal &&
    finding?.now.some(({ is }) => ['unchanged', 'noClock'].includes(is)) === true
  // Omit the violation's caption if the edit's effect already describes it.
  const isRedundant = effectText.toLowerCase().includes(caption.text.toLowerCase().replace(/\.$/, ''))
  const usesCaption = isBroken && !isRedundant && !(isMove && editHasEffect(finding))
  // With a goal the effect text is omitted, so mention the edit only if it may have caused the violation.
  const isCausedByEdit = !hasGoal || finding === undefined || ['caused', 'more'].includes(finding.effect)
  const detail = [
    ...outcomes,
    isAlsoInAuthored ? 'This also happens in the original run.' : '',
    usesCaption && isCausedByEdit ? joinSentences([editText, hasGoal ? '' : effectText]) : '',
    isCutShort ? 'The run ends too soon to show the whole effect. Press Play to continue it.' : '',
    wouldSpoil || isCutShort || (isBroken && hasGoal) ? '' : (findingText?.without ?? ''),
  ]
  return {
    tone: isBroken ? 'broken' : 'plain',
    heading: isDrawnRed ? caption.heading : '',
    text: usesCaption ? caption.text : joinSentences([editText, effectText]),
    detail: joinSentences(detail),
    // The "And without that?" button needs a preceding statement to refer to.
    offersQuestion: wouldSpoil && !hasGoal && (usesCaption || effectText !== ''),
  }
}

const joinSentences = (texts: readonly string[]): string => texts.filter(Boolean).join(' ')

/** Returns true if the user's edit has had an effect on the run so far. */
export const editHasEffect = (finding: CounterfactualFinding | undefined): finding is CounterfactualFinding =>
  finding !== undefined && finding.effect !== 'nothing'
