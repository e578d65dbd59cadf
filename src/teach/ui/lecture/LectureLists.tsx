import type { Lecture, LecturePart } from '#visualizer/share/lecture/schema.ts'
import { Button } from '#visualizer/base/ui/components/Button.tsx'
import { Icon } from '#visualizer/base/ui/components/Icon.tsx'
import { buildCourseLectures } from '#course/ui/catalog/preset-lectures.ts'
import { courseSchedules, type UniversityCourse } from '#course/ui/catalog/syllabi.ts'
import { ExternalCitationLink } from '#visualizer/lessons/ui/lesson/ExternalCitationLink.tsx'
import { openLectureInEditor } from './editor/store.ts'
import { PartThumbnail } from './PartThumbnail.tsx'
import { formatLectureLength } from './lecture-length.ts'
import { usePartPreview } from './part-info.ts'

/* oxlint-disable react/no-array-index-key -- a lecture may have the same part twice */

interface LectureProps {
  readonly lecture: Lecture
  /** The key of a saved lecture. Without it, editing creates a copy. */
  readonly id?: string
  readonly onPresent: (lecture: Lecture) => void
}

const getTitle = ({ title }: Lecture) => title || 'Untitled lecture'

const LectureSize = ({ lecture: { parts } }: { lecture: Lecture }) => (
  <p className="text-14 text-muted">{formatLectureLength(parts)}</p>
)

function LectureActions({ lecture, id, onPresent, isPrimary = false }: LectureProps & { isPrimary?: boolean }) {
  const getLabel = (action: string) => `${action}: ${getTitle(lecture)}`
  const edit = id === undefined ? 'Copy and edit' : 'Edit'
  return (
    <p className="flex flex-wrap gap-x-1 py-1 text-14">
      <Button
        variant={isPrimary ? 'filled' : 'outline'}
        className="rounded-pill"
        aria-label={getLabel('Present')}
        disabled={lecture.parts.length === 0}
        onClick={() => onPresent(lecture)}
      >
        {isPrimary && <Icon name="play" size={16} />} Present
      </Button>
      <Button aria-label={getLabel(edit)} onClick={() => openLectureInEditor(lecture, id)}>
        {edit}
      </Button>
    </p>
  )
}

function PartPreview({ part, hasTitle = false }: { part: LecturePart; hasTitle?: boolean }) {
  const info = usePartPreview(part)
  const title = info?.title ?? ''
  return (
    <li title={title} className="min-w-0">
      <PartThumbnail part={part} info={info} />
      <span className={hasTitle ? 'block truncate pt-1 text-13 font-bold' : 'sr-only'}>{title}</span>
    </li>
  )
}

export const LatestLectureBanner = (props: LectureProps) => (
  <section className="mb-7 flex flex-wrap items-center gap-x-6 gap-y-2 rounded-card border border-line p-4 laptop:px-5">
    <div className="min-w-0 flex-1 basis-56">
      <h2 className="text-24 leading-tight font-bold wrap-anywhere">
        <span className="block text-14 font-normal text-muted">Your latest lecture</span> {getTitle(props.lecture)}
      </h2>
      <LectureSize lecture={props.lecture} />
    </div>
    <ol className="grid auto-cols-[9.5rem] grid-flow-col gap-2.5 max-laptop:hidden">
      {props.lecture.parts.slice(0, 3).map((part, index) => (
        <PartPreview key={index} part={part} hasTitle />
      ))}
    </ol>
    <LectureActions {...props} isPrimary />
  </section>
)

export const LectureCard = (props: LectureProps) => (
  <li className="scenario-card content-start">
    <ol className="grid grid-cols-2 gap-1">
      {props.lecture.parts.slice(0, 4).map((part, index) => (
        <PartPreview key={index} part={part} />
      ))}
    </ol>
    <div className="grid gap-0.5">
      <h3 className="leading-tight font-bold tablet:text-18">{getTitle(props.lecture)}</h3>
      <LectureSize lecture={props.lecture} />
      <LectureActions {...props} />
    </div>
  </li>
)

export const LectureRow = (props: LectureProps) => (
  <li className="flex flex-wrap items-center gap-x-6 gap-y-1 border-t border-line py-2">
    <div className="min-w-0 flex-1 basis-56">
      <h3 className="leading-tight font-bold wrap-anywhere">{getTitle(props.lecture)}</h3>
      <LectureSize lecture={props.lecture} />
    </div>
    <ol className="grid grid-cols-[repeat(6,4.75rem)] gap-1 max-laptop:hidden">
      {props.lecture.parts.slice(0, 6).map((part, index) => (
        <PartPreview key={index} part={part} />
      ))}
    </ol>
    <LectureActions {...props} />
  </li>
)

/** Lists lectures for a course by week, or by topic if it has no schedule, and the topics not covered. */
export function CourseLectureList({
  course,
  onPresent,
}: Pick<LectureProps, 'onPresent'> & { course: UniversityCourse }) {
  const plan = courseSchedules[course]
  const { steps, others } = buildCourseLectures(course)
  const missing = [...steps, ...others].filter(({ parts }) => parts.length === 0)
  const renderRows = (lectures: readonly Lecture[]) => (
    <ul>
      {lectures
        .filter(({ parts }) => parts.length > 0)
        .map((lecture) => (
          <LectureRow key={lecture.title} lecture={lecture} onPresent={onPresent} />
        ))}
    </ul>
  )
  return (
    <>
      <h2 className="text-20 font-bold">{course}</h2>
      <p className="mb-2 text-muted">
        {plan
          ? 'The lectures are in the same order as in'
          : 'These lectures are grouped by topic. They do not follow the course’s schedule.'}{' '}
        {plan && <ExternalCitationLink url={plan.source.url}>{plan.source.title}</ExternalCitationLink>}
      </p>
      {renderRows(steps)}
      {plan && <h2 className="mt-4 mb-2 text-18 font-bold">Other topics in this course</h2>}
      {renderRows(others)}
      {missing.length > 0 && (
        <p className="border-t border-line py-3 text-muted">
          {`Topics that no scenario covers: ${missing.map(({ title }) => title).join('; ')}.`}
        </p>
      )}
    </>
  )
}
