import { Button } from '../../ui/components/Button.tsx'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { useWorkspace } from '../../ui/state/usePlayer.ts'
import { openInspector } from '../../ui/state/inspector-actions.ts'
import { GradingVerdictLayout } from './GradingVerdictView.tsx'

/** Shown instead of a grade for a program without a challenge. Links to the Setup tab and to batch runs. */
export function UngradedProgramNotice() {
  const openDrawer = useUiStore((ui) => ui.openDrawer)
  const { origin } = useWorkspace()
  return (
    <GradingVerdictLayout status="open" headline="Choose your own requests and faults.">
      {origin.challenge && (
        <p className="font-semibold">
          This run is not graded, because its custom challenge is invalid or does not match the run.
        </p>
      )}
      <p>The simulator’s standard checks apply to this run. Violations appear below the graph and on the Checks tab.</p>
      <p className="mt-2 flex flex-wrap gap-2 text-14">
        <Button variant="outline" onClick={() => openInspector('script')}>
          Edit setup
        </Button>
        <Button variant="outline" onClick={() => openDrawer('batch')}>
          Many runs
        </Button>
      </p>
    </GradingVerdictLayout>
  )
}
