import { use, useId, useState } from 'react'
import { translate } from '../lib/i18n.ts'
import { Button } from '../ui/components/Button.tsx'
import { Icon } from '../ui/components/Icon.tsx'
import { OpenerContext, useWorkspace } from '../ui/state/usePlayer.ts'
import type { LecturePart } from '../runtime/lecture/lecture.ts'
import { usePartTitle } from '../features/lecture/part-info.ts'
import { goToLecturePart, createWorkspaceSwitcher } from '../features/lecture/playback/navigate.ts'
import { isLecturePart, useLecturePosition } from '../ui/state/lecture-position.ts'
import { anomalyScenarios, showAnomalyTable } from '../features/library/anomalies/anomaly-matrix.ts'
import { startAttempt } from '../features/lesson/goal-attempt.ts'
import { getNextScenario } from '../features/lesson/curriculum.ts'
import { useScenarioFix } from '../features/lesson/compare-fix.tsx'
import { ScenarioSources } from '../features/lesson/ScenarioSources.tsx'
import { getGoalTask } from '../features/lesson/goal-task.ts'
import { strings } from '../features/lesson/strings.ts'
import '../features/lesson/lesson.css'
import { useFullPageLinkProps } from '../features/share/useLink.ts'

/** More letters than this are smaller, so that all have their place. */
const LONG = 90

/** At the end of a story, in the place of the timeline: the fix, a goal of one's own, the next story. */
export function NextSteps({ onBack }: { onBack: () => void }) {
  const work = useWorkspace()
  const { player, origin } = work
  // Within another page no other scenario opens, and there is no place for a goal.
  const opener = use(OpenerContext)
  const fix = useScenarioFix()
  const { lecture, part: place } = useLecturePosition()
  const isInLecture = lecture !== null && isLecturePart(work)
  const nextPart = isInLecture && lecture.parts[place + 1]
  const next = opener && !isInLecture ? getNextScenario(origin.id) : undefined
  const goal = getGoalTask(work)?.say
  const [hasSources, setSources] = useState(false)
  const id = useId()
  return (
    <section aria-label={strings.whatNext()} className="page-timeline ways">
      {hasSources ? (
        <div id={id} className="ways-sources">
          <ScenarioSources scenario={origin} />
        </div>
      ) : (
        <div className="ways-list">
          {fix?.show && <Way name={strings.seeTheFix()} what={fix.title} isFix onClick={fix.show} />}
          {goal !== undefined && opener && (
            <Way name={strings.yourTurn()} what={translate(goal)} onClick={() => startAttempt(work)} />
          )}
          {next && (
            <Way name={strings.next()} what={translate(next.title)} onClick={() => void opener?.preset(next.id)} />
          )}
          {nextPart && opener && (
            <NextPart
              part={nextPart}
              onClick={() => void goToLecturePart(lecture, place + 1, createWorkspaceSwitcher(work, opener))}
            />
          )}
          {!opener && <GoOnInFull fix={fix?.title} />}
        </div>
      )}
      <p className="ways-foot">
        <Button
          variant="link"
          onClick={() => {
            player.seekToStart()
            player.play()
          }}
        >
          {strings.playAgain()}
        </Button>
        <Button variant="link" onClick={onBack}>
          {strings.backToTimeline()}
        </Button>
        <Button
          variant="link"
          aria-expanded={hasSources}
          aria-controls={hasSources ? id : undefined}
          onClick={() => setSources(!hasSources)}
        >
          {hasSources && <Icon name="close" size={16} />}
          {strings.realIncidents()}
        </Button>
        {opener && origin.id === anomalyScenarios.at(-1)?.id && (
          <Button variant="link" onClick={showAnomalyTable}>
            {strings.allAnomalies()}
          </Button>
        )}
      </p>
    </section>
  )
}

interface WayProps {
  readonly name: string
  readonly what: string
  readonly isFix?: boolean
  readonly onClick: () => void
}

const Way = ({ name, what, isFix = false, onClick }: WayProps) => (
  <button type="button" className={`way ${isFix ? 'way-fix' : ''}`} onClick={onClick}>
    <span className="way-name">{name}</span>
    <span className="way-what" data-long={what.length > LONG || undefined}>
      {what}
    </span>
  </button>
)

/** At the end of a part of a lecture, the way to the next. */
function NextPart({ part, onClick }: { part: LecturePart; onClick: () => void }) {
  return <Way name={strings.next()} what={usePartTitle(part)} onClick={onClick} />
}

/** Within another page: what a lesson goes on with needs the whole one. */
function GoOnInFull({ fix }: { fix: string | undefined }) {
  return (
    <a className="way way-fix" {...useFullPageLinkProps()}>
      <span className="way-name">{strings.openInFaultline()}</span>
      {fix !== undefined && <span className="way-what">{strings.fixIs({ fix })}</span>}
    </a>
  )
}
