import { inputLimits } from '../../../core/engine/input-limits.ts'
import { locateAllStops } from '../../../runtime/player/sync.ts'
import { TextArea } from '../../../ui/components/TextArea.tsx'
import { StopList } from '../../stop-editor/StopList.tsx'
import { Button } from '../../../ui/components/Button.tsx'
import { Select } from '../../../ui/components/Select.tsx'
import { useOpener, usePlayer, usePlayerState, WorkspaceContext } from '../../../ui/state/usePlayer.ts'
import { ExerciseEditor } from '../exercise/ExerciseEditor.tsx'
import { type PartItem, updatePart } from './editor-store.ts'
import { useExpandedPart, collapsePart, withPartSource } from './expand-part.ts'
import { strings } from './strings.ts'
import { createRewoundWorkspace } from '../../../ui/state/workspace-helpers.ts'
import { showStopEditor } from '../../stop-editor/store.ts'
import { markSaved } from '../../saved-work/unsaved-changes.ts'
import { createWorkspaceLink } from '../../share/workspace-link.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import type { WorkspaceOpener, Workspace } from '../../../ui/state/workspace.ts'
import { preloadPartInfo } from '../part-info.ts'
import { openLecturePart } from '../open-part.ts'

interface PartDetailsProps {
  readonly item: PartItem
  readonly title: string
  readonly onCollapse: () => void
}

const MAX_NOTE_CHARS = inputLimits.paragraphChars

export function PartDetails({ item, title, onCollapse }: PartDetailsProps) {
  const { key, part } = item
  const opener = useOpener()
  const workspace = useExpandedPart((state) => state.workspace)
  const setNote = (note: string) =>
    updatePart(key, ({ note: _note, ...current }) => (note === '' ? current : { ...current, note }))
  return (
    <div data-unfolded className="mt-2 border-t border-line px-2 pt-3">
      {workspace ? (
        <WorkspaceContext value={workspace}>
          <StopList isStandalone />
          <StopRange item={item} />
          <ExerciseEditor item={item} />
        </WorkspaceContext>
      ) : (
        <p className="py-3 text-14 text-muted">{strings.loading()}</p>
      )}
      <TextArea
        label={strings.note()}
        hint={strings.noteHint()}
        maxLength={MAX_NOTE_CHARS}
        value={part.note ?? ''}
        onChange={setNote}
      />
      <div className="mt-3 flex flex-wrap items-center justify-between gap-2">
        <Button variant="link" className="text-14" onClick={() => void editOnStage(item, title, opener)}>
          {strings.editOnStage()}
        </Button>
        <Button variant="outline" onClick={onCollapse}>
          {strings.done()}
        </Button>
      </div>
    </div>
  )
}

function StopRange({ item: { key, part } }: { item: PartItem }) {
  const player = usePlayer()
  usePlayerState()
  const last = locateAllStops(player.run()).length
  if (last < 2) return null
  const numbers = Array.from({ length: last }, (_, index) => index + 1)
  const from = Math.min(part.from ?? 1, last)
  const to = Math.min(part.to ?? last, last)
  /** Sets the range of stops. Default bounds are omitted, so that stops added later are included. */
  const setRange = (first: number, end: number) =>
    updatePart(key, ({ from: _from, to: _to, ...current }) => ({
      ...current,
      ...(first > 1 && { from: first }),
      ...(end < last && { to: end }),
    }))
  const getOptions = (first: number, end: number) =>
    numbers.slice(first - 1, end).map((number) => ({ id: String(number), title: String(number) }))
  return (
    <div className="mb-3 flex flex-wrap items-center gap-2">
      <Select
        label={strings.from()}
        options={getOptions(1, to)}
        value={String(from)}
        onChange={(chosen) => setRange(Number(chosen), to)}
      />
      <Select
        label={strings.to()}
        options={getOptions(from, last)}
        value={String(to)}
        onChange={(chosen) => setRange(from, Number(chosen))}
      />
    </div>
  )
}

/** Opens a part in the simulator for editing, with a banner to apply or discard the changes. */
async function editOnStage({ key, part }: PartItem, title: string, opener: WorkspaceOpener): Promise<void> {
  await collapsePart()
  const toLecture = () => useUi.getState().openDrawer('lecture')
  const applyChanges = async (workspace: Workspace) => {
    const source = await preloadPartInfo({ run: await createWorkspaceLink(createRewoundWorkspace(workspace)) })
    updatePart(key, (current) => withPartSource(current, source))
    // The run is now saved as part of the lecture.
    markSaved(workspace)
    toLecture()
  }
  useUi.getState().openDrawer(null)
  await opener.workspace(async () => {
    const workspace = await openLecturePart({ ...part, from: 1 })
    const actions = [
      { label: strings.applyStageEdit(), onClick: () => void applyChanges(workspace) },
      { label: strings.discardStageEdit(), onClick: toLecture },
    ]
    return { ...workspace, notice: { text: strings.editingOnStage({ title }), actions } }
  })
  showStopEditor()
}
