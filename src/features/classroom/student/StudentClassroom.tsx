import { useEffect } from 'react'
import { shortRoomCode } from '../../../runtime/classroom/room-code.ts'
import type { PhoneState } from '../../../runtime/classroom/student.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { useStableCallback } from '../../../ui/hooks/useStableCallback.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import { useOpener, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { openRoomExercise, useFollowLecturer } from './follow-lecturer.ts'
import { RoomPage } from './RoomPage.tsx'
import { startRoomSession, usePhone, useStudentView } from './phone-store.ts'
import { strings } from './strings.ts'
import '../room.css'

/** The student's classroom UI: either the full room page or a status bar below the simulator. */
export function StudentClassroom() {
  const { phone, isInOtherTab } = usePhone()
  const isInFront = useStudentView((view) => view.isInFront)
  useEffect(startRoomSession, [])
  useFollowLecturer()
  useAutoNavigate(phone)
  const canShowSimulator = phone && phone.status !== 'noLecturer' && !isInOtherTab
  return isInFront || !canShowSimulator ? <RoomPage /> : <RoomStatusBar phone={phone} />
}

/** Shows each new question and opens each new exercise once, unless the student has a drawer open. */
function useAutoNavigate(phone: PhoneState | null): void {
  const workspace = useWorkspace()
  const opener = useOpener()
  const { question, exercise, moment } = phone?.broadcast ?? {}
  const openQuestionId = question && !question.votes ? question.id : undefined
  useEffect(() => {
    if (openQuestionId !== undefined && useUi.getState().drawer === null)
      useStudentView.setState({ isInFront: true, isGivingWay: false })
  }, [openQuestionId])
  const isPlaying = moment?.isPlaying === true
  useEffect(() => {
    if (isPlaying && useStudentView.getState().lab === 'following') useStudentView.setState({ isInFront: false })
  }, [isPlaying])
  const startExercise = useStableCallback(() => {
    const isNew = exercise && useStudentView.getState().exercise?.id !== exercise.id
    if (isNew && useUi.getState().drawer === null) void openRoomExercise(exercise, workspace, opener)
  })
  const exerciseId = question ? undefined : exercise?.id
  useEffect(() => {
    if (exerciseId !== undefined) startExercise()
  }, [exerciseId, startExercise])
}

function RoomStatusBar({ phone: { session, status, broadcast } }: { phone: PhoneState }) {
  const isFollowing = useStudentView(({ lab }) => lab === 'following')
  const isAsked = broadcast?.question !== undefined && !broadcast.question.votes
  const statusText = isAsked ? strings.questionOpen() : isFollowing ? strings.following() : strings.ownRun()
  const name = strings.bar({ code: shortRoomCode(session.code) })
  return (
    <aside aria-label={name} className="room-line">
      <output className="min-w-0 flex-1 leading-tight">
        {status === 'joined' ? statusText : status === 'over' ? strings.roomClosed() : strings.offline()}
      </output>
      {isFollowing && status !== 'over' && (
        <Button onClick={() => useStudentView.setState({ lab: 'taking' })}>{strings.stopFollowing()}</Button>
      )}
      <Button variant={isAsked ? 'filled' : 'outline'} onClick={() => useStudentView.setState({ isInFront: true })}>
        {isAsked ? strings.vote() : name}
      </Button>
    </aside>
  )
}
