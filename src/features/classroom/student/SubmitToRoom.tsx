import { classroomLimits } from '../../../runtime/classroom/messages.ts'
import { isSubmissionReceived } from '../../../runtime/classroom/student.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { useWorkspace } from '../../../ui/state/usePlayer.ts'
import { isExercise } from './lab.ts'
import { usePhone, useView } from './store.ts'
import { strings } from './strings.ts'

/** Where the exercise is that of the room: one tap in place of a mail, and word of its arrival. `link`: with name and reasons. */
export function SubmitToRoom({ link }: { link: string }) {
  const work = useWorkspace()
  const { phone, attending } = usePhone()
  const exercise = useView((view) => view.exercise)
  if (!phone || !attending || !exercise || !isExercise(work, exercise.link)) return null
  if (link.length > classroomLimits.link) return <p className="mb-5 text-14">{strings.tooLong()}</p>
  const last = phone.session.handIns.find((each) => each.exercise === exercise.id)
  const isOver = phone.status === 'over'
  const arrival = last?.link === link ? strings.received() : strings.receivedEarlier()
  const handIn = () => attending.send({ type: 'handIn', submission: { exercise: exercise.id, link } })
  return (
    <div className="mb-5 flex flex-col gap-2">
      {!isOver && (
        <Button variant={last?.link === link ? 'outline' : 'filled'} className="min-h-12" onClick={handIn}>
          {last && last.link !== link ? strings.handInAgain() : strings.handIn()}
        </Button>
      )}
      <output className="text-14 font-semibold">
        {last && (isSubmissionReceived(phone, last) ? arrival : isOver ? strings.notReceived() : strings.onItsWay())}
      </output>
      {!last && <p className="text-14 text-muted">{isOver ? strings.over() : strings.nameIsOptional()}</p>}
    </div>
  )
}
