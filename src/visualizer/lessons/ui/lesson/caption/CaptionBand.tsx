import { use, useEffect, useLayoutEffect } from 'react'
import { Button } from '#visualizer/base/ui/components/Button.tsx'
import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import { createStepSource } from '#visualizer/captions/steps/source.ts'
import { awaitOpeningCrash, isAtOpeningCrash } from '../opening-crash.ts'
import type { CaptionProps } from '../result/ResultCaption.tsx'
import { CaptionBox } from './CaptionBox.tsx'
import { useAdHocQuestion } from '../ad-hoc-question.ts'
import { Caption } from './Caption.tsx'
import { LessonCaption } from '../LessonCaption.tsx'
import { FaultToolPrompt } from './FaultToolPrompt.tsx'
import { StepCaption } from '../why/StepCaption.tsx'
import { getShownStep } from '#visualizer/player/ui/state/why.ts'
import { PageExtrasContext } from '#visualizer/player/ui/state/page-extras.ts'
import { usePlayer, usePlayerSelector, usePlayerState, useOpenRun } from '#visualizer/player/ui/state/usePlayer.ts'

/** The text area below the simulation. Shows a fault tool's instructions, a lesson question or the caption. */
export function CaptionBand({ afterResult }: CaptionProps) {
  const { stop, status } = usePlayerState()
  // The caption follows a drag a few times per second, as it follows playback.
  const isPreview = usePlayerSelector((player) => player.getState().isPreview && player.getState().status) !== false
  const tool = useUiStore((ui) => ui.tool)
  const sideQuestion = useAdHocQuestion()
  const awaitsCrash = useOpeningCrash()
  useStepSource()
  const why = useOpenRun('why')
  const counterexampleStep = useOpenRun('counterexampleStep')
  const step = why && getShownStep(why)

  if (tool && !isPreview) return <FaultToolPrompt tool={tool} />
  if (step) return <StepCaption steps={why.steps} step={step} />
  if (counterexampleStep) return <StepCaption {...counterexampleStep} />
  if (awaitsCrash) return <OpeningCrashPrompt />
  if (stop || sideQuestion || status === 'ended') return <LessonCaption stop={stop} status={status} />
  return <Caption afterResult={afterResult} />
}

/** A run plays in steps only while it has a caption that tells them. */
function useStepSource(): void {
  const player = usePlayer()
  useLayoutEffect(() => {
    player.setStepSource(createStepSource(player))
    return () => player.setStepSource(undefined)
  }, [player])
}

/** Returns true while the course's first step waits for the student's crash. */
function useOpeningCrash(): boolean {
  const player = usePlayer()
  const isByHand = use(PageExtrasContext).courseStep?.isByHand === true
  useEffect(() => (isByHand ? awaitOpeningCrash(player) : undefined), [isByHand, player])
  return isByHand && isAtOpeningCrash(player)
}

function OpeningCrashPrompt() {
  const player = usePlayer()
  return (
    <CaptionBox
      tone="plain"
      text="Six drones get their orders from HQ. Choose Kill below, and then click HQ."
      action={
        <Button variant="outline" className="rounded-pill" onClick={() => player.play()}>
          Show me
        </Button>
      }
    >
      <p className="caption-detail">HQ sends an order twice a second, and each order is valid for two seconds.</p>
    </CaptionBox>
  )
}
