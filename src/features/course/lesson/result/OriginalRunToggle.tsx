import { getUserScriptEdits } from '#core/engine/scenario/user-edits.ts'
import { Button } from '#ui/components/Button.tsx'
import { Icon } from '#ui/components/Icon.tsx'
import { useUiStore } from '#ui/state/ui-store.ts'
import { usePlayerState, useWorkspace } from '#ui/state/usePlayer.ts'
import { hasFixApplied } from '#ui/state/actions/fixed-runs.ts'
import { findAuthoredAndEditedRuns, switchToRun, showRunWithoutEdits } from './original-run.ts'

const openRuns = () => useUiStore.getState().openDrawer('runs')

/** Switches between the original and the edited run, keeping the time. Clicking the active one lists all runs. */
export function OriginalRunToggle() {
  const workspace = useWorkspace()
  const { player } = workspace
  const { runs, shown, beside } = usePlayerState()
  const { authored, edited } = findAuthoredAndEditedRuns(workspace)
  const isAuthored = authored === shown
  const run = runs[edited ?? -1]?.run
  if (edited === undefined || !run || beside) return null
  const edits = getUserScriptEdits(run.plan)
  const editedLabel =
    edits.length === 0 && hasFixApplied(run, workspace)
      ? 'With the fix'
      : edits.length > 0 && edits.every(({ intervention }) => workspace.sharedScript?.includes(intervention))
        ? 'Shared run'
        : 'Your run'
  return (
    <fieldset className="flex shrink-0 items-center rounded-card border border-line">
      <legend className="sr-only">Run to show</legend>
      <Button
        variant={isAuthored ? 'filled' : 'quiet'}
        className="text-14"
        aria-pressed={isAuthored}
        onClick={() => (isAuthored ? openRuns() : showRunWithoutEdits(workspace))}
      >
        Original
      </Button>
      <Button
        variant={isAuthored ? 'quiet' : 'filled'}
        className="text-14"
        aria-pressed={!isAuthored}
        onClick={() => (isAuthored ? switchToRun(player, edited) : openRuns())}
      >
        {editedLabel}
      </Button>
      <Button variant="bare" aria-label="All runs" onClick={openRuns}>
        <Icon name="chevron" size={16} />
      </Button>
    </fieldset>
  )
}
