import { findReplicaGaps, type Gap } from '#core/checkers/guarantees/convergence.ts'
import { formatDisclaimer, type Verdict } from '#core/checkers/verdict.ts'
import type { Micros, NodeId } from '#core/engine/protocol.ts'
import type { ComparedResult, Result } from '#core/engine/protocol/results.ts'
import { DURABILITY_CHECK } from '#lib/durability-status.ts'
import { plural } from '#lib/format-text.ts'
import { verdictsAt } from '#runtime/verdicts.ts'
import { describeLossCause } from '#view-model/narration/caption.ts'
import { getPropertyName, getResultKind, SPLIT_BRAIN_CHECKS } from '#view-model/narration/what-can-go-wrong.ts'
import { describeClientWrite, spellOutSmallCount } from '#view-model/narration/phrases.ts'
import { getLeadershipIntervalsUpTo, getWritesWithDurability } from '#view-model/narration/visible-state.ts'
import { createResult, getEvidenceTime, type Comparison, type ResultFinder } from './comparison.ts'
import { findFirstTime, type Observation } from './observed-run.ts'

/** The results that only a checker may report, and those about leaders and replicas. */

export const getVerdict = ({ run, momentAt }: Observation, check: string, at: Micros): Verdict | undefined =>
  verdictsAt(run, momentAt(at)).find((verdict) => verdict.check === check)

export const getLostWrites = ({ run, momentAt }: Observation, at: Micros) =>
  getWritesWithDurability('lost', run, momentAt(at))

/** Says what the algorithm does not guarantee, and how the run has left its system model. */
function getCaveat(verdict: Verdict | undefined): { readonly detail?: string } {
  if (!verdict?.whyParts) return {}

  const { disclaimer, assumption } = verdict.whyParts
  const sentences: string[] = []
  if (disclaimer !== undefined) sentences.push(formatDisclaimer(disclaimer, `“${getPropertyName(verdict)}”`))
  if (assumption?.scope === 'model') sentences.push(assumption.text)
  return sentences.length > 0 ? { detail: sentences.join(' ') } : {}
}

export const findLostWrites: ResultFinder = (comparison) => {
  const { run, healthy, since, plan } = comparison
  const known = [...getLostWrites(run, since - 1), ...getLostWrites(healthy, healthy.to)].map(({ op }) => op.id)
  const getNew = (at: Micros) => getLostWrites(run, at).filter(({ op }) => !known.includes(op.id))
  const total = getNew(run.to).length
  if (total === 0) return []

  // The first loss shows at once, and the sentence is updated when the last one does.
  return [...new Set([1, total])].flatMap((count) => {
    const at = findFirstTime(run, (time) => getNew(time).length >= count)
    const [request, ...others] = getNew(at)
    if (!request) return []
    const subject =
      others.length === 0
        ? describeClientWrite(request, plan)
        : `${spellOutSmallCount(others.length + 1)} writes by ${comparison.names(...getNew(at).map(({ client }) => client))}`
    const fact = `${subject} got an OK, but ${plural(others.length + 1, 'is', 'are')} lost`
    const result = createResult({ kind: 'lost-write', at, fact, nodes: [request.client], request }, comparison)
    const cause = known.length === 0 ? describeLossCause(run.run, run.momentAt(at)).replace(/\.$/, '') : ''
    const text = cause === '' ? fact : `${fact}. ${cause}`
    return { ...result, text, check: DURABILITY_CHECK, ...getCaveat(getVerdict(run, DURABILITY_CHECK, at)) }
  })
}

export const findViolations: ResultFinder = (comparison) => {
  const { run, healthy, from } = comparison
  const isCurrent = (verdict: Verdict | undefined): boolean => {
    if (verdict?.holds !== false) return false
    const { check, again, at = from, until } = verdict
    const isOngoing = SPLIT_BRAIN_CHECKS.includes(check) && until === undefined
    return (again?.at ?? at) >= from || isOngoing || (!comparison.isRepair && (until ?? 0) > from)
  }

  return verdictsAt(run.run, run.momentAt(run.to)).flatMap((last) => {
    const { check, until } = last
    if (check === DURABILITY_CHECK || !isCurrent(last) || isCurrent(getVerdict(healthy, check, healthy.to))) return []
    const at = findFirstTime(run, (time) => isCurrent(getVerdict(run, check, time)))
    const verdict = getVerdict(run, check, at) ?? last
    if (!SPLIT_BRAIN_CHECKS.includes(check)) return describeViolation(verdict, at, comparison)
    return describeSplitBrain(verdict, at, until, comparison)
  })
}

/** Returns a guarantee that is violated after the action with or without faults, for example because a rule is off. */
export function findUnrelatedViolation(comparison: Comparison): Result | undefined {
  const { run, healthy, from } = comparison
  const verdict = verdictsAt(run.run, run.momentAt(run.to)).find(
    ({ check, holds, at = 0, isNotGuaranteed }) =>
      holds === false && at >= from && !isNotGuaranteed && getVerdict(healthy, check, healthy.to)?.holds === false,
  )
  if (!verdict) return undefined

  const at = findFirstTime(run, (time) => getVerdict(run, verdict.check, time)?.holds === false)
  const { kind, text } = describeViolation(getVerdict(run, verdict.check, at) ?? verdict, at, comparison)
  return { kind, at, text, detail: `“${getPropertyName(verdict)}” is violated without your faults too.` }
}

function describeViolation(verdict: Verdict, at: Micros, comparison: Comparison): ComparedResult {
  const { check, why, whyParts, evidence } = verdict
  const kind = getResultKind(verdict, comparison.plan.protocol) === 'blocked' ? 'blocked' : 'violation'
  const [sentence = ''] = (whyParts?.finding ?? why).trim().split(/(?<=\.) (?=[A-Z]|[nc]\d)/)
  const name = getPropertyName(verdict)
  const fact = sentence.replace(/\.$/, '')
  const result = createResult({ kind, at, fact, nodes: evidence.nodes ?? [] }, comparison)
  const { detail = '' } = getCaveat(verdict)
  return {
    ...result,
    check,
    detail: whyParts?.disclaimer === undefined ? `This violates “${name}”. ${detail}`.trim() : detail,
  }
}

function describeSplitBrain(verdict: Verdict, at: Micros, until: Micros | undefined, comparison: Comparison) {
  const { names, plan, run, formatDuration } = comparison
  const nodes = verdict.again?.nodes ?? verdict.evidence.nodes ?? []
  const rivals = (verb: string) => `${names(...nodes)} ${verb} ${nodes.length > 2 ? 'all' : 'both'}`
  const role = plan.protocol.leaderTitle ?? 'able to accept writes'
  const undelivered = run.undelivered.filter(({ from }) => nodes.includes(from))
  const create = (time: Micros, fact: string): ComparedResult => ({
    ...createResult({ kind: 'split-brain', at: time, fact, nodes, undelivered }, comparison),
    check: verdict.check,
    ...getCaveat(verdict),
  })

  if (until !== undefined && until <= at) return [create(at, `${rivals('were')} ${role} for an instant`)]

  const start = create(at, `${rivals('are')} ${role}`)
  if (until === undefined) return [start]
  const end = findFirstTime(run, (time) => time > at && (getVerdict(run, verdict.check, time)?.until ?? 0) > at)
  const beganAt = verdict.again?.at ?? verdict.at ?? at
  return [start, create(end, `${rivals('were')} ${role} for ${formatDuration(end - beganAt)}`)]
}

export const findFailover: ResultFinder = (comparison) => {
  const { run, healthy, from, plan, names, formatDuration } = comparison
  const getIntervals = (side: Observation) => getLeadershipIntervalsUpTo(side.run, side.momentAt(side.to))
  const intervals = getIntervals(run)
  const formerLeaders = intervals.findLast((interval) => interval.from < from && interval.leaders.length > 0)?.leaders
  if (!formerLeaders) return []

  const expected = getIntervals(healthy).flatMap((interval) => (interval.from >= from ? interval.leaders : []))
  const isNew = (id: string) => !formerLeaders.includes(id) && !expected.includes(id)
  const title = plan.protocol.leaderTitle ?? 'leader'
  const undelivered = run.undelivered.filter((message) => formerLeaders.includes(message.from))

  // The protocol may reject the first successor, such as a server that restarts in an old term.
  const later = intervals.filter((interval) => interval.from >= from)
  const successors = [...new Set(later.flatMap(({ leaders }) => leaders.filter(isNew)))].slice(0, 2)
  return successors.map((node) => {
    const at = later.find(({ leaders }) => leaders.includes(node))?.from ?? from
    const fact = `${names(node)} took over as ${title} after ${formatDuration(at - from)}`
    return createResult({ kind: 'failover', at, fact, nodes: [node], undelivered }, comparison)
  })
}

export const getGaps = ({ run, serversAt }: Observation, at: Micros): readonly Gap[] =>
  findReplicaGaps(serversAt(at), run.plan.protocol)

export const storesWrite = ({ run, serversAt }: Observation, id: NodeId, op: string | undefined, at: Micros): boolean =>
  serversAt(at).some((state) => state.id === id && run.plan.protocol.replica(state).some((entry) => entry.op === op))

export const isSameGap = (a: Gap, b: Gap): boolean =>
  JSON.stringify(a.copy.op ?? a.copy) === JSON.stringify(b.copy.op ?? b.copy)

/** Returns two gaps of which each is stored by a server that lacks the other, so that neither server is just behind. */
export function findMutualGaps(gaps: readonly Gap[]): readonly [Gap, Gap] | undefined {
  const opposes = (a: Gap, b: Gap) => a.holders.some((id) => b.lacking.includes(id))
  for (const gap of gaps) {
    const other = gaps.find((candidate) => opposes(gap, candidate) && opposes(candidate, gap))
    if (other) return [gap, other]
  }
  return undefined
}

export const findDivergence: ResultFinder = (comparison) => {
  const { run, healthy, from, names } = comparison
  // A replica that still has a value which the others have overwritten is only behind.
  const isOverwritten = ({ copy, lacking }: Gap) => lacking.some((id) => storesWrite(run, id, copy.op, from - 1))
  const pair = findMutualGaps(getGaps(run, run.to).filter((gap) => !isOverwritten(gap)))
  if (!pair || findMutualGaps(getGaps(healthy, healthy.to))) return []

  const [first, second] = pair
  const evidenceAt = getEvidenceTime(run.undelivered, comparison)
  const isShown = (time: Micros) => {
    const gaps = getGaps(run, time)
    return pair.every((gap) =>
      gaps.some((other) => isSameGap(gap, other) && other.holders.join() === gap.holders.join()),
    )
  }
  const at = findFirstTime(run, (time) => time >= evidenceAt && isShown(time))
  const left = first.holders.filter((id) => second.lacking.includes(id))
  const right = second.holders.filter((id) => first.lacking.includes(id))
  const fact = `${names(...left)} ${plural(left.length, 'stores', 'store')} other data than ${names(...right)}`
  const undelivered = run.undelivered.filter((message) => left.includes(message.from) && right.includes(message.to))
  return [createResult({ kind: 'diverged', at, fact, nodes: [...left, ...right], undelivered }, comparison)]
}
