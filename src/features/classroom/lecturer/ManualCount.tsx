import type { KeyboardEvent } from 'react'
import { textFieldClass } from '../../../ui/components/TextArea.tsx'
import type { Asked } from './storage.ts'
import { changeAsked } from './store.ts'
import { strings } from './strings.ts'

/** How many hands went up for each answer. `onDone`: Enter and the clicker close the vote from here, too. */
export function ManualCount({ asked: { id, stop, hands }, onDone }: { asked: Asked; onDone: () => void }) {
  const counts = (stop.options ?? []).map((_, place) => hands[place] ?? 0)
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== 'PageDown') return
    event.preventDefault()
    onDone()
  }
  return (
    <fieldset className="my-2 flex flex-wrap justify-center gap-x-4 gap-y-2">
      <legend className="mb-1 text-18 font-bold">{strings.hands()}</legend>
      {counts.map((count, place) => (
        // oxlint-disable-next-line react/no-array-index-key -- an answer is known by its place
        <label key={place} className="flex items-center gap-2 text-20 font-bold text-muted">
          {place + 1}
          <input
            inputMode="numeric"
            autoComplete="off"
            maxLength={4}
            aria-label={strings.handsFor({ number: place + 1 })}
            className={`${textFieldClass} h-11 w-20! text-end`}
            value={count || ''}
            onKeyDown={onKeyDown}
            onChange={({ target }) =>
              changeAsked(id, { hands: counts.with(place, Number(target.value.replaceAll(/\D/g, ''))) })
            }
          />
        </label>
      ))}
    </fieldset>
  )
}
