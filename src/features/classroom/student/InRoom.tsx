import { useEffect } from 'react'
import { shortRoomCode } from '../../../runtime/classroom/room-code.ts'
import type { PhoneState } from '../../../runtime/classroom/student.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { useStableCallback } from '../../../ui/hooks/useStableCallback.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import { useOpener, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { doExercise, useFollowing } from './lab.ts'
import { RoomPage } from './RoomPage.tsx'
import { takePart, usePhone, useView } from './store.ts'
import { strings } from './strings.ts'
import '../room.css'

/** A page that has come by a room's code: the room lies over the lab, or is a line below it. */
export function InRoom() {
  const { phone, isElsewhere } = usePhone()
  const isInFront = useView((view) => view.isInFront)
  useEffect(takePart, [])
  useFollowing()
  useLed(phone)
  const hasLab = phone && phone.status !== 'nobody' && !isElsewhere
  return isInFront || !hasLab ? <RoomPage /> : <Line phone={phone} />
}

/** A question comes to the front, and an exercise opens, once each. Whoever is writing in a drawer is left alone. */
function useLed(phone: PhoneState | null): void {
  const work = useWorkspace()
  const opener = useOpener()
  const { question, exercise, moment } = phone?.broadcast ?? {}
  const asked = question && !question.votes ? question.id : undefined
  useEffect(() => {
    if (asked !== undefined && useUi.getState().drawer === null)
      useView.setState({ isInFront: true, isGivingWay: false })
  }, [asked])
  const isPlaying = moment?.isPlaying === true
  useEffect(() => {
    if (isPlaying && useView.getState().lab === 'following') useView.setState({ isInFront: false })
  }, [isPlaying])
  const begin = useStableCallback(() => {
    const isNew = exercise && useView.getState().exercise?.id !== exercise.id
    if (isNew && useUi.getState().drawer === null) void doExercise(exercise, work, opener)
  })
  const set = question ? undefined : exercise?.id
  useEffect(() => {
    if (set !== undefined) begin()
  }, [set, begin])
}

function Line({ phone: { session: seat, status, broadcast: said } }: { phone: PhoneState }) {
  const isFollowing = useView(({ lab }) => lab === 'following')
  const isAsked = said?.question !== undefined && !said.question.votes
  const here = isAsked ? strings.isAsked() : isFollowing ? strings.following() : strings.own()
  const name = strings.bar({ code: shortRoomCode(seat.code) })
  return (
    <aside aria-label={name} className="room-line">
      <output className="min-w-0 flex-1 leading-tight">
        {status === 'in' ? here : status === 'over' ? strings.over() : strings.offline()}
      </output>
      {isFollowing && status !== 'over' && (
        <Button onClick={() => useView.setState({ lab: 'taking' })}>{strings.stopFollowing()}</Button>
      )}
      <Button variant={isAsked ? 'filled' : 'outline'} onClick={() => useView.setState({ isInFront: true })}>
        {isAsked ? strings.vote() : name}
      </Button>
    </aside>
  )
}
