import { resultLabels, type ResultKind } from '#core/engine/protocol/results.ts'
import type { FoundResult } from './explanation.ts'
import type { Comparison } from './finding/comparison.ts'
import { getVerdict } from './finding/safety.ts'
import { MILD_KINDS } from './shown-result.ts'
import { formatResult } from './wording/remarks.ts'

/** Selects the results that the page shows. */

const KINDS = Object.keys(resultLabels) as readonly ResultKind[]

/** These are worth a second sentence beside a result that is not about clients. */
const CLIENT_KINDS: ReadonlySet<ResultKind> = new Set(['blocked', 'rejected', 'outcome-unknown'])

const isOnlyOffline = ({ kind, isServedWithout }: FoundResult): boolean =>
  kind === 'unavailable-write' && !isServedWithout

/** Returns a number that is lower for a more severe result. */
function getRank(result: FoundResult, { run, plan }: Comparison): number {
  const { kind, check, at, request, undelivered = [] } = result

  // Until a leader serves without the write, a request that waits for it says more.
  if (isOnlyOffline(result)) return KINDS.indexOf('diverged') + 0.75

  // That a client reaches no server says least about the algorithm.
  const isCutOff =
    kind === 'blocked' &&
    undelivered.length > 0 &&
    undelivered.every(({ from, message }) => from === request?.client && message.type === 'request')
  if (isCutOff) return KINDS.indexOf('diverged') + 0.25

  // That the replicas diverge says more than that they lack a consistency which they never promised.
  const isExpected = kind === 'violation' && check !== undefined && getVerdict(run, check, at)?.isNotGuaranteed
  if (isExpected && !result.isNamed) return KINDS.indexOf('diverged') + 0.5

  // A protocol lists its most important invariant first, so that violation replaces an earlier one of another.
  const isAuxiliary = kind === 'violation' && plan.protocol.invariants.slice(1).some(({ id }) => id === check)
  return KINDS.indexOf(kind) + (isAuxiliary ? 0.5 : 0)
}

/**
 * Returns the results that the page shows in turn: each is more severe than the one before, or updates it.
 * A mild result is never shown before another one.
 */
export function selectResults(found: readonly FoundResult[], comparison: Comparison): readonly FoundResult[] {
  const ranked = found.map((result) => ({ result, rank: getRank(result, comparison) }))
  const worst = Math.min(...ranked.map(({ rank }) => rank))
  const candidates = ranked
    .filter(({ result, rank }) => rank === worst || !(MILD_KINDS.has(result.kind) || isOnlyOffline(result)))
    .toSorted((a, b) => a.result.at - b.result.at || a.rank - b.rank)

  const shown: FoundResult[] = []
  let main: (typeof ranked)[number] | undefined
  let client: FoundResult | undefined
  for (const candidate of candidates) {
    const { result, rank } = candidate
    const isUpdate = rank === main?.rank && (result.kind === 'split-brain' || result.kind === 'lost-write')
    const isMain = !main || rank < main.rank || isUpdate
    const isFirstForClient = !client && CLIENT_KINDS.has(result.kind)
    if (isMain) main = candidate
    if (isFirstForClient) client = result
    if (!main || !(isMain || (isFirstForClient && main.result.kind === 'failover'))) continue

    const detail = main.result.kind === 'failover' && client ? formatResult(client) : main.result.detail
    if (shown.at(-1)?.at === result.at) shown.pop()
    shown.push({ ...main.result, at: result.at, ...(detail !== undefined && { detail }) })
  }
  return shown
}
