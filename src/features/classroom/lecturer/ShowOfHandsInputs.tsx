import type { KeyboardEvent } from 'react'
import { textFieldClass } from '../../../ui/components/TextArea.tsx'
import type { AskedPollQuestion } from './room-storage.ts'
import { updateAskedQuestion } from './room-store.ts'

/** Inputs in which the lecturer enters a show of hands for each answer. Enter or PageDown calls `onDone`. */
export function ShowOfHandsInputs({
  asked: { id, stop, hands },
  onDone,
}: {
  asked: AskedPollQuestion
  onDone: () => void
}) {
  const counts = (stop.options ?? []).map((_, index) => hands[index] ?? 0)
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== 'PageDown') return
    event.preventDefault()
    onDone()
  }
  return (
    <fieldset className="my-2 flex flex-wrap justify-center gap-x-4 gap-y-2">
      <legend className="mb-1 text-18 font-bold">Count raised hands</legend>
      {counts.map((count, index) => (
        // oxlint-disable-next-line react/no-array-index-key -- an option is identified by its index
        <label key={index} className="flex items-center gap-2 text-20 font-bold text-muted">
          {index + 1}
          <input
            inputMode="numeric"
            autoComplete="off"
            maxLength={4}
            aria-label={`Raised hands for answer ${index + 1}`}
            className={`${textFieldClass} h-11 w-20! text-end`}
            value={count || ''}
            onKeyDown={onKeyDown}
            onChange={({ target }) =>
              updateAskedQuestion(id, { hands: counts.with(index, Number(target.value.replaceAll(/\D/g, ''))) })
            }
          />
        </label>
      ))}
    </fieldset>
  )
}
