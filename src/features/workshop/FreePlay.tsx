import { Button } from '../../ui/components/Button.tsx'
import { useUi } from '../../ui/state/ui-store.ts'
import { usePlayer } from '../../ui/state/usePlayer.ts'
import { openInspector } from '../../ui/state/inspector-actions.ts'
import { VerdictBand } from './Verdict.tsx'
import { strings } from './strings.ts'

/** In place of a rung's verdict: the lab's own ways to set a program to work, and to judge it. */
export function FreePlay() {
  const player = usePlayer()
  const openDrawer = useUi((ui) => ui.openDrawer)
  const build = async () => {
    const { openDraftFromRun: beginWith } = await import('../scenario-editor/open-draft.ts')
    await beginWith(player.run(), false)
    openDrawer('build')
  }
  return (
    <VerdictBand is="open" headline={strings.noRung()}>
      <p>{strings.labJudges()}</p>
      <p className="mt-2 flex flex-wrap gap-2 text-14">
        <Button variant="outline" onClick={() => void build()}>
          {strings.build()}
        </Button>
        <Button variant="outline" onClick={() => openDrawer('many')}>
          {strings.manyRuns()}
        </Button>
        <Button variant="outline" onClick={() => openInspector('script')}>
          {strings.toScript()}
        </Button>
      </p>
    </VerdictBand>
  )
}
