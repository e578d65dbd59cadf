import * as v from 'valibot'
import type { ScenarioError } from '../../core/engine/errors.ts'
import { stopTimeSchema, type Stop } from '../../core/engine/scenario.ts'
import { translate } from '../../lib/i18n.ts'
import { strings } from './strings.ts'
import type { StopPlace } from './stops.ts'

/** A stop while it is written, as the browser keeps it, too. */
export const draftSchema = v.object({
  /** The key of the stop that it changes; empty: it will be another one. */
  of: v.string(),
  when: stopTimeSchema,
  /** Where else it can be at that moment. */
  places: v.pipe(
    v.array(v.object({ when: stopTimeSchema, time: v.string(), event: v.exactOptional(v.string()) })),
    v.readonly(),
  ),
  say: v.string(),
  ask: v.string(),
  answers: v.pipe(v.array(v.string()), v.readonly()),
  /** The place of the right answer. */
  right: v.undefinedable(v.number()),
  because: v.string(),
  note: v.string(),
})
export type Draft = Readonly<v.InferOutput<typeof draftSchema>>

type Field = 'say' | 'ask' | 'answers' | 'because' | 'note'
export type Problems = Readonly<Partial<Record<Field, string>>>

const answersMax = 4
const answersMin = 2

export function draftOf(stop: Stop, key: string, places: readonly StopPlace[]): Draft {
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

/** Answers that are left blank are none, and without a question there is nothing to answer. */
export function stopOf({ when, say, ask, answers, right, because, note }: Draft): Stop {
  const options = answers.flatMap((answer, place) =>
    isBlank(answer) ? [] : [{ say: answer.trim(), ...(place === right && { right: true }) }],
  )
  const asked = {
    ask: ask.trim(),
    options,
    ...(!isBlank(because) && { because: because.trim() }),
  }
  return {
    when,
    say: say.trim(),
    ...(!isBlank(ask) && asked),
    ...(!isBlank(note) && { note: note.trim() }),
  }
}

/** One answer's field more than is written, so that nobody has to ask for it. */
export function answerFields({ answers }: Draft): number {
  const written = answers.findLastIndex((answer) => !isBlank(answer)) + 1
  return Math.max(answersMin, Math.min(written + 1, answersMax), written)
}

/** What is still wrong, in words, by field. How long a text may be is for the engine to say. */
export function problemsOf(draft: Draft): Problems {
  const { options = [], ask } = stopOf(draft)
  const answers = ask === undefined ? undefined : problemOf(options)
  return { ...(isBlank(draft.say) && { say: strings.noText() }), ...(answers !== undefined && { answers }) }
}

function problemOf(options: NonNullable<Stop['options']>): string | undefined {
  if (options.length < answersMin) return strings.fewAnswers()
  if (new Set(options.map(({ say }) => say)).size < options.length) return strings.sameAnswers()
  if (!options.some(({ right }) => right)) return strings.noneRight()
  return undefined
}

const fieldNames: Readonly<Record<string, Field>> = {
  ask: 'ask',
  options: 'answers',
  because: 'because',
  note: 'note',
}

/** What the engine refuses, at the field that it is about: `stops[2].options[0].say`. */
export function refusedField({ path, expected }: ScenarioError): Problems {
  const field = /^stops\[\d+\]\.(\w+)/.exec(path)?.[1] ?? ''
  return { [fieldNames[field] ?? 'say']: strings.takes({ expected: translate(expected) }) }
}
