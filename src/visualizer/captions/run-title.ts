import { offers } from '#engine/simulator/capabilities.ts'
import type { RunPlan } from '#engine/simulator/plan.ts'

/** Returns a run's title, such as `Raft, changed` if the algorithm's code is not the original. */
export const getRunTitle = ({ scenario, protocol }: RunPlan): string =>
  offers(protocol, 'original') && !scenario.title.startsWith(protocol.title)
    ? `${scenario.title}, changed`
    : scenario.title
