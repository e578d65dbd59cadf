import { isSimulatorPath } from '#visualizer/base/ui/browser/page-url.ts'
import { downloadText, toSafeFileName } from '#visualizer/base/ui/browser/download.ts'
import { Button } from '#visualizer/base/ui/components/Button.tsx'
import { FilePickerButton } from '#visualizer/base/ui/components/FilePickerButton.tsx'
import { SideDrawer } from '#visualizer/base/ui/components/SideDrawer.tsx'
import { useNavigation } from '#visualizer/player/ui/state/navigation.ts'
import { runOrRetryAsLongTask } from '#visualizer/player/ui/state/scheduling/time-slicing.ts'
import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import { useWorkspace } from '#visualizer/player/ui/state/usePlayer.ts'
import { getWorkspaceTitle } from '#visualizer/player/ui/state/shared-workspace.ts'
import type { Workspace } from '#visualizer/player/ui/state/workspace.ts'
import { describeStorageError, useAnySaveWarning } from '#visualizer/player/ui/state/work-storage.ts'
import { serializeWorkspace } from './serializer.ts'
import { hasUserChanges } from './unsaved-changes.ts'
import { WorkList } from './WorkList.tsx'
import { useWorkEntries, useWorkStore } from './work-store.ts'

const SHOWN_ENTRIES = 50

export function SavedWorkPanel() {
  const entries = useWorkEntries()
  const { isLoaded, loadError } = useWorkStore()
  const warning = useAnySaveWarning() ?? (loadError === undefined ? undefined : describeStorageError('runs', loadError))
  const workspace = useWorkspace()
  const hasOpenRun = useNavigation(({ path }) => isSimulatorPath(path)) || hasUserChanges(workspace)
  return (
    <SideDrawer title="Your work" onClose={() => useUiStore.getState().openDrawer(null)}>
      <div className="flex flex-wrap gap-2 text-14">
        <FilePickerButton variant="outline" label="Saved work or scenario file">
          Open a file…
        </FilePickerButton>
        {hasOpenRun && (
          <Button variant="outline" onClick={() => runOrRetryAsLongTask(() => downloadWorkspace(workspace))}>
            Save this run as file
          </Button>
        )}
      </div>
      <p className={`py-3 text-14 ${warning === undefined ? 'text-muted' : 'font-semibold'}`}>
        {warning ?? 'Your work stays in this browser until you delete it. Nothing is uploaded.'}
      </p>
      {entries.length > 0 && <WorkList entries={entries} limit={SHOWN_ENTRIES} />}
      {isLoaded && entries.length === 0 && (
        <p>
          Nothing is here yet. A run is listed when you give it a title or a pause point. So are your lectures,
          algorithms and rooms.
        </p>
      )}
    </SideDrawer>
  )
}

function downloadWorkspace(workspace: Workspace): void {
  const text = JSON.stringify(serializeWorkspace(workspace), null, 2)
  downloadText(toSafeFileName(getWorkspaceTitle(workspace)), text, 'application/json')
}
