import { classroomLimits } from '../../../runtime/classroom/messages.ts'
import { isSubmissionReceived, type StudentPhoneState } from '../../../runtime/classroom/student-state-machine.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { useWorkspace } from '../../../ui/state/usePlayer.ts'
import { findRoomExercise } from './open-exercise.ts'
import { useStudentPhoneStore } from './phone-store.ts'
import { strings } from './strings.ts'

/** Says whether the last submission for an exercise has arrived. `link` is the student's current work. */
export function describeSubmissionStatus(
  phone: StudentPhoneState,
  exerciseId: number,
  link: string,
): string | undefined {
  const last = phone.session.handIns.find(({ exercise }) => exercise === exerciseId)
  if (!last) return undefined
  if (isSubmissionReceived(phone, last)) return last.link === link ? strings.received() : strings.receivedEarlier()
  if (phone.status === 'over') return strings.notReceived()
  return phone.status === 'joined' ? strings.sending() : `${strings.offline()} ${strings.sending()}`
}

/** A button that sends a student's solution (`link`) to the lecturer, and shows whether it has arrived. */
export function SubmitToRoomButton({ link }: { link: string }) {
  const exercise = findRoomExercise(useWorkspace())
  const { phone, client } = useStudentPhoneStore()
  if (!phone || !client || !exercise) return null
  if (link.length > classroomLimits.link) return <p className="mb-5 text-14">{strings.tooLong()}</p>
  const last = phone.session.handIns.find((submission) => submission.exercise === exercise.id)
  const isOver = phone.status === 'over'
  const submit = () => client.send({ type: 'submit', submission: { exercise: exercise.id, link } })
  return (
    <div className="mb-5 flex flex-col gap-2">
      {!isOver && (
        <Button variant={last?.link === link ? 'outline' : 'filled'} className="min-h-12" onClick={submit}>
          {last ? strings.resubmit() : strings.submit()}
        </Button>
      )}
      <output className="text-14 font-semibold">{describeSubmissionStatus(phone, exercise.id, link)}</output>
      {!last && <p className="text-14 text-muted">{isOver ? strings.roomClosed() : strings.nameIsOptional()}</p>}
    </div>
  )
}
