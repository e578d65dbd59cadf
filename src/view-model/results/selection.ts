import { isFault } from '#core/engine/faults/interventions.ts'
import { resultLabels, type ComparedResult, type Result, type ResultKind } from '#core/engine/protocol/results.ts'
import { omit } from '#lib/omit.ts'
import { toSentence } from '#view-model/scene/text/event-sentences.ts'
import type { Comparison } from './comparison.ts'
import { findHarmlessResult } from './harmless.ts'
import { findMilestoneResults } from './milestones.ts'
import { findRequestResults } from './requests.ts'
import { findDivergence, findFailover, findLostWrites, findViolations, getVerdict } from './safety.ts'

/** Finds all results of a comparison, and selects those that the page shows. */

/** A result of the comparison has the fields of `ComparedResult`. One that a protocol finds does not. */
export type FoundResult = Result & Partial<ComparedResult>

const finders = [
  findLostWrites,
  findViolations,
  findFailover,
  findRequestResults,
  findMilestoneResults,
  findDivergence,
  findHarmlessResult,
]

/** Returns everything that the comparison and the protocol find, in the protocol's words. */
export function findResults(comparison: Comparison): readonly FoundResult[] {
  const { rules, from, delayed } = comparison
  const found = finders.flatMap((find) => find(comparison))
  // The reason why something is blocked is in the present tense, so it must be true after the action.
  const compared = found.map((result) =>
    result.kind === 'blocked' && result.at < from ? { ...result, at: from } : result,
  )

  const explained = compared.flatMap((result) => {
    // If the response itself is delayed, a retry in the meantime is not the reason.
    if (result.kind === 'delayed' && result.request && result.at === delayed?.at) return result
    const change = rules?.explain?.(result, comparison)
    if (change === null) return []
    if (typeof change === 'string') return { ...result, text: change }
    // A protocol that names the result also decides how severe it is, whatever the check guarantees.
    return { ...(change?.kind ? omit(result, 'check') : result), ...change }
  })
  // A cause may precede the action.
  return [...findProtocolResults(comparison), ...explained].map((result) => ({
    ...result,
    at: Math.max(result.at, from),
  }))
}

/** Returns what the protocol finds, and marks the harm that the opening's own faults do anyway. */
function findProtocolResults(comparison: Comparison): readonly Result[] {
  const { rules, healthy } = comparison
  const found = rules?.find?.(comparison) ?? []
  if (!healthy.run.plan.script.some(isFault)) return found

  const usual = rules?.find?.({ ...comparison, run: healthy, history: healthy, delayed: undefined }) ?? []
  return found.map((result) => {
    const isUsual = usual.some(({ kind, text }) => kind === result.kind && text === result.text)
    return isUsual && !MILD_KINDS.has(result.kind)
      ? { ...result, detail: 'The same happens without your faults.' }
      : result
  })
}

const KINDS = Object.keys(resultLabels) as readonly ResultKind[]

/** These say that nothing worse happens, so they are never shown before another result. */
export const MILD_KINDS: ReadonlySet<ResultKind> = new Set(['delayed', 'recovered', 'tolerated', 'no-effect-yet'])
/** These are worth a second sentence beside a result that is not about clients. */
const CLIENT_KINDS: ReadonlySet<ResultKind> = new Set(['blocked', 'rejected', 'outcome-unknown'])

/** Returns a number that is lower for a more severe result. */
function getRank({ kind, check, at, request, undelivered = [] }: FoundResult, { run, plan }: Comparison): number {
  // That a client reaches no server says least about the algorithm.
  const isCutOff =
    kind === 'blocked' &&
    undelivered.length > 0 &&
    undelivered.every(({ from, message }) => from === request?.client && message.type === 'request')
  if (isCutOff) return KINDS.indexOf('diverged') + 0.25

  // That the replicas diverge says more than that they lack a consistency which they never promised.
  const isExpected = kind === 'violation' && check !== undefined && getVerdict(run, check, at)?.isNotGuaranteed
  if (isExpected) return KINDS.indexOf('diverged') + 0.5

  // A protocol lists its most important invariant first, so that violation replaces an earlier one of another.
  const isAuxiliary = kind === 'violation' && plan.protocol.invariants.slice(1).some(({ id }) => id === check)
  return KINDS.indexOf(kind) + (isAuxiliary ? 0.5 : 0)
}

/** Returns the results that the page shows in turn: each is more severe than the one before, or updates it. */
export function selectResults(found: readonly FoundResult[], comparison: Comparison): readonly FoundResult[] {
  const ranked = found.map((result) => ({ result, rank: getRank(result, comparison) }))
  const worst = Math.min(...ranked.map(({ rank }) => rank))
  const candidates = ranked
    .filter(({ result, rank }) => rank === worst || !MILD_KINDS.has(result.kind))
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

export const formatResult = ({ kind, text }: Result): string => toSentence(`${resultLabels[kind]}: ${text}`)
