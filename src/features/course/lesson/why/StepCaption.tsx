import type { Why } from '#ui/state/why.ts'
import type { Step } from '#view-model/results/why/steps.ts'
import { CaptionBox } from '../caption/CaptionBox.tsx'

/** The caption while the figure shows a step of Why? */
export function StepCaption({ why: { steps }, step }: { why: Why; step: Step }) {
  return <CaptionBox tone="plain" heading={`Step ${steps.indexOf(step) + 1} of ${steps.length}`} text={step.text} />
}
