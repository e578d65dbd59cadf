import type { Micros } from '#core/engine/protocol.ts'
import type { ComparedResult, Milestone } from '#core/engine/protocol/results.ts'
import type { TraceEventOf } from '#core/engine/trace.ts'
import { fillNoteTemplate } from '#view-model/scene/text/event-sentences.ts'
import { createResult, getEvidenceTime, type Comparison, type ResultFinder } from './comparison.ts'
import { getUndeliveredBefore, observeRun, type Observation } from './observed-run.ts'

/** The results that show in the notes that a protocol declares as its output. */

export interface ReachedMilestone {
  readonly note: TraceEventOf<'note'>
  readonly milestone: Milestone
  readonly phrase: string
  readonly value: string
  /** Counts the node's milestones with this phrase, from 1. */
  readonly nth: number
}

/** Returns the milestones of a run after the fault. After a repair, that includes those since the fault. */
export function getMilestones(side: Observation, { rules, since, from }: Comparison): readonly ReachedMilestone[] {
  const declared = rules?.milestones ?? {}
  const { notes } = since < from ? observeRun(side.run, since, side.to) : side
  const counts = new Map<string, number>()
  return notes(...Object.keys(declared)).flatMap((note) => {
    const milestone = declared[note.note]
    if (!milestone || (milestone.isPeriodic && note.at < from)) return []
    const phrase = fillNoteTemplate(milestone.phrase, note)
    const nth = (counts.get(`${note.node} ${phrase}`) ?? 0) + 1
    counts.set(`${note.node} ${phrase}`, nth)
    if (milestone.isPeriodic && nth > 1) return []
    return { note, milestone, phrase, value: fillNoteTemplate(milestone.value ?? '', note), nth }
  })
}

const findCounterpart = ({ note, phrase, nth }: ReachedMilestone, others: readonly ReachedMilestone[]) =>
  others.find((other) => other.note.node === note.node && other.phrase === phrase && other.nth === nth)

const withValue = ({ phrase, value }: ReachedMilestone): string => `${phrase} ${value}`.trim()

/** Turns `enter the critical section` into `enters the critical section`. */
const toSingular = (phrase: string): string =>
  phrase.replace(/^\w+/, (verb) => verb + (/(s|sh|ch)$/.test(verb) ? 'es' : 's'))

/** Describes the first of `reached` and the others like it: `S1 and S2 decide 1`. */
export function describeMilestones(reached: readonly ReachedMilestone[], { names }: Comparison) {
  const [first] = reached
  if (!first) return undefined
  const alike = reached.filter((other) => withValue(other) === withValue(first))
  const nodes = [...new Set(alike.map(({ note }) => note.node))]
  const at: Micros = Math.max(...nodes.map((id) => alike.find(({ note }) => note.node === id)?.note.at ?? 0))
  const fact = `${names(...nodes)} ${nodes.length > 1 ? withValue(first) : toSingular(withValue(first))}`
  return { fact, nodes, at, note: first.note }
}

export const findMilestoneResults: ResultFinder = (comparison) => {
  const { run, healthy, previous, isRepair } = comparison
  const reached = getMilestones(run, comparison)
  const missing = findMissing(reached, getMilestones(healthy, comparison), comparison)
  if (isRepair) return missing

  const others = getMilestones(previous, comparison)
  return [...missing, ...findUnexpected(reached, others, comparison), ...findDelayed(reached, others, comparison)]
}

function findMissing(
  reached: readonly ReachedMilestone[],
  expected: readonly ReachedMilestone[],
  comparison: Comparison,
): readonly ComparedResult[] {
  const { run, healthy, dueAt, from, names } = comparison
  const running = run.worldAt(run.to).nodes.flatMap(({ state }) => (state.up === 'up' ? state.id : []))
  // Nothing is expected of a crashed node, unless it is the only one that has this output.
  const isExpected = ({ note, phrase }: ReachedMilestone) =>
    running.includes(note.node) || expected.every((other) => other.phrase !== phrase || other.note.node === note.node)
  const missing = expected.filter(
    (entry) => entry.note.at <= dueAt && isExpected(entry) && !findCounterpart(entry, reached),
  )
  const [first] = missing
  if (!first) return []

  const alike = missing.filter(({ phrase, nth }) => phrase === first.phrase && nth > 1 === first.nth > 1)
  const nodes = [...new Set(alike.map(({ note }) => note.node))]
  const undelivered = getUndeliveredBefore(run, healthy, first.note)
  const earlier = reached.filter(({ note, phrase }) => phrase === first.phrase && nodes.includes(note.node))
  const at = Math.max(
    from,
    first.note.at,
    getEvidenceTime(undelivered, comparison),
    ...earlier.map(({ note }) => note.at),
  )
  const fact = `${names(...nodes)} ${nodes.length > 1 ? 'do' : 'does'} not ${first.phrase}${first.nth > 1 ? ' again' : ''}`
  return [createResult({ kind: 'blocked', at, fact, nodes, note: first.note, undelivered }, comparison)]
}

function findUnexpected(
  reached: readonly ReachedMilestone[],
  others: readonly ReachedMilestone[],
  comparison: Comparison,
): readonly ComparedResult[] {
  const unexpected = reached.filter((entry) => {
    const other = findCounterpart(entry, others)
    return other ? other.value !== entry.value : entry.nth === 1
  })
  const [first] = unexpected
  const described = describeMilestones(unexpected, comparison)
  if (!first || !described) return []

  const other = findCounterpart(first, others)
  const fact = other ? `${described.fact} instead of ${other.value}` : described.fact
  const kind = first.milestone.kind ?? 'different-result'
  return [createResult({ ...described, kind, fact, undelivered: comparison.run.undelivered }, comparison)]
}

function findDelayed(
  reached: readonly ReachedMilestone[],
  others: readonly ReachedMilestone[],
  comparison: Comparison,
): readonly ComparedResult[] {
  const { run, previous, second, formatDuration } = comparison
  for (const entry of reached) {
    const other = findCounterpart(entry, others)
    const delay = entry.note.at - (other ?? entry).note.at
    const described = describeMilestones([entry], comparison)
    if (!other || !described || delay < second) continue

    const fact = `${described.fact} ${formatDuration(delay)} later than without this fault`
    const undelivered = getUndeliveredBefore(run, previous, other.note)
    return [createResult({ ...described, kind: 'delayed', fact, undelivered }, comparison)]
  }
  return []
}
