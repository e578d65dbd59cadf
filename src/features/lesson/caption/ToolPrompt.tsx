import { useEffect } from 'react'
import { CaptionBox } from './CaptionBox.tsx'
import { Button } from '../../../ui/components/Button.tsx'
import { useMediaQuery } from '../../../ui/hooks/useMediaQuery.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import { usePlayer } from '../../../ui/state/usePlayer.ts'
import { deactivateTool } from '../../../ui/stage/tools/active-tool.ts'
import type { FaultTool } from '../../../ui/state/stage-target.ts'
import { hasLinks } from '../../../view-model/scene/link-model.ts'
import { strings } from '../../../ui/stage/tools/strings.ts'

/** While a tool is in the hand, the sentence asks what it is for. */
export function ToolPrompt({ tool }: { tool: FaultTool }) {
  const player = usePlayer()
  const isIdle = useUi(({ toolTargets: reach }) => reach.length === 0)
  // A phone has neither keys nor clicks.
  const isTouched = useMediaQuery('(pointer: coarse)')
  // Where the page scrolls as one, what can be aimed at comes into sight.
  useEffect(() => {
    document.querySelector('.page-stage')?.scrollIntoView({ block: 'nearest' })
  }, [])
  return (
    <CaptionBox
      tone="plain"
      text={strings[`${tool}What`]()}
      action={
        <Button variant="outline" onClick={() => deactivateTool(player)}>
          {strings.cancelTool()} {!isTouched && <span className="text-13 text-muted">{strings.escape()}</span>}
        </Button>
      }
    >
      <p className="said-why">
        {isIdle && tool === 'drop'
          ? strings.noMessagesInFlight()
          : isIdle && tool === 'cut'
            ? strings[hasLinks(player.run().plan) ? 'cutHiddenLinks' : 'noLinks']()
            : strings[`${tool}${isTouched ? 'ByTouch' : 'How'}`]()}
      </p>
    </CaptionBox>
  )
}
