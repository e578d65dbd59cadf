import type { PlayerStatus } from '#runtime/player/player.ts'
import type { ShownPausePoint } from '#runtime/player/session.ts'
import { isDemoQuestion, isPausePointAfterEdit } from '#runtime/player/pause-points.ts'
import { Caption } from './caption/Caption.tsx'
import { useScrollToCaption, CaptionBox } from './caption/CaptionBox.tsx'
import { usePlayer, usePlayerState, usePlayerSelector, useWorkspace } from '#ui/state/usePlayer.ts'
import { useAdHocQuestion } from './ad-hoc-question.ts'
import { isAtLessonEnd } from './lesson-end.ts'
import {
  getAnswerOptions,
  formatAnswerForSentence,
  buildAnswerCallout,
  useShowStageCallout,
  findAnswerRevealEvent,
} from './answer-callout.ts'
import { GlossaryText } from './glossary/GlossaryText.tsx'
import { GoalStatusBar } from './goal/GoalStatusBar.tsx'
import { Button } from '#ui/components/Button.tsx'
import { isUneditedRun } from '#core/engine/scenario/user-edits.ts'
import { getLecturePosition } from '#ui/state/lecture-position.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { getShownResult } from '#ui/state/highlight.ts'
import { WhyButton } from './why/WhyButton.tsx'

interface LessonCaptionProps {
  /** The pause point that playback has reached. `undefined` at the end, or for an on-demand question. */
  readonly stop: ShownPausePoint | undefined
  readonly status: PlayerStatus
}

const OUTDATED_WARNING = 'This text was written before the run was changed, so it may no longer apply.'

/** The caption at a pause point (a question, feedback or an explanation), or the takeaway at the end. */
export function LessonCaption({ stop, status }: LessonCaptionProps) {
  useScrollToCaption(status === 'asking' ? stop : undefined)
  const state = usePlayerState()
  const sideQuestion = useAdHocQuestion()
  const player = usePlayer()
  const heading = stop && isPausePointAfterEdit(player.run().plan, stop) ? OUTDATED_WARNING : undefined

  if (stop && stop.stop.ask === undefined) return <Explanation stop={stop} heading={heading} />
  if (sideQuestion) return <Question {...sideQuestion} />
  if (stop && status === 'asking') {
    const { say, ask = '' } = stop.stop
    return <Question question={ask} subtitle={state.narration !== 'half' && say} heading={heading} />
  }

  const isJustAnswered = stop?.stop.options && status === 'paused' && state.at === stop.at
  if (isJustAnswered) return <AnswerFeedback stop={stop} heading={heading} />

  const isLessonOver = status === 'ended' && !state.isPreview && isAtLessonEnd(state)
  return isLessonOver ? <Principle /> : <Caption />
}

/** Returns true if a presentation gives the answer to this question on a later slide. */
function useIsAnswerLater(question: ShownPausePoint | undefined): boolean {
  const workspace = useWorkspace()
  const isPresenting = useUiStore((ui) => ui.isPresenting)
  const { plan } = workspace.player.run()
  if (!question || question.isRevealed || !isPresenting || !getLecturePosition(workspace)) return false
  return isUneditedRun(plan) && isDemoQuestion(plan, question.stop)
}

/** Shows the explanation at a pause point, with the learner's guess if it answers an earlier question. */
function Explanation({ stop: shown, heading }: { stop: ShownPausePoint; heading: string | undefined }) {
  const { stop } = shown
  const question = useIsAnswerLater(shown.question) ? undefined : shown.question
  const player = usePlayer()
  const callout = usePlayerSelector(
    () =>
      question &&
      buildAnswerCallout(player, question, findAnswerRevealEvent(player.run(), shown, player.getState().moment)),
  )
  useShowStageCallout(callout)
  const chosen = question && getAnswerOptions(question).chosen
  return (
    <CaptionBox tone="plain" heading={heading} text={stop.say} action={<ContinueButton />}>
      {chosen && (
        <p className="caption-detail">
          {`You answered “${formatAnswerForSentence(chosen)}”${chosen.right ? ', which is correct' : ''}.`}
        </p>
      )}
    </CaptionBox>
  )
}

interface QuestionProps {
  readonly question: string
  readonly subtitle: string | false
  /** A warning that the question predates an edit of the run. */
  readonly heading?: string | undefined
}

/** Shows a question that asks the learner to predict what happens next. Does not block the page. */
function Question({ question, subtitle, heading }: QuestionProps) {
  return (
    <CaptionBox label="Question" tone="plain" heading={heading} text={question}>
      {subtitle && (
        <p className="caption-detail">
          <GlossaryText text={subtitle} />
        </p>
      )}
    </CaptionBox>
  )
}

/** Shows whether the answer was right, and why. Playback stays paused until the learner continues. */
function AnswerFeedback({ stop, heading }: { stop: ShownPausePoint; heading: string | undefined }) {
  const { chosen, correct } = getAnswerOptions(stop)
  const { ask, because } = stop.stop
  const ownAnswer = chosen && `You answered “${formatAnswerForSentence(chosen)}”.`

  if (useIsAnswerLater(stop)) {
    const reply = ownAnswer ?? 'The run will show the answer.'
    return <CaptionBox tone="plain" heading={heading ?? ask} text={reply} action={<ContinueButton />} />
  }

  const verdict = chosen && !chosen.right ? 'Incorrect. The correct answer is' : 'Correct:'
  const text = correct
    ? `${verdict} “${formatAnswerForSentence(correct)}”.`
    : 'Your lecturer will give the correct answer.'

  return (
    <CaptionBox tone="plain" heading={heading ?? (stop.isRevealed && ask)} text={text} action={<ContinueButton />}>
      {!correct && ownAnswer && <p className="caption-detail">{ownAnswer}</p>}
      {because && (
        <p className="caption-detail">
          <GlossaryText text={because} />
        </p>
      )}
    </CaptionBox>
  )
}

function Principle() {
  const player = usePlayer()
  const { lesson, beats } = player.run().plan.scenario
  const { principle = '', textbook } = lesson ?? {}
  const heading = textbook === undefined ? 'Takeaway' : `Takeaway · *${textbook}*`
  const [before, name = '', after] = heading.split('*')
  return (
    <CaptionBox
      tone="plain"
      heading={
        <>
          {before}
          <strong>
            <GlossaryText text={name} />
          </strong>
          {after}
        </>
      }
      text={principle}
      action={beats && <WhyButton getResult={() => getShownResult(player)} />}
    >
      <GoalStatusBar />
    </CaptionBox>
  )
}

function ContinueButton() {
  const player = usePlayer()
  return (
    <Button variant="filled" className="continue-button rounded-pill" onClick={() => player.continueFromStop()}>
      Continue
    </Button>
  )
}
