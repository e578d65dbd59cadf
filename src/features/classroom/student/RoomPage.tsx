import { useEffect, useMemo, useRef, type ReactNode } from 'react'
import { SHORT_CODE_LENGTH, shortRoomCode } from '../../../runtime/classroom/room-code.ts'
import { getCurrentChoice, isVoteCounted, type PhoneState } from '../../../runtime/classroom/student.ts'
import { decodeQuestionLink } from '../../../runtime/classroom/question.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Logo } from '../../../ui/components/Icon.tsx'
import { Modal } from '../../../ui/components/FullPageDialog.tsx'
import { useOpener, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { translate } from '../../../lib/i18n.ts'
import { brokerConfig, roomParam } from '../room-config.ts'
import { strings as roomStrings } from '../strings.ts'
import { Ballot, VoteOutcome } from './Ballot.tsx'
import { JoinForm } from './JoinForm.tsx'
import { openRoomExercise, isExerciseWorkspace } from './follow-lecturer.ts'
import { joinRoom, leaveRoom, usePhone, useStudentView } from './phone-store.ts'
import { strings } from './strings.ts'

export function RoomPage() {
  const { phone, isInOtherTab } = usePhone()
  const isJoined = phone?.broadcast && phone.status !== 'over' && !isInOtherTab
  return (
    <Modal
      aria-label={strings.page()}
      className="flex-col overflow-y-auto bg-bg text-ink open:flex"
      onClose={() => (isJoined ? useStudentView.setState({ isInFront: false }) : leaveRoom())}
    >
      <header className="flex min-h-13 shrink-0 items-center gap-3 border-b border-line pe-2 ps-4">
        <Logo />
        <p className="flex-1 font-mono text-20 font-bold">{phone?.broadcast && shortRoomCode(phone.session.code)}</p>
        <Button className="text-14" onClick={leaveRoom}>
          {strings.leave()}
        </Button>
      </header>
      <div className="mx-auto flex w-full max-w-160 flex-1 flex-col gap-4 p-4">
        {phone && isInOtherTab ? (
          <FocusedHeading text={strings.inOtherTab()}>
            <Button variant="filled" onClick={() => joinRoom(phone.session.code)}>
              {strings.switchToThisTab()}
            </Button>
          </FocusedHeading>
        ) : phone?.status === 'over' ? (
          <FocusedHeading text={strings.roomClosed()}>
            <Button variant="filled" onClick={leaveRoom}>
              {strings.openSimulator()}
            </Button>
          </FocusedHeading>
        ) : isJoined ? (
          <RoomContent phone={phone} />
        ) : (
          <JoinForm phone={phone} />
        )}
      </div>
    </Modal>
  )
}

/** A heading that takes the focus whenever `text` changes, so that screen readers announce it. */
function FocusedHeading({ text, children }: { text: string; children?: ReactNode }) {
  const heading = useRef<HTMLHeadingElement>(null)
  // oxlint-disable-next-line react/exhaustive-effect-dependencies -- refocus whenever the text changes
  useEffect(() => heading.current?.focus(), [text])
  return (
    <>
      <h1 ref={heading} tabIndex={-1} className="text-24 leading-tight font-bold outline-none">
        {text}
      </h1>
      {children}
    </>
  )
}

/** True if the room was joined by short code on an external broker, which may have no access rules. */
const isSpoofable = () => brokerConfig?.isEmbedded === false && roomParam.read()?.length === SHORT_CODE_LENGTH

function RoomContent({ phone }: { phone: PhoneState }) {
  const { status, broadcast, dropped } = phone
  const { link, votes } = broadcast?.question ?? {}
  const stop = useMemo(() => (link === undefined ? undefined : decodeQuestionLink(link)), [link])
  const choice = getCurrentChoice(phone)
  const isVoting = stop !== undefined && !votes
  const problem =
    status === 'joined' ? undefined : status === 'lecturerOffline' ? strings.lecturerAway() : strings.connectionLost()
  return (
    <FocusedHeading text={stop ? translate(stop.ask ?? '') : strings.waiting()}>
      {!stop && <p className="text-18 text-muted">{strings.aboutWaiting()}</p>}
      {!stop && isSpoofable() && <p className="text-14 text-muted">{strings.typedCodeWarning()}</p>}
      {isVoting && <p className="-mt-2 text-14 text-muted">{translate(stop.say)}</p>}
      {isVoting && <Ballot stop={stop} choice={choice} />}
      {stop && votes && <VoteOutcome stop={stop} votes={votes} choice={choice} />}
      {votes && choice !== undefined && !isVoteCounted(phone) && (
        <p className="text-14 font-semibold">{strings.notCounted()}</p>
      )}
      <output className={`text-center text-14 font-semibold ${problem ? '' : 'text-muted'}`}>
        {problem ?? (isVoting && (choice === undefined ? strings.anonymousHint() : strings.sent()))}
      </output>
      <RoomActions phone={phone} isVoting={isVoting} />
      {dropped > 0 && <p className="text-13 text-muted">{roomStrings.dropped({ count: dropped })}</p>}
    </FocusedHeading>
  )
}

/** Buttons that open the simulator. During a vote they offer no new run, which would reveal the answer. */
function RoomActions({ phone, isVoting }: { phone: PhoneState; isVoting: boolean }) {
  const workspace = useWorkspace()
  const opener = useOpener()
  const hasOwnRun = useStudentView(({ lab }) => lab === 'own')
  const lastExercise = useStudentView((view) => view.exercise)
  // The last exercise can be submitted for as long as the room is open.
  const { part, exercise = lastExercise, question } = phone.broadcast ?? {}
  const simulatorAction = (name: string, lab: 'taking' | 'following') => ({
    name,
    onClick: () => useStudentView.setState({ isGivingWay: true, lab }),
  })
  const [takeOver, follow] = [
    simulatorAction(strings.tryYourself(), 'taking'),
    simulatorAction(strings.follow(), 'following'),
  ]
  const forward = [
    ...(exercise
      ? [{ name: strings.exercise(), onClick: () => void openRoomExercise(exercise, workspace, opener) }]
      : []),
    ...(part === undefined ? [] : question ? [takeOver, follow] : [follow]),
  ]
  const back = { name: strings.backToOwn(), onClick: () => useStudentView.setState({ isInFront: false }) }
  const isInExercise = exercise !== null && isExerciseWorkspace(workspace, exercise.link)
  const actions = [...(isVoting ? [] : forward), ...(hasOwnRun && (isVoting || !isInExercise) ? [back] : [])]
  return (
    <div className="mt-auto flex flex-col gap-2 empty:hidden">
      {actions.map(({ name, onClick }, index) => (
        <Button
          key={name}
          variant={index === 0 && !isVoting ? 'filled' : 'outline'}
          className="min-h-12 rounded-card!"
          onClick={onClick}
        >
          {name}
        </Button>
      ))}
    </div>
  )
}
