import { getDurationMs, type PlaybackStep } from '#visualizer/player/steps.ts'
import { hasClockCaveat, type NarrationContext } from '#visualizer/scene/text/event-sentences.ts'
import type { Sentence } from './sequence.ts'

/** The most steps between an action and its result, or in an opening. */
export const MAX_STEPS = 5

/** A note of at most this many words is never shortened. */
const SHORT_NOTE_WORDS = 16
/** A shortened note must still say something. */
const MIN_WORDS = 5

const countWords = (text: string): number => text.split(' ').length

/** A note states its decision after this word. */
const DECISION = /\bso\b/

/** Returns a note without the sentences after its decision, or else without the reason at its end. The rest stays true. */
function shorten(text: string): string {
  if (countWords(text) <= SHORT_NOTE_WORDS) return text

  const [firstSentence = text] = text.split(/(?<=[.!?]) (?=[A-Z])/)
  if (firstSentence !== text && !DECISION.test(firstSentence)) return text

  const [statement = text] = firstSentence === text ? text.split(/, because |: (?=it )/) : [firstSentence]
  const losesDecision = DECISION.test(text.slice(statement.length))
  if (statement === text || losesDecision || countWords(statement) < MIN_WORDS) return text
  return /[.!?]$/.test(statement) ? statement : `${statement}.`
}

/** A time means something else on a clock that drifts, so a note that says so stays whole. */
const mayShorten = ({ kind, events }: Sentence, run: NarrationContext): boolean =>
  kind === 'event' && !events.some((event) => event.kind === 'note' && hasClockCaveat(event, run))

/** Returns the sentences with the longest note shortened, or `undefined` if none can be. */
function shortenLongest(sentences: readonly Sentence[], run: NarrationContext): readonly Sentence[] | undefined {
  const shortenable = sentences.filter(
    (sentence) => mayShorten(sentence, run) && shorten(sentence.text) !== sentence.text,
  )
  const [longest] = shortenable.toSorted((a, b) => b.text.length - a.text.length)
  return longest && sentences.map((other) => (other === longest ? { ...other, text: shorten(other.text) } : other))
}

export const getTotalMs = (steps: readonly PlaybackStep[]): number =>
  getDurationMs(steps.flatMap(({ stretches }) => stretches))

/** Returns the steps of `sentences`. Long notes are shortened while they take more than `budgetMs`. */
export function fitSentences(
  sentences: readonly Sentence[],
  budgetMs: number,
  run: NarrationContext,
  toSteps: (sentences: readonly Sentence[]) => readonly PlaybackStep[],
): readonly PlaybackStep[] {
  const steps = toSteps(sentences)
  const shorter = getTotalMs(steps) > budgetMs && shortenLongest(sentences, run)
  return shorter ? fitSentences(shorter, budgetMs, run, toSteps) : steps
}
