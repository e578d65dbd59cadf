import { Button } from '../../ui/components/Button.tsx'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { useWorkspace } from '../../ui/state/usePlayer.ts'
import { openInspector } from '../../ui/state/inspector-actions.ts'
import { GradingVerdictLayout } from './GradingVerdictView.tsx'
import { strings } from './strings.ts'

/** Shown instead of a grade for a program without a challenge. Links to the Setup tab and to batch runs. */
export function UngradedProgramNotice() {
  const openDrawer = useUiStore((ui) => ui.openDrawer)
  const { origin } = useWorkspace()
  return (
    <GradingVerdictLayout status="open" headline={strings.noChallenge()}>
      {origin.challenge && <p className="font-semibold">{strings.invalidChallenge()}</p>}
      <p>{strings.labChecks()}</p>
      <p className="mt-2 flex flex-wrap gap-2 text-14">
        <Button variant="outline" onClick={() => openInspector('script')}>
          {strings.editScenario()}
        </Button>
        <Button variant="outline" onClick={() => openDrawer('batch')}>
          {strings.manyRuns()}
        </Button>
      </p>
    </GradingVerdictLayout>
  )
}
