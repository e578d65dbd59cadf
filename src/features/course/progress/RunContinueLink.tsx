import type { ComponentProps } from 'react'
import { ContinueLink } from '#features/course/path/ContinueLink.tsx'
import { findCurrentStep, requiredSteps } from '#features/course/path/steps.ts'
import { useRunStep } from '#features/course/path/useRunStep.ts'
import { useCourseProgress } from './course-progress.ts'

/** Continue for the open run, if it is a step of the course. An optional step leads back to where its topic was left. */
export function RunContinueLink(props: Pick<ComponentProps<typeof ContinueLink>, 'variant' | 'className'>) {
  const step = useRunStep()
  const progress = useCourseProgress()
  if (!step) return null
  const topicSteps = requiredSteps.filter(({ topic }) => topic === step.topic)
  return (
    <ContinueLink
      from={step.path}
      to={step.isOptional ? findCurrentStep(topicSteps, progress) : undefined}
      {...props}
    />
  )
}
