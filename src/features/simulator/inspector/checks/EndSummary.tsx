import type { Player } from '#runtime/player/player.ts'
import { getPausePointAnswerKey, getApplicablePausePoints } from '#runtime/player/pause-points.ts'
import { TitledSection } from '#ui/components/TitledSection.tsx'
import { withNbspAroundOperators } from '#ui/browser/non-breaking-spaces.ts'
import { usePlayerSelector } from '#ui/state/usePlayer.ts'
import { getAnswerOptions, formatAnswerForSentence } from '#features/course/lesson/answer-callout.ts'
import { SeekableEventList } from './SeekableEventList.tsx'
import { msToMicros, type Micros } from '#core/engine/protocol.ts'
import type { RunPlan } from '#core/engine/plan.ts'
import { getCaptionCues } from '#runtime/player/caption-pacing.ts'
import { isEndlessRun } from '#core/engine/run/extension.ts'
import { selectKeyEvents } from './key-events.ts'

/**
 * Summarizes an unedited run once it has ended, and shows whether the learner's prediction was right. A sandbox has no
 * end, so its summary follows the playhead.
 */
export function EndSummary() {
  const { moments, guess } = usePlayerSelector(getRecap)
  if (moments.length === 0) return null
  return (
    <TitledSection title="What happened">
      <SeekableEventList moments={moments} />
      {guess && (
        <p
          className={`mt-3 rounded-card px-4 py-3 font-semibold ${guess.isRight ? 'bg-committed-soft' : 'border border-border'}`}
        >
          {guess.isRight && (
            <span aria-hidden="true" className="float-end text-committed">
              ✓
            </span>
          )}
          {guess.text}
        </p>
      )}
    </TitledSection>
  )
}

function getRecap(player: Player) {
  const { plan } = player.run()
  if (isEndlessRun(plan))
    return { moments: selectKeyEvents(player.run(), player.getState().moment, MAX_CUES), guess: undefined }
  if (player.getState().at < plan.endsAt) return { moments: [], guess: undefined }
  return {
    moments: selectKeyCues(plan).map(({ at, text, isBroken: isViolation }) => ({
      key: String(at),
      at,
      text: withNbspAroundOperators(text),
      isViolation,
    })),
    guess: getGuess(player),
  }
}

function getGuess(player: Player) {
  const { answers } = player.session()
  const stop = getApplicablePausePoints(player.run().plan).find(
    (candidate) => candidate.options && typeof answers.get(getPausePointAnswerKey(candidate)) === 'number',
  )
  const answer = stop && answers.get(getPausePointAnswerKey(stop))
  if (!stop || answer === undefined) return undefined
  const { chosen, correct } = getAnswerOptions({ stop, answer })
  if (!chosen || !correct) return undefined
  const isRight = chosen.right === true
  return {
    isRight,
    text: isRight
      ? 'Your answer was correct'
      : `You answered “${formatAnswerForSentence(chosen)}”. The correct answer is “${formatAnswerForSentence(correct)}”.`,
  }
}

const MAX_CUES = 7

/**
 * Returns the most important captions in time order. Violations rank first, then scripted interventions, then the
 * caption shown at the question, then the rest.
 */
function selectKeyCues(plan: RunPlan) {
  const cues = getCaptionCues(plan)
  const scriptTimes = new Set<Micros>(plan.script.map(({ atMs }) => msToMicros(atMs)))
  const askedAt = (plan.scenario.stops ?? []).find(({ ask }) => ask !== undefined)?.when
  const questionCue = typeof askedAt === 'number' ? cues.findLast(({ at }) => at <= msToMicros(askedAt)) : undefined
  const weight = (cue: (typeof cues)[number]): number =>
    cue.isBroken ? 3 : scriptTimes.has(cue.at) ? 2 : cue === questionCue ? 1 : 0
  // A recording starts with the cluster's boot, which matters least.
  const candidates = plan.protocol.tape ? cues.toReversed() : cues
  const selected = new Set(candidates.toSorted((a, b) => weight(b) - weight(a)).slice(0, MAX_CUES))
  return cues.filter((cue) => selected.has(cue))
}
