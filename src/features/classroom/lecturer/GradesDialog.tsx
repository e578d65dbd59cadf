import { useEffect, useState } from 'react'
import type { LecturePart } from '../../../runtime/lecture/lecture.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { FullPageDialog } from '../../../ui/components/FullPageDialog.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { translate } from '../../../lib/i18n.ts'
import { ToastBar } from '../../../ui/notifications/ToastBar.tsx'
import { SubmissionTable } from '../../lecture/exercise/SubmissionTable.tsx'
import { openSubmissions, replaceSubmissions, useSubmissions } from '../../lecture/exercise/submissions-store.ts'
import { showOpenError } from '../../share/open-link.ts'
import { recountResponses, useRoom } from './room-store.ts'
import { strings } from './strings.ts'

const close = () => useUi.getState().openDrawer(null)

export function GradesDialog() {
  const exercises = useRoom((room) => room.exercises)
  return (
    <FullPageDialog
      label={strings.grades()}
      title={strings.grades()}
      onClose={close}
      actions={
        <Button className="ms-auto" aria-label={strings.closeGrades()} aria-keyshortcuts="Escape" onClick={close}>
          <Icon name="close" />
        </Button>
      }
    >
      {exercises.map(({ id, part }) => (
        <ExerciseGrades key={id} id={id} part={part} />
      ))}
      <ToastBar />
    </FullPageDialog>
  )
}

function ExerciseGrades({ id, part }: { id: number; part: LecturePart }) {
  const key = `room ${id}`
  const links = useRoom(({ inbox }) => inbox.submissions.get(id))
  const { rows = [], basePlan } = useSubmissions(({ byPart }) => byPart[key]) ?? {}
  useEffect(() => {
    openSubmissions({ key, part }).catch(showOpenError)
  }, [key, part])
  useEffect(() => {
    if (basePlan)
      replaceSubmissions(
        key,
        [...(links?.values() ?? [])].map(({ link }) => link),
      )
  }, [key, basePlan, links])
  const [isConfirming, setConfirming] = useState(false)
  const clear = () => {
    recountResponses(id)
    setConfirming(false)
  }
  const goal = translate(part.goal?.say ?? '')
  return (
    <section aria-label={goal} className="mx-auto w-full max-w-300 px-4 py-6 laptop:px-6">
      <h2 className="text-20 font-bold">{goal}</h2>
      <output className="block font-semibold">{isConfirming && strings.confirmClear()}</output>
      {!links?.size && <p className="mt-2 text-muted">{strings.noSubmissions()}</p>}
      {basePlan && rows.length > 0 && (
        <SubmissionTable
          rows={rows}
          basePlan={basePlan}
          drawer="marks"
          onClear={() => (isConfirming ? clear() : setConfirming(true))}
        />
      )}
    </section>
  )
}
