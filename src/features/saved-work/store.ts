import { isRecord } from '../../core/engine/errors.ts'
import { translate } from '../../lib/i18n.ts'
import { getWorkspaceTitle } from '../../ui/state/workspace-helpers.ts'
import { downloadText, toSafeFileName } from '../../ui/browser/download.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { packInTurns, packWork } from './pack.ts'
import { namedIn, slotsIn, unreadIn, type Named, type Slot, newId } from './records.ts'
import { leftIn, liveSlots } from './autosave-slots.ts'
import { useSaved } from './state.ts'
import { tellTrouble } from './storage-errors.ts'
import { markKept } from './unsaved.ts'
import { strings } from './strings.ts'
import { workspaceDb as shelf, type WorkspaceDb } from './database.ts'
import { runInterruptibly } from '../../ui/state/time-slicing.ts'

/** What people do with saved work. Whatever the browser refuses is told in words, and nothing has changed then. */

const { getState: saved, setState: set } = useSaved
const tell = (text: string, undo?: () => void) => useUi.getState().showToast({ text, ...(undo && { undo }) })

async function attempt(work: () => Promise<void>): Promise<void> {
  try {
    await work()
  } catch (error) {
    tellTrouble(error, true)
  }
}

async function reread(): Promise<void> {
  const [works, slots, live] = await Promise.all([shelf.all('works'), shelf.all('slots'), liveSlots()])
  const named = namedIn(works)
  set({ named, left: leftIn(slotsIn(slots), live), unreadable: unreadIn(works, named) })
}

/** Other tabs may have changed what there is. */
export const refresh = (): Promise<void> => attempt(reread)

/** Under the name that it has it replaces what was saved before; under another it is a piece of its own. */
export const save = (work: Workspace, name: string): Promise<void> =>
  attempt(async () => {
    const { runs } = work.player.getState()
    const { present } = saved()
    const before = present?.name === name ? present : undefined
    const title = getWorkspaceTitle(work)
    const done = await saveNamed(
      shelf,
      { name, title, runs: runs.length, savedAt: Date.now(), work: await packInTurns(work) },
      before,
    )
    markKept(work, runs)
    set({ present: { id: done.id, name: done.name, savedAt: done.savedAt } })
    const isCopy = before !== undefined && done.id !== before.id
    tell(isCopy ? strings.bothKept({ was: name, name: done.name }) : strings.isSaved({ name: done.name }))
    // Now something would be missed if the browser needed the room.
    void navigator.storage?.persist?.()
    await reread()
  })

export const rename = ({ id }: Named, name: string): Promise<void> =>
  attempt(async () => {
    await shelf.change('works', id, (record) => {
      const [there] = namedIn([record])
      return there ? { ...there, name } : record
    })
    const { present } = saved()
    if (present?.id === id) set({ present: { ...present, name } })
    await reread()
  })

export const remove = (named: Named, work: Workspace): Promise<void> =>
  attempt(async () => {
    const { id, name } = named
    await shelf.change('works', id, () => undefined)
    if (saved().present?.id === id) {
      set({ present: null })
      markKept(work, [])
    }
    await reread()
    tell(strings.isRemoved({ name }), () => void attempt(() => shelf.put('works', named).then(reread)))
  })

export const removeLeft = (slot: Slot): Promise<void> =>
  attempt(async () => {
    await shelf.change('slots', slot.id, () => undefined)
    await reread()
    const name = translate(slot.title)
    tell(strings.isRemoved({ name }), () => void attempt(() => shelf.put('slots', slot).then(reread)))
  })

/** What cannot be read is handed out as it is. */
function exportAs(name: string, work: unknown): void {
  const file = isRecord(work) ? { faultline: work['faultline'], name, ...work } : work
  downloadText(toSafeFileName(name), JSON.stringify(file, null, 2), 'application/json')
}

export const exportNamed = ({ name, work }: Named): void => exportAs(name, work)

export const exportWork = (work: Workspace): void =>
  runInterruptibly(() => exportAs(saved().present?.name ?? translate(getWorkspaceTitle(work)), packWork(work)))

/**
 * Saves under a name. `before`: what is to be replaced, as it was when this tab saved or opened it. Where another tab has saved it
 * since, this becomes a piece of its own, so that neither is lost. No
 * two have one name: the later gets a number. Gives what was saved.
 */
export async function saveNamed(
  kept: WorkspaceDb,
  work: Omit<Named, 'id'>,
  before: Pick<Named, 'id' | 'savedAt'> | undefined,
): Promise<Named> {
  if (before) {
    const named = { ...work, id: before.id }
    let isOurs = false
    await kept.change('works', before.id, (present) => {
      isOurs = namedIn([present])[0]?.savedAt === before.savedAt
      return isOurs ? named : present
    })
    if (isOurs) return named
  }
  const names = namedIn(await kept.all('works')).map(({ name }) => name)
  const named = { ...work, id: newId(), name: freeName(work.name, names) }
  await kept.put('works', named)
  return named
}

export function freeName(name: string, taken: readonly string[]): string {
  if (!taken.includes(name)) return name
  for (let number = 2; ; number++) {
    const numbered = `${name} (${number})`
    if (!taken.includes(numbered)) return numbered
  }
}
