import type { ResultKind } from '#core/engine/protocol/results.ts'
import type { FoundResult } from './explanation.ts'
import type { Comparison } from './finding/comparison.ts'
import { getVerdict } from './finding/safety.ts'
import { MILD_KINDS } from './result.ts'
import { formatResult } from './wording/remarks.ts'

/** Selects the results that the page shows. */

/** Most severe first. A result has the rank of its kind, unless `getRankName` gives it one of the others. */
const RANKS = [
  'lost-write',
  'split-brain',
  'violation',
  // A protocol lists its most important invariant first, so that violation replaces an earlier one of another.
  'auxiliary-violation',
  'unavailable-write',
  'failover',
  'blocked',
  'rejected',
  'outcome-unknown',
  'declared-dead',
  'diverged',
  // That a client reaches no server says little about the algorithm.
  'cut-off-client',
  // That the replicas diverge says more than that they lack a consistency which they never guaranteed.
  'expected-violation',
  // Until a leader serves without the write, a request that waits for it says more.
  'offline-write',
  'different-result',
  'prevented',
  'delayed',
  'recovered',
  'tolerated',
  'same-outcome',
  'unchanged',
  'pending',
] as const

type RankName = (typeof RANKS)[number]

/** These are worth a second sentence beside a result that is not about clients. */
const CLIENT_KINDS: ReadonlySet<ResultKind> = new Set(['blocked', 'rejected', 'outcome-unknown'])

const isOnlyOffline = ({ kind, isServedWithout }: FoundResult): boolean =>
  kind === 'unavailable-write' && !isServedWithout

const isClientCutOff = ({ kind, request, undelivered = [] }: FoundResult): boolean =>
  kind === 'blocked' &&
  undelivered.length > 0 &&
  undelivered.every(({ from, message }) => from === request?.client && message.type === 'request')

function getViolationRank({ check, at, isNamed }: FoundResult, { run, plan }: Comparison): RankName {
  const isExpected = check !== undefined && getVerdict(run, check, at)?.isNotGuaranteed
  if (isExpected && !isNamed) return 'expected-violation'

  const isAuxiliary = plan.protocol.invariants.slice(1).some(({ id }) => id === check)
  return isAuxiliary ? 'auxiliary-violation' : 'violation'
}

function getRankName(result: FoundResult, comparison: Comparison): RankName {
  if (isOnlyOffline(result)) return 'offline-write'
  if (isClientCutOff(result)) return 'cut-off-client'
  return result.kind === 'violation' ? getViolationRank(result, comparison) : result.kind
}

/** Returns a number that is lower for a more severe result. */
const getRank = (result: FoundResult, comparison: Comparison): number => RANKS.indexOf(getRankName(result, comparison))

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
