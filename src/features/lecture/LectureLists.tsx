import { useEffect } from 'react'
import { refreshLectures, useLectures } from './storage.ts'
import { showLecture } from './editor/store.ts'
import { Unreadable } from '../saved-work/Unreadable.tsx'
import { Button } from '../../ui/components/Button.tsx'
import { Icon } from '../../ui/components/Icon.tsx'
import { strings } from '../library/strings.ts'
import type { Lecture, LecturePart } from '../../runtime/lecture/lecture.ts'
import { translate } from '../../lib/i18n.ts'
import { minutesOf, useAbout } from './part-info.ts'
import { openPart } from './open-part.ts'
import { PartPicture } from './PartPicture.tsx'
import { useUi } from '../../ui/state/ui-store.ts'
import { useOpener } from '../../ui/state/usePlayer.ts'
import { plans, stepsOf, readyLectures } from '../library/course-plans.ts'
import type { Course } from '../library/syllabus.ts'
import { SourceLink } from '../lesson/Sources.tsx'

/** One's own lectures, the latest first, and ready ones to begin from. */
export function Lectures() {
  const kept = useLectures((lectures) => lectures.kept)
  const unreadable = useLectures((lectures) => lectures.unreadable)
  useEffect(() => void refreshLectures(), [])
  return (
    <>
      <section className="pt-2">
        <div className="mb-2 flex flex-wrap items-center gap-x-4 gap-y-1">
          <h2 className="text-20 font-bold">{strings.yourLectures()}</h2>
          <Button variant="filled" onClick={() => showLecture({ lecture: 1, title: '', parts: [] })}>
            <Icon name="plus" size={18} /> {strings.makeLecture()}
          </Button>
        </div>
        <ul>
          {kept.map(({ id, lecture }) => (
            <LectureRow key={id} lecture={lecture} onOpen={() => showLecture(lecture, id)} />
          ))}
        </ul>
        <Unreadable table="lectures" records={unreadable} refresh={refreshLectures} />
      </section>
      <section className="pt-4">
        <h2 className="mb-2 text-20 font-bold">{strings.paths()}</h2>
        <ul>
          {readyLectures().map((lecture) => (
            <LectureRow key={lecture.title} lecture={lecture} onOpen={() => showLecture(lecture)} />
          ))}
        </ul>
      </section>
    </>
  )
}

interface LectureRowProps {
  readonly lecture: Lecture
  readonly onOpen: () => void
}

/** A lecture by its pictures; each opens its part alone. */
function LectureRow({ lecture: { title, parts }, onOpen }: LectureRowProps) {
  const name = title || strings.untitled()
  return (
    <li className="items-center gap-6 border-t border-line py-2 laptop:flex">
      <button type="button" className="group block min-h-11 shrink-0 text-start laptop:w-60" onClick={onOpen}>
        <span className="block leading-tight font-semibold wrap-anywhere underline decoration-border decoration-1 underline-offset-4 group-hover:decoration-ink">
          {name}
        </span>
        <span className="block text-14 text-muted">
          {strings.pathSize({
            scenarios: strings.found({ count: parts.length }),
            minutes: strings.minutes({ count: parts.reduce((sum, part) => sum + minutesOf(part), 0) }),
          })}
        </span>
      </button>
      <ol aria-label={name} className="-m-1 flex max-tablet:hidden min-w-0 gap-2 overflow-x-auto p-1">
        {parts.map((part, place) => (
          // oxlint-disable-next-line react/no-array-index-key -- a lecture may have the same part twice
          <Small key={place} part={part} />
        ))}
      </ol>
    </li>
  )
}

function Small({ part }: { part: LecturePart }) {
  const opener = useOpener()
  const about = useAbout(part)
  const title = translate(about?.title ?? '')
  const open = async () => {
    useUi.getState().openDrawer(null)
    await opener.workspace(() => openPart(part))
  }
  return (
    <li className="w-21 shrink-0 laptop:shrink">
      <button
        type="button"
        aria-label={title}
        title={title}
        className="flex min-h-11 w-full items-center"
        onClick={() => void open()}
      >
        <PartPicture part={part} about={about} className="flex-1 hover:border-ink" />
      </button>
    </li>
  )
}

/** What fits a course, by week as far as that is known, else by topic, and what is missing here. */
export function CoursePlan({ course }: { course: Course }) {
  const plan = plans[course]
  const { steps, others } = stepsOf(course)
  const missing = [...steps, ...others].filter(({ parts }) => parts.length === 0)
  return (
    <section className="pt-2">
      <h2 className="text-20 font-bold">{translate(course)}</h2>
      <p className="mb-2 text-muted">
        {plan ? strings.inOrderOf() : strings.byTopic()}{' '}
        {plan && <SourceLink url={plan.source.url}>{translate(plan.source.title)}</SourceLink>}
      </p>
      <Rows rows={steps} />
      {plan && <h2 className="mt-4 mb-2 text-18 font-bold">{strings.besides()}</h2>}
      <Rows rows={others} />
      {missing.length > 0 && (
        <p className="border-t border-line py-3 text-muted">
          {strings.missing({ topics: missing.map(({ title }) => title).join('; ') })}
        </p>
      )}
    </section>
  )
}

/** Each opens as a lecture that can be changed. */
const Rows = ({ rows }: { rows: readonly Lecture[] }) => (
  <ul>
    {rows
      .filter(({ parts }) => parts.length > 0)
      .map((lecture) => (
        <LectureRow key={lecture.title} lecture={lecture} onOpen={() => showLecture(lecture)} />
      ))}
  </ul>
)
