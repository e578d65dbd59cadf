import { hasSameJsonText, type UserScriptEdit } from '#core/engine/scenario/user-edits.ts'
import { msToMicros, type NodeId } from '#core/engine/protocol.ts'
import type { OperationRecord } from '#core/engine/world.ts'
import { sum } from '#lib/lists.ts'
import type { VisibleState } from '../../visible-state.ts'
import type { ClientResponseInClaim, CounterfactualClaim, CounterfactualFinding } from '../claims.ts'
import { createRunComparator, type RunComparator } from './comparator.ts'

/** Returns the response to an operation, including one that arrived after the client timed out. */
function getResponse({ outcome, value, late }: OperationRecord): ClientResponseInClaim {
  const response = late ?? { outcome, value }
  if (response.outcome === 'open') return { outcome: 'open' }
  if (response.outcome === 'unknown') return { outcome: 'none' }
  // A tampered response can have any outcome, so treat everything else as a failure.
  if (response.outcome !== 'ok') return { outcome: 'failed' }
  return { outcome: 'ok', ...(response.value !== undefined && { value: response.value }) }
}

export function getResponseClaim({ world }: VisibleState, id: string): CounterfactualClaim | undefined {
  const record = world.operations.find(({ op }) => op.id === id)
  return record && { is: 'response', client: record.client, op: record.op, answer: getResponse(record) }
}

const isMissing = ({ outcome }: ClientResponseInClaim): boolean => outcome === 'open' || outcome === 'none'

/** Returns the id of the first operation that exists in both runs and satisfies `predicate`. */
const findMatchingOpId = (
  { world }: VisibleState,
  other: VisibleState,
  predicate: (inRun: OperationRecord, inOther: OperationRecord) => boolean,
): string | undefined => {
  const othersById = new Map(other.world.operations.map((record) => [record.op.id, record]))
  return world.operations.find((record) => {
    const counterpart = othersById.get(record.op.id)
    return counterpart && predicate(record, counterpart)
  })?.op.id
}

/** Finds a request that got a different response in the two runs, or a response in only one. */
export const findResponseDiff: RunComparator = createRunComparator(
  (run, without) =>
    findMatchingOpId(run, without, (inRun, inOther) => {
      const response = getResponse(inRun)
      const other = getResponse(inOther)
      // A successful transaction's reads are too long for a sentence, so compare only its outcome.
      const isSuccessfulTxn = inRun.op.txn && response.outcome === 'ok' && other.outcome === 'ok'
      return !isSuccessfulTxn && !(isMissing(response) && isMissing(other)) && !hasSameJsonText(response, other)
    }),
  getResponseClaim,
)

const toComparativeFinding = (now: readonly CounterfactualClaim[]): CounterfactualFinding | undefined =>
  now.length === 0 ? undefined : { effect: 'other', now, without: [] }

/** Reports that fewer requests succeeded in total than in the other run, if several clients were affected. */
export const findSuccessDrop: RunComparator = (run, without) =>
  toComparativeFinding(getFewerSuccessClaims(run, without).filter(({ client }) => client === undefined))

/** Reports the outcome of a request that the user added, which has no counterpart in the other run. */
export function findAddedRequestOutcome(
  run: VisibleState,
  without: VisibleState,
  { intervention, isRemoved }: UserScriptEdit,
): CounterfactualFinding | undefined {
  if (intervention.do !== 'op' || intervention.client === undefined || isRemoved) return undefined
  const others = new Set(without.world.operations.map(({ op }) => op.id))
  const added = run.world.operations.find(
    ({ op, client }) => client === intervention.client && op.op === intervention.op && !others.has(op.id),
  )
  const claim = added && getResponseClaim(run, added.op.id)
  return claim && toComparativeFinding([claim])
}

/** Finds a request whose latency differs between the runs by at least one second of playback time. */
export const findLatencyDiff: RunComparator = (run, without) => {
  const laterBy = (inRun: OperationRecord, inOther: OperationRecord): number => {
    const [at = 0, other = at] = [inRun, inOther].map(({ late, returnedAt }) => late?.at ?? returnedAt)
    return getResponse(inRun).outcome === 'ok' ? at - other : 0
  }
  const { pace } = run.run.plan
  const id = findMatchingOpId(run, without, (inRun, inOther) => Math.abs(laterBy(inRun, inOther)) >= msToMicros(pace))
  const [inRun, inOther] = [run, without].map(({ world }) => world.operations.find(({ op }) => op.id === id))
  return inRun && inOther
    ? toComparativeFinding([{ is: 'latency', client: inRun.client, op: inRun.op, laterBy: laterBy(inRun, inOther) }])
    : undefined
}

type SuccessCountClaim = Extract<CounterfactualClaim, { is: 'successCount' }>

/** Reports how many fewer requests succeeded than in the other run: for one client, or in total if several. */
export function getFewerSuccessClaims(run: VisibleState, without: VisibleState): readonly SuccessCountClaim[] {
  const inRun = countSuccessesByClient(run)
  const inOther = countSuccessesByClient(without)
  const shortfall = (client: NodeId) => (inOther.get(client) ?? 0) - (inRun.get(client) ?? 0)
  const [worst, ...more] = [...inOther.keys()]
    .filter((client) => shortfall(client) > 0)
    .toSorted((a, b) => shortfall(b) - shortfall(a))
  if (worst === undefined) return []
  const [count = 0, others = 0] = [inRun, inOther].map((oks) => sum([...oks.values()]))
  // If other clients make up the total, name only the worst-affected client.
  const coversAll = more.length > 0 && others > count
  const isLate = run.world.operations.some(
    ({ client, late }) => late?.outcome === 'ok' && (coversAll || client === worst),
  )
  const counts = coversAll
    ? { count, shortfall: others - count }
    : { client: worst, count: inRun.get(worst) ?? 0, shortfall: shortfall(worst) }
  return [{ is: 'successCount', ...counts, ...(isLate && { isLate }) }]
}

function countSuccessesByClient({ world }: VisibleState): ReadonlyMap<NodeId, number> {
  const counts = new Map<NodeId, number>()
  for (const { client, outcome } of world.operations)
    if (outcome === 'ok') counts.set(client, (counts.get(client) ?? 0) + 1)
  return counts
}
