import { useEffect } from 'react'
import { CaptionBox } from './CaptionBox.tsx'
import { Button } from '../../../ui/components/Button.tsx'
import { useMediaQuery } from '../../../ui/hooks/useMediaQuery.ts'
import { useUiStore } from '../../../ui/state/ui-store.ts'
import { usePlayer, usePlayerState } from '../../../ui/state/usePlayer.ts'
import { deactivateFaultTool } from '../../../ui/stage/tools/active-tool.ts'
import type { FaultTool } from '../../../ui/state/stage-target-and-tool-types.ts'
import { topologyHasLinks } from '../../../view-model/scene/link-model.ts'
import { strings } from '../../../ui/stage/tools/strings.ts'

/** Replaces the caption with instructions while a fault tool is active. */
export function FaultToolPrompt({ tool }: { tool: FaultTool }) {
  const player = usePlayer()
  const isAsking = usePlayerState().status === 'asking'
  const hasNoTargets = useUiStore(({ toolTargets }) => toolTargets.length === 0)
  // Touch devices get instructions without keys and clicks.
  const isTouch = useMediaQuery('(pointer: coarse)')
  // If the whole page scrolls, bring the stage and its targets into view.
  useEffect(() => {
    document.querySelector('.page-stage')?.scrollIntoView({ block: 'nearest' })
  }, [])
  return (
    <CaptionBox
      tone="plain"
      text={strings[`${tool}What`]()}
      action={
        <Button variant="outline" onClick={() => deactivateFaultTool(player)}>
          Cancel {!isTouch && <span className="text-13 text-muted">Esc</span>}
        </Button>
      }
    >
      <p className="caption-detail">
        {hasNoTargets && tool === 'drop'
          ? strings[isAsking ? 'noMessagesBeforeQuestion' : 'noMessagesInFlight']()
          : hasNoTargets && tool === 'cut'
            ? strings[topologyHasLinks(player.run().plan) ? 'cutHiddenLinks' : 'noLinks']()
            : strings[`${tool}${isTouch ? 'ByTouch' : 'How'}`]()}
      </p>
    </CaptionBox>
  )
}
