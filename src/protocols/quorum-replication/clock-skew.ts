import { isSameJsonValue, type Micros, type NodeId, type OperationRecord } from '#kit'
import { because, getTarget, type ResultContext, type Statement, type Wording } from '#result-kit'
import type { State } from './coordinator.ts'
import { DEFAULT_KEY, getTimestampSource, type Config, type NoteName } from './spec.ts'
import { formatVersionNumber, getIssuer, isNewer, isTimestamp, type VersionTag } from './versioned-values.ts'

/** Explains what a wrong clock does to the order of writes. */

type Context = ResultContext<State, Config, NoteName>

export function describeClocks(context: Context): string {
  const { config, run, from, names } = context
  const source = getTimestampSource(config)
  if (!source)
    return 'version numbers, not clocks, order the writes, and a coordinator uses its clock only for timeouts'

  const target = getTarget(context) ?? ''
  const role = run.serversAt(from).some(({ id }) => id === target) ? 'server' : 'client'
  if (role === source)
    return 'this clock has lost no write so far, but a skew larger than the time between two writes can reverse their order'

  const origin =
    config.versionsFrom === 'coordinator-clock'
      ? `the ${source}s are the coordinators here, so timestamps come from their clocks`
      : 'timestamps come from the clients’ clocks'
  return `${origin}, and not from ${names(target)}’s`
}

export const getKey = ({ op }: OperationRecord): string => op.key ?? DEFAULT_KEY

/** Returns a node's record of a request that it completes at `at`. */
export function findCompleted({ op }: OperationRecord, node: NodeId, at: Micros, { run }: Context) {
  const state = run.worldAt(at).nodes.find((other) => other.state.id === node)?.state.context as State | undefined
  return state?.completed.find(({ id }) => id === op.id)
}

export const findAcknowledgedVersion = (request: OperationRecord, context: Context): VersionTag | undefined =>
  findCompleted(request, request.client, request.returnedAt ?? 0, context)?.version ?? undefined

/** Finds a stored write that ended before `later` began but has a higher version, and the clock that is to blame. */
function findInversion(later: OperationRecord, at: Micros, context: Context) {
  const { run, names, formatRequest } = context
  const own = findAcknowledgedVersion(later, context)
  if (!own || !isTimestamp(own)) return undefined

  const { operations } = run.worldAt(at)
  const copies = run.serversAt(at).flatMap((server) => server.context.disk?.copies[getKey(later)] ?? [])
  for (const { op, version, value } of copies) {
    const earlier = operations.find((record) => record.op.id === op)
    if (earlier?.returnedAt === undefined || earlier.returnedAt > later.calledAt || !isNewer(version, own)) continue

    const wasAhead = isTimestamp(version) && version.number > later.calledAt
    if (!wasAhead && own.number >= later.calledAt) continue

    const clock = `${names(getIssuer(wasAhead ? version : own))}’s clock was ${wasAhead ? 'ahead' : 'behind'}`
    const noun = isTimestamp(version) ? 'timestamp' : 'version'
    return {
      value,
      reason: `${clock}, so the earlier ${formatRequest(earlier)} has a higher ${noun}`,
      remark: `The ${noun} of ${formatRequest(earlier)} is ${formatVersionNumber(version)}, and ${formatRequest(later)} has ${formatVersionNumber(own)}`,
    }
  }
  return undefined
}

export function explainLowerTimestamp({ fact, request, at }: Statement, context: Context): Wording | undefined {
  const inversion = request && findInversion(request, at, context)
  return inversion && { text: because(fact, inversion.reason), remark: inversion.remark }
}

const READ_CHECKS = new Set(['linearizable', 'sequential', 'read-your-writes'])

/** Explains a read that returns an earlier write than the last one, because of their timestamps. */
export function explainMisorderedRead({ check = '', at }: Statement, context: Context): Wording | undefined {
  const succeeded = context.run.worldAt(at).operations.filter(({ outcome }) => outcome === 'ok')
  const read = succeeded.find(({ op, returnedAt }) => op.op === 'read' && returnedAt === at)
  if (!READ_CHECKS.has(check) || !read) return undefined

  const write = succeeded.findLast(
    (record) =>
      record.op.op === 'write' && getKey(record) === getKey(read) && (record.returnedAt ?? at) <= read.calledAt,
  )
  const inversion = write && findInversion(write, at, context)
  if (!inversion || !isSameJsonValue(inversion.value, read.value)) return undefined
  return { text: because(`${context.names(read.client)}’s read is stale`, inversion.reason), remark: inversion.remark }
}
