import { useEffect, useId, useRef, useState } from 'react'
import { getStopsForExport } from '../../runtime/player/stops.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useReturnFocus } from '../../ui/hooks/useReturnFocus.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { usePlayer } from '../../ui/state/usePlayer.ts'
import { answerCall, drop, useCalled, write, retell } from './store.ts'
import { problemsOf, refusedField, stopOf, type Draft, type Problems, answerFields } from './draft.ts'
import { TextArea, textFieldClass, FieldError } from '../../ui/components/TextArea.tsx'
import { type Listed, isSamePlace } from './stops.ts'
import { strings } from './strings.ts'
import { getRunLetter } from '../../runtime/player/undo-history.ts'

interface StopFormProps {
  readonly draft: Draft
  /** The stop that it changes; left out: it becomes another one. */
  readonly listed?: Listed
  readonly title: string
  /** What is told once it is one of the run's stops. */
  readonly done: string
}

/** All that a stop says and asks. What is written is kept at once, and becomes a stop of the run when it is saved. */
export function StopForm({ draft, listed, title, done }: StopFormProps) {
  const player = usePlayer()
  const form = useRef<HTMLFormElement>(null)
  const said = useRef<HTMLTextAreaElement>(null)
  const asked = useRef<HTMLTextAreaElement>(null)
  const called = useCalled(draft)
  const [isChecked, setChecked] = useState(false)
  const [refused, setRefused] = useState<Problems>({})
  useReturnFocus()
  useEffect(() => {
    if (!called) return
    const field = called === 'ask' ? asked : said
    field.current?.focus()
    // Its answers are below it.
    if (called === 'ask') field.current?.scrollIntoView({ block: 'center' })
    answerCall()
  }, [called])

  const problems: Problems = isChecked ? { ...problemsOf(draft), ...refused } : {}
  const change = (part: Partial<Draft>) => {
    setRefused({})
    write(player, { ...draft, ...part })
  }
  const save = () => {
    setChecked(true)
    if (Object.keys(problemsOf(draft)).length === 0) {
      const stops = getStopsForExport(player.run().timeline)
      const stop = stopOf(draft)
      const told = listed ? stops.with(listed.index, stop) : [...stops, stop]
      const refusal = retell(player, { stops: told }, done)
      if (!refusal) return drop(player, draft)
      setRefused(refusedField(refusal))
    }
    // Once it is marked.
    requestAnimationFrame(() => form.current?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus())
  }
  const discard = () => {
    drop(player, draft)
    useUi.getState().showToast({ text: strings.discarded(), undo: () => write(player, draft, 'say') })
  }
  return (
    <form
      ref={form}
      aria-label={title}
      noValidate
      className="relative flex flex-col gap-3 py-2"
      onSubmit={(event) => {
        event.preventDefault()
        save()
      }}
    >
      {draft.places.length > 1 && <When draft={draft} onChange={change} />}
      <TextArea
        inputRef={said}
        label={strings.say()}
        error={problems.say}
        value={draft.say}
        onChange={(say) => change({ say })}
      />
      <TextArea
        inputRef={asked}
        label={strings.ask()}
        hint={draft.ask === '' ? strings.askHint() : undefined}
        error={problems.ask}
        value={draft.ask}
        onChange={(ask) => change({ ask })}
      />
      {draft.ask.trim() !== '' && (
        <>
          <Answers draft={draft} problem={problems.answers} onChange={change} />
          <TextArea
            label={strings.because()}
            hint={strings.becauseHint()}
            error={problems.because}
            value={draft.because}
            onChange={(because) => change({ because })}
          />
        </>
      )}
      <TextArea
        label={strings.note()}
        hint={strings.noteHint()}
        error={problems.note}
        value={draft.note}
        onChange={(note) => change({ note })}
      />
      <div className="flex flex-wrap justify-end gap-2">
        <Button onClick={discard}>{strings.discard()}</Button>
        <Button type="submit" variant="filled">
          {listed ? strings.save() : strings.add()}
        </Button>
      </div>
    </form>
  )
}

interface WhenProps {
  readonly draft: Draft
  readonly onChange: (change: Pick<Draft, 'when'>) => void
}

/** At a time, or with an event wherever that comes. */
function When({ draft, onChange }: WhenProps) {
  const id = useId()
  return (
    <fieldset>
      <legend className="text-14 font-semibold">{strings.when()}</legend>
      {draft.places.map(({ when, time, event }) => (
        <label key={JSON.stringify(when)} className="flex min-h-11 items-center gap-3 text-14">
          <input
            type="radio"
            name={id}
            className="size-5 shrink-0"
            checked={isSamePlace(when, draft.when)}
            onChange={() => onChange({ when })}
          />
          {event === undefined ? strings.atTime({ time }) : strings.after({ event })}
        </label>
      ))}
      {typeof draft.when !== 'number' && <p className="text-13 text-muted">{strings.afterHint()}</p>}
    </fieldset>
  )
}

interface AnswersProps {
  readonly draft: Draft
  readonly problem: string | undefined
  readonly onChange: (change: Pick<Draft, 'answers'> | Pick<Draft, 'right'>) => void
}

/** Two to four, one of them marked as right. */
function Answers({ draft, problem, onChange }: AnswersProps) {
  const id = useId()
  const fields = Array.from({ length: answerFields(draft) }, (_, place) => draft.answers[place] ?? '')
  return (
    <fieldset aria-describedby={problem === undefined ? undefined : `${id}-problem`} className="flex flex-col gap-2">
      <legend className="sr-only">{strings.answers()}</legend>
      {fields.map((answer, place) => {
        const letter = getRunLetter(place)
        return (
          <div key={letter} className="flex items-center gap-2">
            <input
              aria-label={strings.answer({ letter })}
              aria-invalid={problem !== undefined && (place < 2 || answer !== '')}
              placeholder={strings.answer({ letter })}
              autoComplete="off"
              className={`${textFieldClass} h-11 min-w-0 flex-1`}
              value={answer}
              onChange={(event) => onChange({ answers: fields.with(place, event.target.value) })}
            />
            <label className="flex min-h-11 min-w-11 items-center gap-1.5 text-14">
              <input
                type="radio"
                name={`${id}-right`}
                aria-label={strings.isRight({ letter })}
                className="size-5"
                checked={draft.right === place}
                onChange={() => onChange({ right: place })}
              />
              {strings.right()}
            </label>
          </div>
        )
      })}
      {problem !== undefined && <FieldError id={`${id}-problem`} text={problem} />}
    </fieldset>
  )
}
