import { inputLimits } from '../../../core/engine/input-limits.ts'
import { locateAllStops } from '../../../runtime/player/sync.ts'
import { TextArea } from '../../../ui/components/TextArea.tsx'
import { StopList } from '../../stop-editor/StopList.tsx'
import { Button } from '../../../ui/components/Button.tsx'
import { Select } from '../../../ui/components/Select.tsx'
import { useOpener, usePlayer, usePlayerState, WorkspaceContext } from '../../../ui/state/usePlayer.ts'
import { Exercise } from '../exercise/Exercise.tsx'
import { type PlacedPart, changePart } from './store.ts'
import { useUnfolded, fold, playing } from './expand-part.ts'
import { strings } from './strings.ts'
import { createRewoundWorkspace } from '../../../ui/state/workspace-helpers.ts'
import { prepare } from '../../stop-editor/store.ts'
import { markKept } from '../../saved-work/unsaved.ts'
import { linkTo } from '../../share/linkTo.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import type { WorkspaceOpener, Workspace } from '../../../ui/state/workspace.ts'
import { learn } from '../part-info.ts'
import { openPart } from '../open-part.ts'

interface UnfoldedProps {
  readonly place: PlacedPart
  readonly title: string
  readonly onFold: () => void
}

const NOTE_LONGEST = inputLimits.paragraphChars

/** All that can be changed of a part without its stage: what it says and asks, what belongs to the lecture, and a note. */
export function PartDetails({ place, title, onFold }: UnfoldedProps) {
  const { key, part } = place
  const opener = useOpener()
  const work = useUnfolded((unfolded) => unfolded.work)
  const write = (note: string) =>
    changePart(key, ({ note: _note, ...before }) => (note === '' ? before : { ...before, note }))
  return (
    <div data-unfolded className="mt-2 border-t border-line px-2 pt-3">
      {work ? (
        <WorkspaceContext value={work}>
          <StopList isAlone />
          <Stretch place={place} />
          <Exercise place={place} />
        </WorkspaceContext>
      ) : (
        <p className="py-3 text-14 text-muted">{strings.loading()}</p>
      )}
      <TextArea
        label={strings.note()}
        hint={strings.noteHint()}
        maxLength={NOTE_LONGEST}
        value={part.note ?? ''}
        onChange={write}
      />
      <div className="mt-3 flex flex-wrap items-center justify-between gap-2">
        <Button variant="link" className="text-14" onClick={() => void changeOnStage(place, title, opener)}>
          {strings.onStage()}
        </Button>
        <Button variant="outline" onClick={onFold}>
          {strings.done()}
        </Button>
      </div>
    </div>
  )
}

/** From which stop to which it belongs to the lecture. */
function Stretch({ place: { key, part } }: { place: PlacedPart }) {
  const player = usePlayer()
  usePlayerState()
  const last = locateAllStops(player.run()).length
  if (last < 2) return null
  const numbers = Array.from({ length: last }, (_, at) => at + 1)
  const from = Math.min(part.from ?? 1, last)
  const to = Math.min(part.to ?? last, last)
  /** What is whole says nothing of it, so that a stop that comes later belongs to it too. */
  const choose = (first: number, end: number) =>
    changePart(key, ({ from: _from, to: _to, ...before }) => ({
      ...before,
      ...(first > 1 && { from: first }),
      ...(end < last && { to: end }),
    }))
  const optionsOf = (first: number, end: number) =>
    numbers.slice(first - 1, end).map((number) => ({ id: String(number), title: String(number) }))
  return (
    <div className="mb-3 flex flex-wrap items-center gap-2">
      <Select
        label={strings.from()}
        options={optionsOf(1, to)}
        value={String(from)}
        onChange={(chosen) => choose(Number(chosen), to)}
      />
      <Select
        label={strings.to()}
        options={optionsOf(from, last)}
        value={String(to)}
        onChange={(chosen) => choose(from, Number(chosen))}
      />
    </div>
  )
}

/** Opens a part on the page, where everything can be done with it; one button brings it back. */
async function changeOnStage({ key, part }: PlacedPart, title: string, opener: WorkspaceOpener): Promise<void> {
  await fold()
  const toLecture = () => useUi.getState().openDrawer('lecture')
  const takeBack = async (work: Workspace) => {
    const plays = await learn({ run: await linkTo(createRewoundWorkspace(work)) })
    changePart(key, (before) => playing(before, plays))
    // It is kept with the lecture.
    markKept(work)
    toLecture()
  }
  useUi.getState().openDrawer(null)
  await opener.workspace(async () => {
    const work = await openPart({ ...part, from: 1 })
    const actions = [
      { label: strings.takeBack(), onClick: () => void takeBack(work) },
      { label: strings.leaveIt(), onClick: toLecture },
    ]
    return { ...work, notice: { text: strings.isOnStage({ title }), actions } }
  })
  prepare()
}
