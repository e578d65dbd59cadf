import { useMemo, useState, type ReactNode } from 'react'
import type { Lecture } from '../../runtime/lecture/lecture.ts'
import { translate } from '../../lib/i18n.ts'
import { Button } from '../../ui/components/Button.tsx'
import { usePartTitle } from '../lecture/part-info.ts'
import { linkOfPart, type PartLink } from './shorter.ts'
import { Poster } from './Poster.tsx'
import { strings } from './strings.ts'
import { linkForAudience } from '../share/useLink.ts'
import { fits } from './code.ts'

interface LectureQrCodeProps {
  readonly lecture: Lecture
  readonly children: ReactNode
}

/** A lecture as its audience gets it; of one that is too long, the part that is chosen. */
export function LectureQrCode({ lecture, children }: LectureQrCodeProps) {
  const made = useMemo(() => linkForAudience(lecture), [lecture])
  const [chosen, setChosen] = useState<Choice>()
  const title = translate(lecture.title) || strings.lecture()
  if (chosen) return <OfPart {...chosen} of={title} onBack={() => setChosen(undefined)} />
  return (
    <Poster
      title={title}
      made={made}
      about={strings.scanLecture()}
      other="lecture"
      ways={<Parts lecture={lecture} onChoose={setChosen} />}
      facts={<p className="text-20">{strings.parts({ count: lecture.parts.length })}</p>}
    >
      {children}
    </Poster>
  )
}

interface Choice {
  readonly part: Lecture['parts'][number]
  /** From 1. */
  readonly number: number
  readonly made: PartLink
}

interface PartsProps {
  readonly lecture: Lecture
  readonly onChoose: (choice: Choice) => void
}

/** Each part has a code of its own. */
function Parts({ lecture, onChoose }: PartsProps) {
  const parts = useMemo(
    () => lecture.parts.map((part, at) => ({ part, number: at + 1, made: linkOfPart(part, fits) })),
    [lecture],
  )
  return (
    <>
      <p className="font-semibold">{strings.choosePart()}</p>
      <ol className="min-h-0 w-full overflow-y-auto">
        {parts.map(({ made, ...rest }) => (
          <PartRow key={rest.number} {...rest} onChoose={made && (() => onChoose({ ...rest, made }))} />
        ))}
      </ol>
    </>
  )
}

interface PartRowProps extends Omit<Choice, 'made'> {
  /** Undefined: its run alone is too long. */
  readonly onChoose: (() => void) | undefined
}

function PartRow({ part, number, onChoose }: PartRowProps) {
  return (
    <li className="border-b border-line">
      <Button
        variant="bare"
        className="w-full justify-start! gap-4! py-2 text-start hover:bg-panel"
        disabled={!onChoose}
        onClick={onChoose}
      >
        <span className="w-6 shrink-0 text-end text-muted tabular-nums">{number}</span>
        <span className="min-w-0">
          <span className="block font-semibold wrap-anywhere">{usePartTitle(part)}</span>
          {part.goal && (
            <span className="block text-16 wrap-anywhere">{strings.exercise({ goal: translate(part.goal.say) })}</span>
          )}
          {!onChoose && <span className="block text-16">{strings.partTooLong()}</span>}
        </span>
      </Button>
    </li>
  )
}

interface OfPartProps extends Choice {
  /** What the lecture is called. */
  readonly of: string
  readonly onBack: () => void
}

function OfPart({ part, number, made, of, onBack }: OfPartProps) {
  const { goal } = part
  return (
    <Poster
      title={usePartTitle(part)}
      made={made}
      about={`${goal ? strings.scanExercise() : strings.scanPart()}${made.isUntold ? ` ${strings.untold()}` : ''}`}
      other="lecture"
      ways={null}
      facts={
        <>
          <p className="text-20">{strings.partOf({ number, lecture: of })}</p>
          {goal && <p className="text-20">{strings.exercise({ goal: translate(goal.say) })}</p>}
        </>
      }
    >
      <Button variant="outline" className="self-start" onClick={onBack}>
        {strings.otherPart()}
      </Button>
    </Poster>
  )
}
