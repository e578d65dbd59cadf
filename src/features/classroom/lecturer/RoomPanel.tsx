import { shortRoomCode } from '../../../runtime/classroom/room-code.ts'
import type { LecturerState } from '../../../runtime/classroom/lecturer.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { DrawerPanel } from '../../../ui/components/DrawerPanel.tsx'
import { Section } from '../../../ui/components/Section.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { usePlayerState, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { translate } from '../../../lib/i18n.ts'
import { useLecturePosition } from '../../../ui/state/lecture-position.ts'
import { VoteChart, sumVotes } from '../VoteChart.tsx'
import { strings as roomStrings } from '../strings.ts'
import { OpenRoomForm } from './OpenRoomForm.tsx'
import { isAskedInLecture, saveVotes, getPreviousVotes } from './recorded-votes.ts'
import { getCurrentQuestion } from './broadcast-workspace.ts'
import { closeRoom, getVoteCounts, clearRoomResults, useRoom } from './room-store.ts'
import { describeRoomProblem } from './room-errors.ts'
import { strings } from './strings.ts'

const closePanel = () => useUi.getState().openDrawer(null)

export function RoomPanel() {
  const { lecturer, isCountingHands, asked, exercises } = useRoom()
  const problem = useRoom(describeRoomProblem)
  const hasResults = asked.length + exercises.length > 0
  return (
    <DrawerPanel title={strings.title()} onClose={closePanel}>
      <div className="mb-6 flex flex-col items-start gap-3">
        {lecturer?.isOwn ? <OpenRoomStatus lecturer={lecturer} /> : <OpenRoomForm onOpen={closePanel} />}
        <output className="text-14 font-semibold empty:hidden">{problem}</output>
      </div>
      <label className="flex min-h-11 items-center gap-3 font-semibold">
        <input
          type="checkbox"
          className="size-5"
          checked={isCountingHands}
          onChange={({ target }) => useRoom.setState({ isCountingHands: target.checked })}
        />
        {strings.hands()}
      </label>
      <p className="mb-8 text-14 text-muted">{strings.aboutHands()}</p>
      {exercises.length > 0 && (
        <Section title={strings.exercises()}>
          <Button variant="outline" onClick={() => useUi.getState().openDrawer('marks')}>
            {strings.showGrades()}
          </Button>
          <p className="mt-2 text-14 text-muted">{strings.aboutGrades()}</p>
        </Section>
      )}
      <VoteResults />
      {hasResults && !lecturer && (
        <Button variant="link" className="text-14" onClick={clearRoomResults}>
          {strings.clearResults()}
        </Button>
      )}
    </DrawerPanel>
  )
}

function OpenRoomStatus({ lecturer: { code, inbox, dropped } }: { lecturer: LecturerState }) {
  const isCodeVisible = useRoom((state) => state.isCodeVisible)
  const toggleCode = () => {
    useRoom.setState({ isCodeVisible: !isCodeVisible })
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
        <Button variant="outline" onClick={closeRoom}>
          {strings.close()}
        </Button>
      </div>
    </>
  )
}

/** Lists the results of past votes. An open vote is hidden, because the audience can see this panel. */
function VoteResults() {
  const { asked, inbox } = useRoom()
  const lecture = useLecturePosition((position) => position.lecture)
  usePlayerState()
  const current = getCurrentQuestion(useWorkspace())
  const answered = asked.filter((question) => sumVotes(getVoteCounts(question, inbox)) > 0)
  if (answered.length === 0) return null
  return (
    <Section title={strings.questions()}>
      {answered.map((question) => (
        <div key={question.id} className="mb-4 text-14">
          <p className="mb-1 font-bold">{translate(question.stop.ask ?? '')}</p>
          {current?.isOpen && current.asked.id === question.id ? (
            <p className="text-muted">{strings.isOpen()}</p>
          ) : (
            <VoteChart
              options={question.stop.options ?? []}
              counts={getVoteCounts(question, inbox)}
              previous={getPreviousVotes(question)}
            />
          )}
        </div>
      ))}
      {lecture && answered.some((question) => isAskedInLecture(lecture, question)) ? (
        <>
          <Button variant="outline" onClick={() => void saveVotes(lecture)}>
            {strings.save()}
          </Button>
          <p className="mt-2 text-14 text-muted">{strings.aboutSaving()}</p>
        </>
      ) : (
        <p className="text-14 text-muted">{strings.onlyInLecture()}</p>
      )}
    </Section>
  )
}
