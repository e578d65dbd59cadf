import { ScenarioError } from '../../core/engine/errors.ts'
import { LinkError } from '../../runtime/share-link/error.ts'
import { translate } from '../../lib/i18n.ts'
import { FileError } from '../saved-work/file-error.ts'
import { hasStorageFailed } from '../saved-work/storage-errors.ts'
import { hasUnsavedChanges } from '../saved-work/unsaved-changes.ts'
import { isLecturePart } from '../../ui/state/lecture-position.ts'
import { isAbortError } from '../../ui/state/long-task.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { getWorkspaceTitle } from '../../ui/state/workspace-helpers.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { strings } from './strings.ts'

/** What is said over the page when other work is opened, or cannot be. */

/** What is put aside is kept, and offered back. Where the browser keeps nothing, it is asked about first. */
export function replaceOrAsk(present: Workspace, other: Workspace, replace: () => void): void {
  if (!hasStorageFailed() || !hasUnsavedChanges(present)) return replace()
  useUi.getState().setNotice({
    text: strings.wouldReplace({ scenario: translate(getWorkspaceTitle(other)) }),
    actions: [
      { label: strings.openIt(), onClick: replace },
      { label: strings.keepMine(), onClick: () => undefined },
      { label: strings.saveMine(), onClick: () => useUi.getState().openDrawer('saved') },
    ],
  })
}

/** Says in words what is wrong with it, unless it is that somebody stopped it. Nothing that is open has changed. */
export function reportOpenError(error: unknown): void {
  if (isAbortError(error)) return
  const { drawer, setNotice: notify, showToast, openDrawer } = useUi.getState()
  const isFile = error instanceof FileError
  if (!isFile && !(error instanceof LinkError) && !(error instanceof ScenarioError)) throw error
  const text = isFile ? error.message : translate(error.message)
  // The lecture's page covers all that stands on the run's.
  if (drawer === 'lecture') return showToast({ text })
  const ways = [
    { label: strings.pasteLink(), onClick: () => openDrawer('share') },
    { label: strings.chooseScenario(), onClick: () => openDrawer('library') },
  ]
  notify({ text, actions: isFile ? [] : ways })
}

/** Whether it is the run that was shared. Later: a checksum plays the run to its end. */
export function compareWithShared(work: Workspace): void {
  setTimeout(() => {
    const { setNotice: notify, showToast } = useUi.getState()
    const mismatch = mismatchOf(work) ?? deletedServersText(work)
    if (mismatch !== undefined) notify({ text: mismatch, actions: [] })
    else if (work.shared && !isLecturePart(work))
      showToast({ text: strings.sameRun({ checksum: work.shared.checksum }) })
  })
}

function deletedServersText({ origin, player }: Workspace): string | undefined {
  const { nodes } = player.run().plan
  const missing = origin.deletedServers?.filter((id) => nodes.every((node) => node.id !== id)) ?? []
  return missing.length === 0 ? undefined : strings.deletedServers({ servers: missing.join(', ') })
}

/** What a banner says when a link does not give the run that was shared; plays the run to its end. */
function mismatchOf({ shared, protocol, player }: Workspace): string | undefined {
  if (!shared) return undefined
  if (shared.protocolVersion !== protocol.version) {
    const present = protocol.version
    return strings.otherVersion({
      shared: shared.protocolVersion,
      protocol: translate(protocol.title),
      present,
    })
  }
  const checksum = player.run().timeline.checksum()
  return checksum === shared.checksum ? undefined : strings.otherRun({ shared: shared.checksum, present: checksum })
}
