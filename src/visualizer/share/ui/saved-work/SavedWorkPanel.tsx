import { downloadText, toSafeFileName } from '#visualizer/base/ui/browser/download.ts'
import { Button } from '#visualizer/base/ui/components/Button.tsx'
import { FilePickerButton } from '#visualizer/base/ui/components/FilePickerButton.tsx'
import { SideDrawer } from '#visualizer/base/ui/components/SideDrawer.tsx'
import { TitledSection } from '#visualizer/base/ui/components/TitledSection.tsx'
import { runOrRetryAsLongTask } from '#visualizer/player/ui/state/scheduling/time-slicing.ts'
import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import { useWorkspace } from '#visualizer/player/ui/state/usePlayer.ts'
import { getWorkspaceTitle } from '#visualizer/player/ui/state/shared-workspace.ts'
import type { Workspace } from '#visualizer/player/ui/state/workspace.ts'
import { serializeWorkspace } from './serializer.ts'
import { useSaveWarning } from '#visualizer/player/ui/state/work-storage.ts'

export function SavedWorkPanel() {
  const warning = useSaveWarning('runs')
  const openDrawer = useUiStore((ui) => ui.openDrawer)
  const workspace = useWorkspace()
  return (
    <SideDrawer title="Saved work" onClose={() => openDrawer(null)}>
      <TitledSection title="Current work">
        <p className="mb-2 text-14 text-muted">
          Each tab autosaves its current work, so a reload restores it. To keep your work, save it as a file.
        </p>
        <Button variant="outline" onClick={() => runOrRetryAsLongTask(() => downloadWorkspace(workspace))}>
          Save as file
        </Button>
      </TitledSection>
      <TitledSection title="Open from a file">
        <p className="mb-2 text-14 text-muted">
          Open saved work, a scenario or a lecture. You can also drop the file anywhere on the page.
        </p>
        <FilePickerButton variant="outline" label="Saved work or scenario file">
          Open a file…
        </FilePickerButton>
      </TitledSection>
      <p className="text-14 text-muted">
        {warning ?? 'Autosaves are stored only in this browser, and nothing is uploaded.'}
      </p>
    </SideDrawer>
  )
}

function downloadWorkspace(workspace: Workspace): void {
  const text = JSON.stringify(serializeWorkspace(workspace), null, 2)
  downloadText(toSafeFileName(getWorkspaceTitle(workspace)), text, 'application/json')
}
