import type { RunPlan } from '#core/engine/plan.ts'
import type { RunMoment } from '#core/engine/timeline.ts'
import type { OperationRecord } from '#core/engine/world.ts'
import type { Run } from '#runtime/run.ts'
import { getWritesWithDurability } from '#view-model/narration/visible-state.ts'
import type { LossMark } from '#view-model/scene/highlight.ts'
import { formatQuotedRequest } from '#view-model/scene/text/requests.ts'

/** Returns a mark for each acknowledged write that is lost at `moment`. */
export function getLossMarks(run: Run, moment: RunMoment): readonly LossMark[] {
  const statuses = run.writeStatusesAt(moment)

  return getWritesWithDurability('lost', run, moment).map((write) => {
    const { lostAt = moment.at, lostBy } = statuses.get(write.op.id) ?? {}
    return toLossMark(write, { since: lostAt, server: lostBy?.node, event: lostBy?.traceId }, run.plan)
  })
}

/** The mark begins once the write is both acknowledged and lost. */
export const toLossMark = (
  { op, client, returnId, returnedAt = 0 }: OperationRecord,
  { since, server, event }: Pick<LossMark, 'since' | 'server' | 'event'>,
  plan: RunPlan,
): LossMark => ({
  is: 'loss',
  status: 'lost',
  since: Math.max(since, returnedAt),
  write: op.id,
  text: formatQuotedRequest(op, plan),
  client,
  response: returnId,
  server,
  event,
})
