import { shortRoomCode } from '../../../runtime/classroom/room-code.ts'
import type { LecturerState } from '../../../runtime/classroom/lecturer.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { DrawerPanel } from '../../../ui/components/DrawerPanel.tsx'
import { Section } from '../../../ui/components/Section.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { usePlayerState, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { translate } from '../../../lib/i18n.ts'
import { useLecturePosition } from '../../../ui/state/lecture-position.ts'
import { Bars, sumOf } from '../Bars.tsx'
import { strings as room } from '../strings.ts'
import { OpenRoomForm } from './OpenRoomForm.tsx'
import { isAskedIn, saveVotes, votesBefore } from './save.ts'
import { questionOf } from './broadcast.ts'
import { closeRoom, countsAt, forgetResults, useRoom } from './store.ts'
import { troubleText } from './errors.ts'
import { strings } from './strings.ts'

const closePanel = () => useUi.getState().openDrawer(null)

/** Where a room is opened and closed, and what has come of it. */
export function RoomPanel() {
  const { lecturer, isCountingHands, asked, exercises } = useRoom()
  const trouble = useRoom(troubleText)
  const hasResults = asked.length + exercises.length > 0
  return (
    <DrawerPanel title={strings.title()} onClose={closePanel}>
      <div className="mb-6 flex flex-col items-start gap-3">
        {lecturer?.isOwn ? <Open lecturer={lecturer} /> : <OpenRoomForm onOpen={closePanel} />}
        <output className="text-14 font-semibold empty:hidden">{trouble}</output>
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
            {strings.showMarks()}
          </Button>
          <p className="mt-2 text-14 text-muted">{strings.aboutMarks()}</p>
        </Section>
      )}
      <Votes />
      {hasResults && !lecturer && (
        <Button variant="link" className="text-14" onClick={forgetResults}>
          {strings.forget()}
        </Button>
      )}
    </DrawerPanel>
  )
}

function Open({ lecturer: { code, inbox: box, dropped } }: { lecturer: LecturerState }) {
  const isCodeUp = useRoom((now) => now.isCodeUp)
  const toggleCode = () => {
    useRoom.setState({ isCodeUp: !isCodeUp })
    closePanel()
  }
  return (
    <>
      <p>
        <span className="me-3 font-mono text-28 font-bold">{shortRoomCode(code)}</span>
        {strings.phones({ count: box.connected.size })}
      </p>
      {box.connected.size === 0 && <p className="text-14 text-muted">{strings.waysOut()}</p>}
      {dropped > 0 && <p className="text-14">{room.dropped({ count: dropped })}</p>}
      <div className="flex flex-wrap gap-2">
        <Button variant="outline" onClick={toggleCode}>
          {isCodeUp ? strings.hideCode() : strings.showCode()}
        </Button>
        <Button variant="outline" onClick={closeRoom}>
          {strings.close()}
        </Button>
      </div>
    </>
  )
}

/** Of an open vote nothing is shown here either: the hall sees this panel, too. */
function Votes() {
  const { asked, box } = useRoom()
  const lecture = useLecturePosition((going) => going.lecture)
  usePlayerState()
  const present = questionOf(useWorkspace())
  const answered = asked.filter((each) => sumOf(countsAt(each, box)) > 0)
  if (answered.length === 0) return null
  return (
    <Section title={strings.questions()}>
      {answered.map((each) => (
        <div key={each.id} className="mb-4 text-14">
          <p className="mb-1 font-bold">{translate(each.stop.ask ?? '')}</p>
          {present?.isOpen && present.asked.id === each.id ? (
            <p className="text-muted">{strings.isOpen()}</p>
          ) : (
            <Bars options={each.stop.options ?? []} counts={countsAt(each, box)} before={votesBefore(each)} />
          )}
        </div>
      ))}
      {lecture && answered.some((each) => isAskedIn(lecture, each)) ? (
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
