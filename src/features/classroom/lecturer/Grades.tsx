import { useEffect, useState } from 'react'
import type { LecturePart } from '../../../runtime/lecture/lecture.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { FullPageDialog } from '../../../ui/components/FullPageDialog.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { translate } from '../../../lib/i18n.ts'
import { ToastBar } from '../../../ui/notifications/ToastBar.tsx'
import { SubmissionTable } from '../../lecture/exercise/SubmissionTable.tsx'
import { openHandIns, replaceHandIns, useHandIns } from '../../lecture/exercise/submissions-store.ts'
import { complain } from '../../share/open.ts'
import { recount, useRoom } from './store.ts'
import { strings } from './strings.ts'

const close = () => useUi.getState().openDrawer(null)

/** What the hall has handed in, judged and listed as links from a mail are. */
export function Grades() {
  const exercises = useRoom((room) => room.exercises)
  return (
    <FullPageDialog
      label={strings.marks()}
      title={strings.marks()}
      onClose={close}
      actions={
        <Button className="ms-auto" aria-label={strings.closeMarks()} aria-keyshortcuts="Escape" onClick={close}>
          <Icon name="close" />
        </Button>
      }
    >
      {exercises.map(({ id, part }) => (
        <OfExercise key={id} id={id} part={part} />
      ))}
      <ToastBar />
    </FullPageDialog>
  )
}

function OfExercise({ id, part }: { id: number; part: LecturePart }) {
  const key = `room ${id}`
  const links = useRoom(({ box }) => box.submissions.get(id))
  const { rows = [], given } = useHandIns(({ all }) => all[key]) ?? {}
  useEffect(() => {
    openHandIns({ key, part }).catch(complain)
  }, [key, part])
  useEffect(() => {
    if (given)
      replaceHandIns(
        key,
        [...(links?.values() ?? [])].map(({ link }) => link),
      )
  }, [key, given, links])
  const [isAsking, setAsking] = useState(false)
  const clear = () => {
    recount(id)
    setAsking(false)
  }
  const goal = translate(part.goal?.say ?? '')
  return (
    <section aria-label={goal} className="mx-auto w-full max-w-300 px-4 py-6 laptop:px-6">
      <h2 className="text-20 font-bold">{goal}</h2>
      <output className="block font-semibold">{isAsking && strings.reallyClear()}</output>
      {!links?.size && <p className="mt-2 text-muted">{strings.noneYet()}</p>}
      {given && rows.length > 0 && (
        <SubmissionTable
          rows={rows}
          given={given}
          drawer="marks"
          onClear={() => (isAsking ? clear() : setAsking(true))}
        />
      )}
    </section>
  )
}
