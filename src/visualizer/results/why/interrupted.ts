/** A request that is open at a fault is what a student wonders about, even if the result is about the servers. */
import type { TraceEvent } from '#engine/simulator/trace.ts'
import type { OperationRecord } from '#engine/simulator/world.ts'
import { formatTime } from '#visualizer/scene/text/format.ts'
import { isReadOnlyOp } from '#visualizer/scene/text/requests.ts'
import type { Context } from '../context.ts'
import { getVerdict } from '../finding/safety.ts'
import { remark, type Remark, type Result } from '../result.ts'

interface Interrupted {
  readonly request: OperationRecord
  readonly retry: TraceEvent
}

/** Returns the request that is open at the action, if its client has to send it again. */
export function findInterrupted({ run, from }: Context): Interrupted | undefined {
  const isOpen = ({ calledAt, returnedAt = Infinity }: OperationRecord) => calledAt < from && from < returnedAt
  const request = run.worldAt(run.to).operations.find(isOpen)
  if (!request) return undefined

  const { client, returnedAt = Infinity } = request
  const retry = run.notes('clientAsksAgain').find(({ node, at }) => node === client && at < returnedAt)
  return retry && { request, retry }
}

/** Says how an interrupted write ends after a failover. */
export function describeInterrupted({ kind }: Result, context: Context): readonly Remark[] {
  const { run, plan, names, formatRequest } = context
  const { request } = (kind === 'failover' && findInterrupted(context)) || {}
  if (request?.outcome !== 'ok' || isReadOnlyOp(request.op, plan.protocol)) return []

  const time = formatTime(request.returnedAt ?? 0, plan)
  const outcome = `${names(request.client)} retries ${formatRequest(request)} with the same request ID, and gets an OK at ${time}.`
  const isAppliedOnce = getVerdict(run, 'no-duplicate-effects', run.to)?.holds === true
  return remark('detail', isAppliedOnce ? `${outcome} No server applies the write twice.` : outcome)
}
