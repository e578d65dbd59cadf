import { useState } from 'react'
import { starters } from '#content/starters.ts'
import { MODULE_ID } from '#core/engine/program/source.ts'
import { DropdownMenuGroup, DropdownMenuItem, PopoverMenu } from '#ui/components/DropdownMenu.tsx'
import type { MenuProps } from '#ui/components/MenuButton.tsx'
import { useWorkspace } from '#ui/state/usePlayer.ts'
import { useWorkspaceOpener } from '#ui/state/workspace-context.ts'
import type { Workspace } from '#ui/state/workspace.ts'
import { formatTimeAgo } from '#features/share/saved-work/relative-time.ts'
import { markWorkspaceSaved } from '#features/share/saved-work/unsaved-changes.ts'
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
