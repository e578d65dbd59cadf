import { useMemo } from 'react'
import { isUneditedRun } from '#engine/simulator/scenario/user-edits.ts'
import { locateAllPausePoints } from '#visualizer/player/position.ts'
import { createPlayer } from '#visualizer/player/player.ts'
import { findAdjacentPausePoint, isSamePausePoint, type LocatedPausePoint } from '#visualizer/player/pause-points.ts'
import type { Run } from '#engine/run/run.ts'
import { formatTime } from '#visualizer/scene/text/format.ts'
import { getStageCaption } from '#visualizer/captions/caption.ts'
import { lazyComponent } from '#visualizer/base/ui/components/lazy-component.tsx'
import { Stage } from '#visualizer/drawing/ui/stage/Stage.tsx'
import { usePlayer, usePlayerState, usePlayerSelector } from '#visualizer/player/ui/state/usePlayer.ts'
import { useLecturePosition } from '#visualizer/player/ui/state/lecture-position.ts'
import type { LecturePart } from '#visualizer/share/lecture/schema.ts'
import type { TextSlide } from '#visualizer/share/lecture/text-slide.ts'
import { usePartTitle } from '#teach/ui/lecture/part-info.ts'
import { TextSlideView } from '#teach/ui/lecture/slide/TextSlideView.tsx'
import { SpeakerKeyHelp } from './SpeakerControls.tsx'
import type { PausePoint } from '#engine/simulator/scenario/schema.ts'
import { listPausePoints, type PausePointAnswer } from '#visualizer/player/session.ts'
import { Icon } from '#visualizer/base/ui/components/Icon.tsx'

const RunPanes = lazyComponent<'RunPanes', object>(
  () => import('#visualizer/panels/ui/runs/compare/RunPanes.tsx'),
  'RunPanes',
)

/** Shows the lecturer the current simulation or slide, a preview of what follows, and the speaker notes. */
export const SpeakerOverview = ({ slide }: { slide: TextSlide | undefined }) => (
  <>
    {slide ? <SlidePreviews slide={slide} /> : <RunPreviews />}
    <section aria-labelledby="speaker-notes" className="speaker-notes">
      <h2 id="speaker-notes" className="speaker-heading">
        Notes
      </h2>
      <Notes hasRun={!slide} />
      <SpeakerKeyHelp hasRun={!slide} />
    </section>
  </>
)

const SlidePreviews = ({ slide }: { slide: TextSlide }) => (
  <>
    <section aria-labelledby="speaker-now" className="speaker-now">
      <h2 id="speaker-now" className="speaker-heading">
        Now
      </h2>
      <div className="speaker-stage">
        <TextSlideView slide={slide} isPreview />
      </div>
    </section>
    <section aria-labelledby="speaker-next" className="speaker-next">
      <h2 id="speaker-next" className="speaker-heading">
        Next
      </h2>
      <NextPart />
    </section>
  </>
)

function NextPart() {
  const { lecture, part } = useLecturePosition()
  const next = lecture?.parts[part + 1]
  return next ? <PartPreview part={next} /> : lecture && <p>This is the last part of the lecture.</p>
}

const PartPreview = ({ part }: { part: LecturePart }) => (
  <>
    <p className="text-18 font-semibold">{`Next part: ${usePartTitle(part)}`}</p>
    {part.slide && (
      <div inert className="speaker-stage">
        <TextSlideView slide={part.slide} isPreview />
      </div>
    )}
  </>
)

function RunPreviews() {
  const player = usePlayer()
  const { stop, beside } = usePlayerState()
  const run = player.run()
  const stops = useMemo(() => locateAllPausePoints(run), [run])
  const next = usePlayerSelector(() => {
    const session = player.session()
    const withVerdicts = listPausePoints(session).filter((point) => !point.question || isSamePausePoint(point, stop))
    const adjacent = findAdjacentPausePoint(withVerdicts, 1, session.moment, stop)
    return stops.findIndex((candidate) => isSamePausePoint(candidate, adjacent))
  })
  const current = stops.findIndex(({ index }) => index === stop?.index)
  const count = stops.length
  const written = stop?.question ?? stop
  return (
    <>
      <section aria-labelledby="speaker-now" className="speaker-now">
        <h2 id="speaker-now" className="speaker-heading">
          {stop ? `Now: ${stop.question ? 'answer to ' : ''}pause point ${current + 1} of ${count}` : 'Now'}
        </h2>
        <div inert className="speaker-stage">
          {beside ? <RunPanes /> : <Stage player={player} />}
        </div>
        <div className="speaker-text">
          {written ? <StopCard stop={written.stop} answer={written.answer} /> : <Caption />}
        </div>
      </section>
      <section aria-labelledby="speaker-next" className="speaker-next">
        <NextStop run={run} located={stops[next]} number={next + 1} count={count} />
      </section>
    </>
  )
}

function Caption() {
  const player = usePlayer()
  const { text, detail } = usePlayerSelector(() => getStageCaption(player.run(), player.getState().moment))
  return (
    <>
      <p className="text-18 font-semibold">{text}</p>
      <p className="mt-1 text-14 text-muted">{detail}</p>
    </>
  )
}

interface NextStopProps {
  readonly run: Run
  readonly located: LocatedPausePoint | undefined
  readonly number: number
  readonly count: number
}

function NextStop({ run, located, number, count }: NextStopProps) {
  return (
    <>
      <h2 id="speaker-next" className="speaker-heading">
        {located ? `Next: pause point ${number} of ${count}` : 'Next'}
        {located && <span className="ms-auto font-normal">{`at ${formatTime(located.moment.at, run.plan)}`}</span>}
      </h2>
      {located ? (
        <>
          <div inert className="speaker-stage">
            <StopPreview run={run} number={number} />
          </div>
          <StopCard stop={located.stop} />
        </>
      ) : (
        <>
          <p>
            {isUneditedRun(run.plan) || count > 0
              ? 'There are no more pause points in this run.'
              : 'This run was changed, so its pause points no longer apply.'}
          </p>
          <NextPart />
        </>
      )}
    </>
  )
}

/** Previews the run at the pause point with the given number, without moving the real playback. */
function StopPreview({ run, number }: { run: Run; number: number }) {
  const { movedNodes } = usePlayer().session()
  const player = useMemo(() => {
    const preview = createPlayer({ run, at: 0, movedNodes })
    preview.jumpToStop(number)
    return preview
  }, [run, number, movedNodes])
  return <Stage player={player} />
}

function Notes({ hasRun }: { hasRun: boolean }) {
  usePlayerState()
  const run = usePlayer().run()
  const lesson = hasRun ? run.plan.scenario.lesson : undefined
  const noNotes = hasRun ? 'This run has no general notes.' : 'This slide has no notes.'
  const notes = isUneditedRun(run.plan) ? lesson?.notes : undefined
  const partNote = useLecturePosition(({ lecture, part }) => lecture?.parts[part]?.note)
  return (
    <div className="flex flex-col gap-3">
      {partNote !== undefined && (
        <p className="border-s-4 border-ink ps-3 text-18 leading-relaxed whitespace-pre-line">{partNote}</p>
      )}
      {(notes !== undefined || partNote === undefined) && (
        <p className="text-18 leading-relaxed">{notes === undefined ? noNotes : notes}</p>
      )}
      {lesson && <p className="text-14 text-muted">{`Takeaway: ${lesson.principle}`}</p>}
    </div>
  )
}

/** Shows the lecturer a pause point's text or question, with the correct answer and private note. */
function StopCard({ stop, answer }: { stop: PausePoint; answer?: PausePointAnswer | undefined }) {
  const { say, ask, options = [], because, note } = stop
  return (
    <div className="stop-card">
      <div>
        <p className={ask === undefined ? 'text-18 font-semibold' : 'text-14 text-muted'}>{say}</p>
        {ask !== undefined && <p className="mt-1 text-18 leading-snug font-bold text-balance">{ask}</p>}
      </div>
      {note !== undefined && (
        <p className="border-s-4 border-ink ps-3 text-16 whitespace-pre-line">{`Your note: ${note}`}</p>
      )}
      {options.length > 0 && (
        <ol className="flex flex-col gap-1">
          {options.map((option, index) => (
            <li
              key={option.say}
              className={`flex items-start gap-2 rounded-cell px-2 py-1 ${option.right ? 'bg-committed-soft font-semibold' : ''}`}
            >
              <span className="mt-0.5 size-5 shrink-0 text-committed">{option.right && <Icon name="check" />}</span>
              <span className="flex-1">{option.say}</span>
              {answer === index && <span className="text-14 text-muted">selected</span>}
              {option.right && <span className="text-14 text-committed">correct</span>}
            </li>
          ))}
        </ol>
      )}
      {because !== undefined && <p className="text-14">{`Explanation: ${because}`}</p>}
    </div>
  )
}
