import { useState } from 'react'
import { starters } from '#visualizer/sandbox/starters.ts'
import { MODULE_ID } from '#engine/simulator/program/source.ts'
import { DropdownMenuGroup, DropdownMenuItem, PopoverMenu } from '#visualizer/base/ui/components/DropdownMenu.tsx'
import type { MenuProps } from '#visualizer/base/ui/components/MenuButton.tsx'
import { useWorkspace } from '#visualizer/player/ui/state/usePlayer.ts'
import { useWorkspaceOpener } from '#visualizer/player/ui/state/workspace-context.ts'
import type { Workspace } from '#visualizer/player/ui/state/workspace.ts'
import { formatTimeAgo } from '#visualizer/share/ui/saved-work/relative-time.ts'
import { markWorkspaceSaved } from '#visualizer/share/ui/saved-work/unsaved-changes.ts'
import { openModule, openModulePage } from './modules.ts'
import { listAppliedCode } from './storage.ts'

export interface ModuleMenuProps extends MenuProps {
  readonly onPickFile: () => void
}

/** Lists the starters and the user's modules. Each keeps the text that was typed while it was open. */
export function ModuleMenu({ onPickFile, ...props }: ModuleMenuProps) {
  const workspace = useWorkspace()
  const opener = useWorkspaceOpener()
  const own = listAppliedCode(MODULE_ID)
  const [now] = useState(Date.now)

  const open = (load: () => Promise<Workspace>) => {
    // Back returns to the old run, so no notice has to offer it.
    markWorkspaceSaved(workspace)
    void opener.workspace(load)
  }

  return (
    <PopoverMenu label="Open" {...props}>
      <DropdownMenuItem title="Open a file…" onAction={onPickFile} />
      <DropdownMenuGroup title="Starters">
        {starters.map(({ slug, name }) => (
          <DropdownMenuItem key={slug} title={name} onAction={() => open(() => openModulePage(slug))} />
        ))}
      </DropdownMenuGroup>
      {own.length > 0 && (
        <DropdownMenuGroup title="Your algorithms">
          {own.map(({ title, module = '', savedAt }) => (
            <DropdownMenuItem
              key={savedAt}
              title={`${title}, ${formatTimeAgo(savedAt, now)}`}
              onAction={() => open(() => openModule(module, title))}
            />
          ))}
        </DropdownMenuGroup>
      )}
    </PopoverMenu>
  )
}
