import { useEffect, useState, type ReactNode } from 'react'
import { translate } from '../../lib/i18n.ts'
import { FilePickerButton } from '../../ui/components/FilePickerButton.tsx'
import { Button } from '../../ui/components/Button.tsx'
import { InlineForm } from '../../ui/components/InlineForm.tsx'
import { DrawerPanel } from '../../ui/components/DrawerPanel.tsx'
import { Section } from '../../ui/components/Section.tsx'
import { useUi } from '../../ui/state/ui-store.ts'
import { useOpener, useWorkspace, usePlayerState } from '../../ui/state/usePlayer.ts'
import { refresh, removeLeft, exportNamed, remove, rename, exportWork, save } from './store.ts'
import { openSlot, openNamed } from './unpack.ts'
import type { Slot, Named } from './records.ts'
import { slotsMax } from './autosave-slots.ts'
import { useSaved } from './state.ts'
import { Unreadable } from './Unreadable.tsx'
import { strings } from './strings.ts'
import { NameField } from '../../ui/components/NameField.tsx'
import { getWorkspaceTitle } from '../../ui/state/workspace-helpers.ts'
import type { NamedSaveRef, Workspace } from '../../ui/state/workspace.ts'
import { agoText, stateText } from './relative-time.ts'
import { isOwn, isUnsaved } from './unsaved.ts'

/** What this browser keeps: the open work under a name, what was saved before, and what was left without one. */
export function SavedPanel() {
  const openDrawer = useUi((ui) => ui.openDrawer)
  const named = useSaved((saved) => saved.named)
  const unreadable = useSaved((saved) => saved.unreadable)
  useEffect(() => {
    void refresh()
    // Another tab may have saved something meanwhile.
    const onFocus = () => void refresh()
    addEventListener('focus', onFocus)
    return () => removeEventListener('focus', onFocus)
  }, [])
  return (
    <DrawerPanel title={strings.title()} onClose={() => openDrawer(null)}>
      <Section title={strings.thisWork()}>
        <SaveForm />
      </Section>
      <Section title={strings.named()}>
        {named.length === 0 && <p className="text-14 text-muted">{strings.nothingNamed()}</p>}
        <ul>
          {named.map((each) => (
            <NamedRow key={each.id} named={each} />
          ))}
        </ul>
        <Unreadable table="works" records={unreadable} refresh={refresh} />
      </Section>
      <Left />
      <Section title={strings.fromFile()}>
        <p className="mb-2 text-14 text-muted">{strings.whichFiles()}</p>
        <FilePickerButton variant="outline" label={strings.workFile()}>
          {strings.chooseFile()}
        </FilePickerButton>
      </Section>
      <p className="text-14 text-muted">{strings.whereItIs()}</p>
    </DrawerPanel>
  )
}

function Left() {
  const left = useSaved((saved) => saved.left)
  if (left.length === 0) return null
  return (
    <Section title={strings.left()}>
      <p className="mb-2 text-14 text-muted">{strings.whatIsLeft({ most: slotsMax })}</p>
      <ul>
        {left.map((slot) => (
          <LeftRow key={slot.id} slot={slot} />
        ))}
      </ul>
    </Section>
  )
}

interface RowProps {
  readonly work: Pick<Slot, 'runs' | 'savedAt'>
  readonly isPresent?: boolean
  /** What it is called, or the field for that. */
  readonly children: ReactNode
  readonly acts: readonly { readonly label: string; readonly text: string; readonly go: () => void }[]
}

const Row = ({ work, isPresent = false, children, acts }: RowProps) => (
  <li className={`mb-2 rounded-card border-[1.5px] px-3 pt-2 pb-1 ${isPresent ? 'border-ink' : 'border-line'}`}>
    {children}
    <p className="text-14 text-muted">{stateText(work)}</p>
    <div className="-ms-1 flex flex-wrap gap-x-3">
      {acts.map(({ label, text, go }) => (
        <Button key={label} variant="link" className="text-14" aria-label={label} onClick={go}>
          {text}
        </Button>
      ))}
    </div>
  </li>
)

/** Closes the panel, and shows that work in its place. */
function useOpen(): (load: () => Promise<Workspace>) => void {
  const opener = useOpener()
  return (load) => {
    useUi.getState().openDrawer(null)
    void opener.workspace(load)
  }
}

function LeftRow({ slot }: { slot: Slot }) {
  const open = useOpen()
  const name = translate(slot.title)
  const acts = [
    { label: strings.openWork({ name }), text: strings.open(), go: () => open(() => openSlot(slot)) },
    { label: strings.removeWork({ name }), text: strings.remove(), go: () => void removeLeft(slot) },
  ]
  return (
    <Row work={slot} acts={acts}>
      <p className="font-semibold wrap-anywhere">{name}</p>
    </Row>
  )
}

/** One piece of work that was saved under a name. */
function NamedRow({ named }: { named: Named }) {
  const { id, name, title } = named
  const work = useWorkspace()
  const open = useOpen()
  const isPresent = useSaved(({ present }) => present?.id === id)
  const [isRenaming, setRenaming] = useState(false)
  const acts = [
    { label: strings.openWork({ name }), text: strings.open(), go: () => open(() => openNamed(named)) },
    { label: strings.renameWork({ name }), text: strings.rename(), go: () => setRenaming(true) },
    { label: strings.fileOf({ name }), text: strings.file(), go: () => exportNamed(named) },
    { label: strings.removeWork({ name }), text: strings.remove(), go: () => void remove(named, work) },
  ]
  return (
    <Row work={named} isPresent={isPresent} acts={acts}>
      {isRenaming ? (
        <NameField
          label={strings.nameOf({ name })}
          name={name}
          onSubmit={(text) => {
            setRenaming(false)
            if (text !== '' && text !== name) void rename(named, text)
          }}
          onCancel={() => setRenaming(false)}
        />
      ) : (
        <p className="font-semibold wrap-anywhere">{name}</p>
      )}
      {translate(title) !== name && <p className="text-14 text-muted">{translate(title)}</p>}
    </Row>
  )
}

/** The name under which the open work is saved, and whether it is. */
function SaveForm() {
  const work = useWorkspace()
  const present = useSaved((saved) => saved.present)
  usePlayerState()
  const suggested = present?.name ?? work.saved?.name ?? translate(getWorkspaceTitle(work))
  return (
    <>
      <p className="mb-3 text-14">{standing(work, present)}</p>
      <InlineForm
        key={suggested}
        label={strings.nameIt()}
        submitLabel={strings.save()}
        defaultValue={suggested}
        onSubmit={(name) => void save(work, name)}
      />
      <Button variant="link" className="mt-1 text-14" onClick={() => exportWork(work)}>
        {strings.saveAsFile()}
      </Button>
    </>
  )
}

function standing(work: Workspace, present: NamedSaveRef | null): string {
  if (!present) return isOwn(work) ? strings.notNamed() : strings.untouched()
  const { name, savedAt } = present
  const ago = agoText(savedAt, Date.now())
  return isUnsaved(work) ? strings.isChanged({ name, ago }) : strings.isNamed({ name, ago })
}
