import { shortRoomCode } from '../../../runtime/classroom/room-code.ts'
import type { LecturerSessionState } from '../../../runtime/classroom/lecturer-state-machine.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { SideDrawer } from '../../../ui/components/SideDrawer.tsx'
import { TitledSection } from '../../../ui/components/TitledSection.tsx'
import { useUiStore } from '../../../ui/state/ui-store.ts'
import { usePlayerState, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { translate } from '../../../lib/i18n.ts'
import { useLecturePosition } from '../../../ui/state/lecture-position.ts'
import { sum } from '../../../lib/lists.ts'
import { PollResultsBarChart } from '../PollResultsBarChart.tsx'
import { strings as roomStrings } from '../strings.ts'
import { CreateVotingRoomForm } from './CreateVotingRoomForm.tsx'
import { isQuestionFromLecture, saveVotesToLecture, getPreviousClassVotes } from './votes-saved-in-lecture.ts'
import { getCurrentPollQuestion } from './broadcast-to-students.ts'
import { closeVotingRoom, getVoteCounts, clearRoomResults, useLecturerRoomStore } from './room-store.ts'
import { describeRoomProblem } from './room-errors.ts'
import { SendExerciseForm } from './SendExerciseForm.tsx'
import { strings } from './strings.ts'

const closePanel = () => useUiStore.getState().openDrawer(null)

export function LiveVotingPanel() {
  const { lecturer, isCountingHands, asked, exercises } = useLecturerRoomStore()
  const problem = useLecturerRoomStore(describeRoomProblem)
  const hasResults = asked.length + exercises.length > 0
  return (
    <SideDrawer title={strings.title()} onClose={closePanel}>
      <div className="mb-6 flex flex-col items-start gap-3">
        {lecturer?.isOwn ? <OpenRoomStatus lecturer={lecturer} /> : <CreateVotingRoomForm onOpen={closePanel} />}
        <output className="text-14 font-semibold empty:hidden">{problem}</output>
      </div>
      <label className="flex min-h-11 items-center gap-3 font-semibold">
        <input
          type="checkbox"
          className="size-5"
          checked={isCountingHands}
          onChange={({ target }) => useLecturerRoomStore.setState({ isCountingHands: target.checked })}
        />
        {strings.hands()}
      </label>
      <p className="mb-8 text-14 text-muted">{strings.aboutHands()}</p>
      {exercises.length > 0 && (
        <TitledSection title={strings.exercises()}>
          <Button variant="outline" onClick={() => useUiStore.getState().openDrawer('grades')}>
            {strings.showGrades()}
          </Button>
          <p className="mt-2 text-14 text-muted">{strings.aboutGrades()}</p>
        </TitledSection>
      )}
      {lecturer?.isOwn && <SendExerciseForm onSent={closePanel} />}
      <VoteResults />
      {hasResults && !lecturer && (
        <Button variant="link" className="text-14" onClick={clearRoomResults}>
          {strings.clearResults()}
        </Button>
      )}
    </SideDrawer>
  )
}

function OpenRoomStatus({ lecturer: { code, inbox, dropped } }: { lecturer: LecturerSessionState }) {
  const isCodeVisible = useLecturerRoomStore((state) => state.isCodeVisible)
  const toggleCode = () => {
    useLecturerRoomStore.setState({ isCodeVisible: !isCodeVisible })
    closePanel()
  }
  return (
    <>
      <p>
        <span className="me-3 font-mono text-28 font-bold">{shortRoomCode(code)}</span>
        {strings.phones({ count: inbox.connected.size })}
      </p>
      {inbox.connected.size === 0 && <p className="text-14 text-muted">{strings.networkTips()}</p>}
      {dropped > 0 && <p className="text-14">{roomStrings.dropped({ count: dropped })}</p>}
      <div className="flex flex-wrap gap-2">
        <Button variant="outline" onClick={toggleCode}>
          {isCodeVisible ? strings.hideCode() : strings.showCode()}
        </Button>
        <Button variant="outline" onClick={closeVotingRoom}>
          {strings.close()}
        </Button>
      </div>
    </>
  )
}

/** Lists the results of past votes. An open vote is hidden, because the audience can see this panel. */
function VoteResults() {
  const { asked, inbox } = useLecturerRoomStore()
  const lecture = useLecturePosition((position) => position.lecture)
  usePlayerState()
  const current = getCurrentPollQuestion(useWorkspace())
  const answered = asked.filter((question) => sum(getVoteCounts(question, inbox)) > 0)
  if (answered.length === 0) return null
  return (
    <TitledSection title={strings.questions()}>
      {answered.map((question) => (
        <div key={question.id} className="mb-4 text-14">
          <p className="mb-1 font-bold">{translate(question.stop.ask ?? '')}</p>
          {current?.isOpen && current.asked.id === question.id ? (
            <p className="text-muted">{strings.isOpen()}</p>
          ) : (
            <PollResultsBarChart
              options={question.stop.options ?? []}
              counts={getVoteCounts(question, inbox)}
              previous={getPreviousClassVotes(question)}
            />
          )}
        </div>
      ))}
      {lecture && answered.some((question) => isQuestionFromLecture(lecture, question)) ? (
        <>
          <Button variant="outline" onClick={() => void saveVotesToLecture(lecture)}>
            {strings.save()}
          </Button>
          <p className="mt-2 text-14 text-muted">{strings.aboutSaving()}</p>
        </>
      ) : (
        <p className="text-14 text-muted">{strings.onlyInLecture()}</p>
      )}
    </TitledSection>
  )
}
