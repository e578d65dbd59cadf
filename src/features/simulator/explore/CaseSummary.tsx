import { msToMicros } from '#core/engine/protocol.ts'
import { countServers } from '#runtime/tasks/steps.ts'
import { usePlayerSelector } from '#ui/state/usePlayer.ts'
import { describeCase, describeOtherKnobs, describeRequests } from '#view-model/explore/answer.ts'
import { formatTime } from '#view-model/scene/text/format.ts'
import type { Case } from './store.ts'
import { useClusterSizes } from './useClusterSizes.ts'

/** Says with which cluster, bounds, requests and settings a case was explored. */
export function CaseSummary({ plan, problem: { bounds, fromMs, scenario }, requests }: Case) {
  const { formatSize } = useClusterSizes()
  const knobs = usePlayerSelector((player) =>
    describeOtherKnobs(plan, { ...player.run().plan, config: player.world().config }),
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
