import { useMemo } from 'react'
import { createRunPlan } from '#core/engine/plan.ts'
import { msToMicros } from '#core/engine/protocol.ts'
import type { CaseReport } from '#runtime/explore/report/evidence.ts'
import { countServers } from '#runtime/tasks/steps.ts'
import { usePlayer, usePlayerSelector } from '#ui/state/usePlayer.ts'
import { describeCase, describeOtherKnobs, describeRequests } from '#view-model/explore/answer.ts'
import { formatTime } from '#view-model/scene/text/format.ts'
import { useExploration } from './store.ts'
import { useClusterSizes } from './useClusterSizes.ts'

interface CaseSummaryProps extends Pick<CaseReport, 'setup'> {
  readonly requests: CaseReport['requests'] | undefined
}

/** Says with which cluster, bounds, requests and settings a case was explored. */
export function CaseSummary({ setup: { bounds, fromMs, scenario }, requests }: CaseSummaryProps) {
  const { protocol } = usePlayer().run().plan
  const plan = useMemo(() => createRunPlan(scenario, protocol), [scenario, protocol])
  const isFromMoment = useExploration(({ question }) => question?.moment !== undefined)
  const { formatSize } = useClusterSizes()
  const knobs = usePlayerSelector((player) =>
    isFromMoment ? [] : describeOtherKnobs(plan, { ...player.run().plan, config: player.world().config }),
  )
  return [
    describeCase(formatSize(countServers(plan)), bounds),
    fromMs !== undefined &&
      scenario.script.length === 0 &&
      `The steps begin at ${formatTime(msToMicros(fromMs), plan)} of a run without faults.`,
    requests && describeRequests(requests, plan),
    ...knobs,
  ]
    .filter(Boolean)
    .join(' ')
}
