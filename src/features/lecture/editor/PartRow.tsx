import { Button as Handle } from 'react-aria-components'
import { translate } from '../../../lib/i18n.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { formatEpochDay } from '../../../ui/locale/calendar-day.ts'
import { minutesOf, useAbout, useTitle } from '../part-info.ts'
import { openHandIns } from '../exercise/submissions-store.ts'
import { strings as exercise } from '../exercise/strings.ts'
import { PartPicture } from '../PartPicture.tsx'
import { type PlacedPart, changePart, removePart, shiftPart } from './store.ts'
import { complain } from '../../share/open.ts'
import { fold, unfold, useUnfolded } from './expand-part.ts'
import { PartDetails } from './PartDetails.tsx'
import { strings } from './strings.ts'
import { useState } from 'react'

export interface PartRowProps {
  readonly place: PlacedPart
  /** From 1. */
  readonly number: number
  readonly isLast: boolean
}

/** A part of the lecture: its picture, what it is called and asks, and how long it takes. */
export function PartRow({ place, number, isLast }: PartRowProps) {
  const { key, part } = place
  const about = useAbout(part)
  const isOpen = useUnfolded((unfolded) => unfolded.key === key)
  const title = useTitle(part)
  const acts = [
    {
      label: strings.earlier({ title }),
      icon: 'chevron',
      isTurned: true,
      go: number > 1 ? () => shiftPart(key, -1) : undefined,
    },
    {
      label: strings.later({ title }),
      icon: 'chevron',
      isTurned: false,
      go: isLast ? undefined : () => shiftPart(key, 1),
    },
    { label: strings.remove({ title }), icon: 'close', isTurned: false, go: () => removePart(place, title) },
  ] as const
  return (
    <div className="mb-3 rounded-card border-[1.5px] border-line bg-bg p-2">
      <div className="flex gap-3">
        <Handle
          slot="drag"
          aria-label={strings.drag({ title })}
          className="-my-2 -ms-2 -me-3 flex w-11 shrink-0 cursor-grab items-center justify-center rounded-s-card text-muted hover:bg-panel hover:text-ink"
        >
          <Icon name="grip" size={18} />
        </Handle>
        <div className="relative w-16 shrink-0 self-start tablet:w-30">
          <PartPicture part={part} about={about} />
          <Badge number={number} />
        </div>
        {/* On a phone the title has a line of its own. */}
        <div className="-mt-1 flex min-w-0 flex-1 flex-wrap items-center justify-between">
          <p className="line-clamp-2 min-h-5 min-w-0 flex-1 basis-full text-16 leading-tight font-bold wrap-anywhere max-tablet:py-1.5 tablet:basis-[calc(100%-9rem)]">
            {title}
          </p>
          <div className="-me-1 flex shrink-0 max-tablet:order-1">
            {acts.map(({ label, icon, isTurned, go }) => (
              <Button
                key={label}
                variant="bare"
                className={isTurned ? 'rotate-180' : ''}
                aria-label={label}
                disabled={!go}
                onClick={go}
              >
                <Icon name={icon} size={18} />
              </Button>
            ))}
          </div>
          <Minutes
            title={title}
            minutes={minutesOf(part)}
            onChange={(minutes) => changePart(key, (before) => ({ ...before, minutes }))}
          />
          {about && (
            <Button
              variant="bare"
              className="gap-1! text-14 text-muted hover:text-ink max-tablet:order-2 max-tablet:-ms-2"
              aria-label={strings.changePartOf({ title })}
              aria-expanded={isOpen}
              onClick={() => void (isOpen ? fold() : unfold(place, false))}
            >
              {strings.changePart()}
              <Icon name="chevron" size={16} className={isOpen ? 'rotate-180' : ''} />
            </Button>
          )}
        </div>
      </div>
      {about === null && <p className="p-2 text-14">{strings.brokenHint()}</p>}
      {part.note !== undefined && !isOpen && (
        <p className="line-clamp-2 px-8 text-14 text-muted italic wrap-anywhere">{part.note}</p>
      )}
      {about && !isOpen && (
        <div className="ps-6">
          {about.questions?.map((question) => (
            <button
              key={question}
              type="button"
              aria-label={strings.changeQuestion({ question: translate(question) })}
              className="group flex min-h-11 w-full items-center gap-3 rounded-cell px-2 text-start text-15 hover:bg-panel"
              onClick={() => void unfold(place, true)}
            >
              <span className="min-w-0 flex-1 py-1">{translate(question)}</span>
              <span className="shrink-0 text-14 text-muted underline underline-offset-4 group-hover:text-ink">
                {strings.change()}
              </span>
            </button>
          ))}
        </div>
      )}
      {about && part.goal && !isOpen && (
        <div className="flex items-center gap-3 ps-8 pe-1">
          <p className="min-w-0 flex-1 text-15">{exercise.folded({ goal: translate(part.goal.say) })}</p>
          <Button
            variant="link"
            className="text-14"
            aria-label={exercise.handInsOf({ title })}
            onClick={() => void openHandIns(place).catch(complain)}
          >
            {exercise.handIns()}
          </Button>
        </div>
      )}
      {!isOpen && <SavedVotes place={place} />}
      {isOpen && <PartDetails place={place} title={title} onFold={() => void fold()} />}
    </div>
  )
}

/** On which days a hall has answered its questions. */
function SavedVotes({ place: { key, part } }: { place: PlacedPart }) {
  if (!part.votes?.length) return null
  const { votes, ...without } = part
  const days = [...new Set(votes.map(({ day }) => day))].toSorted((a, b) => a - b).map(formatEpochDay)
  const forget = () => {
    changePart(key, () => without)
    const undo = () => changePart(key, (now) => ({ ...now, votes }))
    useUi.getState().showToast({ text: strings.votesForgotten(), undo })
  }
  return (
    <div className="flex items-center gap-3 ps-8 pe-1">
      <p className="min-w-0 flex-1 text-14 text-muted">{strings.votesSaved({ days: days.join('; ') })}</p>
      <Button variant="link" className="text-14" onClick={forget}>
        {strings.forgetVotes()}
      </Button>
    </div>
  )
}

interface MinutesProps {
  /** Of the part. */
  readonly title: string
  readonly minutes: number
  readonly onChange: (minutes: number) => void
}

const most = 600

/** What is planned for a part. While it is written it may be anything; what is no time is forgotten. */
function Minutes({ title, minutes, onChange }: MinutesProps) {
  const [written, setWritten] = useState<string>()
  const write = (text: string) => {
    setWritten(text)
    const planned = Number(text)
    if (Number.isInteger(planned) && planned >= 1 && planned <= most) onChange(planned)
  }
  return (
    <label className="flex min-h-11 items-center gap-1.5 text-14 text-muted">
      <input
        type="number"
        min={1}
        max={most}
        aria-label={strings.minutes({ title })}
        className="h-11 w-14 rounded-cell border border-border bg-bg px-2 text-ink"
        value={written ?? minutes}
        onChange={({ target }) => write(target.value)}
        onBlur={() => setWritten(undefined)}
      />
      {strings.min()}
    </label>
  )
}

/** The place in the lecture, on a picture. */
export const Badge = ({ number }: { number: number }) => (
  <span
    aria-hidden="true"
    className="absolute start-1 top-1 min-w-6 rounded-pill bg-ink px-1.5 text-center text-14 font-bold text-bg"
  >
    {number}
  </span>
)
