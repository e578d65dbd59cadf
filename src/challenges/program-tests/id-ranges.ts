import type { Checker, CheckerInput } from '#engine/checkers/checker.ts'
import { blameResponse, getOkOperations, quoteValue, valueToJsonKey } from '#engine/checkers/guarantees/responses.ts'
import type { Verdict } from '#engine/checkers/verdict.ts'
import { groupBy } from '#engine/lib/lists.ts'
import { createWeakCache } from '#engine/lib/memoize.ts'
import type { RunPlan } from '#engine/simulator/plan.ts'
import type { NodeId } from '#engine/simulator/protocol.ts'
import { formatNumber } from '#visualizer/captions/metrics.ts'
import { CONSECUTIVE_REQUESTS, sampleIds, type SampledId } from './id-sampling.ts'

/** Finds IDs that repeat only after more requests than a run has, such as `server * 1000 + counter`. */

export const ID_RANGES_CHECK_ID = 'id-ranges'

interface Duplicate {
  readonly first: SampledId
  readonly second: SampledId
}

interface SamplingResult {
  readonly duplicate: Duplicate | undefined
  /** The number of the last request that every server has answered. */
  readonly lastRequest: number
}

const cache = createWeakCache<SamplingResult | undefined>()

/** Returns undefined if the program repeats an ID at once. The check of the run's responses then explains it better. */
export function createIdRangesChecker(plan: RunPlan): Checker | undefined {
  const result = cache(plan.protocol, [JSON.stringify([listServers(plan), plan.config])], () =>
    sampleServers(plan, 1).duplicate ? undefined : sampleServers(plan),
  )
  if (!result) return undefined

  const { duplicate, lastRequest } = result
  return {
    id: ID_RANGES_CHECK_ID,
    title: 'Unique IDs after many requests',
    check: (input) => (duplicate ? blameServer(duplicate, input) : { holds: true, why: describeScope(lastRequest) }),
  }
}

/** Returns what a passed run has shown about later requests, if its challenge has this check. */
export const getIdRangesScope = (verdicts: readonly Verdict[] = []): string | undefined =>
  verdicts.find(({ check, holds }) => check === ID_RANGES_CHECK_ID && holds)?.why

const listServers = ({ nodes }: RunPlan): readonly NodeId[] => nodes.filter(({ client }) => !client).map(({ id }) => id)

function sampleServers(plan: RunPlan, lastRequest?: number): SamplingResult {
  const { source } = plan.protocol
  const servers = listServers(plan)
  const samples = servers.map((me) => {
    const peers = servers.filter((id) => id !== me)
    return source ? sampleIds({ source, me, peers, settings: plan.config }, lastRequest) : []
  })
  return {
    duplicate: findFirstDuplicate(samples.flat()),
    lastRequest: Math.min(...samples.map((own) => own.findLast(({ followsRestart }) => !followsRestart)?.request ?? 0)),
  }
}

function findFirstDuplicate(samples: readonly SampledId[]): Duplicate | undefined {
  const inOrder = samples.toSorted((a, b) => a.request - b.request)
  const samplesById = groupBy(inOrder, ({ id }) => valueToJsonKey(id))
  for (const second of inOrder) {
    const equal = samplesById.get(valueToJsonKey(second.id)) ?? []
    const first = equal.slice(0, equal.indexOf(second)).find((other) => canShareRun(other, second))
    if (first) return { first, second }
  }
  return undefined
}

/** A server's sample after a restart follows only its earlier samples without one. */
const canShareRun = (first: SampledId, second: SampledId): boolean =>
  first.server !== second.server || (!first.followsRestart && first.request < second.request)

/** The violation belongs to the program, so a run has it as soon as that server issues an ID. */
function blameServer(duplicate: Duplicate, input: CheckerInput): ReturnType<Checker['check']> {
  const { server } = duplicate.second
  const response = getOkOperations(input, 'generate').find(({ op }) => op.to === server)
  if (!response) return { holds: true, why: `${server} has not issued an ID.` }
  return blameResponse(describeDuplicate(duplicate), response)
}

function describeDuplicate({ first, second }: Duplicate): string {
  const describeRequest = ({ request, followsRestart }: SampledId) =>
    `its request number ${formatNumber(request)}${followsRestart ? ', if it restarts just before that request' : ''}`

  const finding = `In a run with enough requests, ${first.server} returns the ID ${quoteValue(first.id)} for ${describeRequest(first)}. ${second.server} returns the same ID for ${describeRequest(second)}.`
  return second.request > CONSECUTIVE_REQUESTS
    ? `${finding} The test skipped most of these requests. It assumes that they change the server’s counters as the first ${formatNumber(CONSECUTIVE_REQUESTS)} did.`
    : finding
}

function describeScope(lastRequest: number): string {
  const assumption = 'The result assumes that all others are unique too.'
  if (lastRequest < CONSECUTIVE_REQUESTS)
    return `The IDs of the test runs are unique. The program needs messages, timers or much time to issue more. ${assumption}`
  if (lastRequest === CONSECUTIVE_REQUESTS)
    return `The first ${formatNumber(lastRequest)} IDs of each server are unique. ${assumption}`
  return `A sample of each server’s first ${formatNumber(lastRequest)} IDs is unique. ${assumption}`
}
