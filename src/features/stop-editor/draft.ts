import * as v from 'valibot'
import type { ScenarioError } from '../../core/engine/scenario-errors.ts'
import { lessonStopTimeSchema, type LessonStop } from '../../core/engine/scenario-schema.ts'
import type { LessonStopAnchor } from './stop-order-and-anchors.ts'

/** The contents of the form for a pause point (a "stop"). Also saved in browser storage. */
export const lessonStopDraftSchema = v.object({
  /** The key of the pause point being edited, or empty for a new one. */
  of: v.string(),
  when: lessonStopTimeSchema,
  /** The pause times that the user can choose from: a fixed time, or right after an event. */
  places: v.pipe(
    v.array(v.object({ when: lessonStopTimeSchema, time: v.string(), event: v.exactOptional(v.string()) })),
    v.readonly(),
  ),
  say: v.string(),
  ask: v.string(),
  answers: v.pipe(v.array(v.string()), v.readonly()),
  /** The index of the correct answer. */
  right: v.undefinedable(v.number()),
  because: v.string(),
  note: v.string(),
})
export type LessonStopDraft = Readonly<v.InferOutput<typeof lessonStopDraftSchema>>

type Field = 'say' | 'ask' | 'answers' | 'because' | 'note'
export type LessonStopFormErrors = Readonly<Partial<Record<Field, string>>>

const MAX_ANSWERS = 4
const MIN_ANSWERS = 2

export function toLessonStopDraft(stop: LessonStop, key: string, places: readonly LessonStopAnchor[]): LessonStopDraft {
  const { when, say, ask = '', options = [], because = '', note = '' } = stop
  const right = options.findIndex((option) => option.right)
  return {
    of: key,
    when,
    places,
    say,
    ask,
    answers: options.map((option) => option.say),
    right: right < 0 ? undefined : right,
    because,
    note,
  }
}

const isBlank = (text: string) => text.trim() === ''

/** Converts the form's contents to a pause point. Omits blank answers. A blank question omits all answers. */
export function draftToLessonStop({ when, say, ask, answers, right, because, note }: LessonStopDraft): LessonStop {
  const options = answers.flatMap((answer, index) =>
    isBlank(answer) ? [] : [{ say: answer.trim(), ...(index === right && { right: true }) }],
  )
  const question = {
    ask: ask.trim(),
    options,
    ...(!isBlank(because) && { because: because.trim() }),
  }
  return {
    when,
    say: say.trim(),
    ...(!isBlank(ask) && question),
    ...(!isBlank(note) && { note: note.trim() }),
  }
}

/** Returns how many answer fields to show: those filled in, plus an empty one if more are allowed. */
export function countAnswerInputsToShow({ answers }: LessonStopDraft): number {
  const written = answers.findLastIndex((answer) => !isBlank(answer)) + 1
  return Math.max(MIN_ANSWERS, Math.min(written + 1, MAX_ANSWERS), written)
}

/** Returns error messages by field. Length limits are left to the scenario's own validation. */
export function validateLessonStopDraft(draft: LessonStopDraft): LessonStopFormErrors {
  const { options = [], ask } = draftToLessonStop(draft)
  const answers = ask === undefined ? undefined : validateAnswers(options)
  return { ...(isBlank(draft.say) && { say: 'Enter a caption.' }), ...(answers !== undefined && { answers }) }
}

function validateAnswers(options: NonNullable<LessonStop['options']>): string | undefined {
  if (options.length < MIN_ANSWERS) return 'A question needs at least two answers.'
  if (new Set(options.map(({ say }) => say)).size < options.length) return 'Two of the answers are the same.'
  if (!options.some(({ right }) => right)) return 'Mark the correct answer.'
  return undefined
}

const fieldNames: Readonly<Record<string, Field>> = {
  ask: 'ask',
  options: 'answers',
  because: 'because',
  note: 'note',
}

/** Maps a `ScenarioError` with a path such as `stops[2].options[0].say` to the matching form field. */
export function toLessonStopFormErrors({ path, expected }: ScenarioError): LessonStopFormErrors {
  const field = /^stops\[\d+\]\.(\w+)/.exec(path)?.[1] ?? ''
  return { [fieldNames[field] ?? 'say']: `Expected ${expected}.` }
}
