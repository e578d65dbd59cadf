import { useEffect, useState, type ReactNode } from 'react'
import { FilePickerButton } from '../../ui/components/FilePickerButton.tsx'
import { Button } from '../../ui/components/Button.tsx'
import { SingleFieldForm } from '../../ui/components/SingleFieldForm.tsx'
import { SideDrawer } from '../../ui/components/SideDrawer.tsx'
import { TitledSection } from '../../ui/components/TitledSection.tsx'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { useWorkspaceOpener, useWorkspace, usePlayerState } from '../../ui/state/usePlayer.ts'
import {
  refreshSavedWork,
  deleteAutosave,
  downloadNamedSave,
  deleteNamedSave,
  renameNamedSave,
  downloadWorkspace,
  saveWorkspace,
} from './saved-work-actions.ts'
import { openAutosave, openNamedSave } from './restore-workspace.ts'
import type { AutosaveRecord, NamedSaveRecord } from './record-schemas.ts'
import { MAX_AUTOSAVES } from './autosave-slots.ts'
import { useSavedWork } from './saved-work-store.ts'
import { UnreadableSavesNotice } from './UnreadableSavesNotice.tsx'
import { InlineRenameField } from '../../ui/components/InlineRenameField.tsx'
import { getWorkspaceTitle } from '../../ui/state/workspace-title-and-demo-copy.ts'
import type { SavedWorkspaceRef, Workspace } from '../../ui/state/workspace.ts'
import { formatTimeAgo, formatSaveRunCountAndAge } from './relative-time.ts'
import { hasUserChanges, hasUnsavedChanges } from './unsaved-changes.ts'

export function SavedWorkPanel() {
  const openDrawer = useUiStore((ui) => ui.openDrawer)
  const named = useSavedWork((state) => state.named)
  const unreadable = useSavedWork((state) => state.unreadable)
  useEffect(() => {
    void refreshSavedWork()
    // Another tab may have changed the records.
    const onFocus = () => void refreshSavedWork()
    addEventListener('focus', onFocus)
    return () => removeEventListener('focus', onFocus)
  }, [])
  return (
    <SideDrawer title="Saved work" onClose={() => openDrawer(null)}>
      <TitledSection title="Current work">
        <SaveForm />
      </TitledSection>
      <TitledSection title="Named saves">
        {named.length === 0 && <p className="text-14 text-muted">Nothing saved yet.</p>}
        <ul>
          {named.map((record) => (
            <NamedRow key={record.id} named={record} />
          ))}
        </ul>
        <UnreadableSavesNotice storeName="works" records={unreadable} refresh={refreshSavedWork} />
      </TitledSection>
      <AutosaveList />
      <TitledSection title="Open from a file">
        <p className="mb-2 text-14 text-muted">
          Open saved work, a scenario or a lecture. You can also drop the file anywhere on the page.
        </p>
        <FilePickerButton variant="outline" label="Saved work or scenario file">
          Open a file…
        </FilePickerButton>
      </TitledSection>
      <p className="text-14 text-muted">
        Your work is stored only in this browser, and nothing is uploaded. Clearing your browser data deletes it, so
        save important work as a file.
      </p>
    </SideDrawer>
  )
}

function AutosaveList() {
  const autosaves = useSavedWork((state) => state.orphaned)
  if (autosaves.length === 0) return null
  return (
    <TitledSection title="Autosaves">
      <p className="mb-2 text-14 text-muted">{`Your work is autosaved when you close a tab or open something else. The ${MAX_AUTOSAVES} most recent autosaves are kept.`}</p>
      <ul>
        {autosaves.map((slot) => (
          <AutosaveRow key={slot.id} slot={slot} />
        ))}
      </ul>
    </TitledSection>
  )
}

interface RowProps {
  readonly record: Pick<AutosaveRecord, 'runs' | 'savedAt'>
  readonly isCurrent?: boolean
  readonly children: ReactNode
  readonly actions: readonly { readonly label: string; readonly text: string; readonly onClick: () => void }[]
}

const Row = ({ record, isCurrent = false, children, actions }: RowProps) => (
  <li className={`mb-2 rounded-card border-[1.5px] px-3 pt-2 pb-1 ${isCurrent ? 'border-ink' : 'border-line'}`}>
    {children}
    <p className="text-14 text-muted">{formatSaveRunCountAndAge(record)}</p>
    <div className="-ms-1 flex flex-wrap gap-x-3">
      {actions.map(({ label, text, onClick }) => (
        <Button key={label} variant="link" className="text-14" aria-label={label} onClick={onClick}>
          {text}
        </Button>
      ))}
    </div>
  </li>
)

function useOpen(): (load: () => Promise<Workspace>) => void {
  const opener = useWorkspaceOpener()
  return (load) => {
    useUiStore.getState().openDrawer(null)
    void opener.workspace(load)
  }
}

function AutosaveRow({ slot }: { slot: AutosaveRecord }) {
  const open = useOpen()
  const name = slot.title
  const actions = [
    { label: `Open “${name}”`, text: 'Open', onClick: () => open(() => openAutosave(slot)) },
    { label: `Delete “${name}”`, text: 'Delete', onClick: () => void deleteAutosave(slot) },
  ]
  return (
    <Row record={slot} actions={actions}>
      <p className="font-semibold wrap-anywhere">{name}</p>
    </Row>
  )
}

function NamedRow({ named }: { named: NamedSaveRecord }) {
  const { id, name, title } = named
  const workspace = useWorkspace()
  const open = useOpen()
  const isCurrent = useSavedWork(({ currentSave }) => currentSave?.id === id)
  const [isRenaming, setRenaming] = useState(false)
  const actions = [
    { label: `Open “${name}”`, text: 'Open', onClick: () => open(() => openNamedSave(named)) },
    { label: `Rename “${name}”`, text: 'Rename', onClick: () => setRenaming(true) },
    { label: `Save “${name}” as a file`, text: 'Save as file', onClick: () => downloadNamedSave(named) },
    {
      label: `Delete “${name}”`,
      text: 'Delete',
      onClick: () => void deleteNamedSave(named, workspace),
    },
  ]
  return (
    <Row record={named} isCurrent={isCurrent} actions={actions}>
      {isRenaming ? (
        <InlineRenameField
          label={`Name of “${name}”`}
          name={name}
          onSubmit={(text) => {
            setRenaming(false)
            if (text !== '' && text !== name) void renameNamedSave(named, text)
          }}
          onCancel={() => setRenaming(false)}
        />
      ) : (
        <p className="font-semibold wrap-anywhere">{name}</p>
      )}
      {title !== name && <p className="text-14 text-muted">{title}</p>}
    </Row>
  )
}

function SaveForm() {
  const workspace = useWorkspace()
  const currentSave = useSavedWork((state) => state.currentSave)
  usePlayerState()
  const suggested = currentSave?.name ?? workspace.saved?.name ?? getWorkspaceTitle(workspace)
  return (
    <>
      <p className="mb-3 text-14">{describeSaveStatus(workspace, currentSave)}</p>
      <SingleFieldForm
        key={suggested}
        label="Name"
        submitLabel="Save"
        defaultValue={suggested}
        onSubmit={(name) => void saveWorkspace(workspace, name)}
      />
      <Button variant="link" className="mt-1 text-14" onClick={() => downloadWorkspace(workspace)}>
        Save as file
      </Button>
    </>
  )
}

function describeSaveStatus(workspace: Workspace, currentSave: SavedWorkspaceRef | null): string {
  if (!currentSave)
    return hasUserChanges(workspace)
      ? 'Your work has only been autosaved temporarily. To keep it, save it with a name.'
      : 'No changes yet.'
  const { name, savedAt } = currentSave
  const ago = formatTimeAgo(savedAt, Date.now())
  return hasUnsavedChanges(workspace) ? `Changed since it was saved as “${name}” ${ago}.` : `Saved as “${name}” ${ago}.`
}
