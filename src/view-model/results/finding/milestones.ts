import type { Micros } from '#core/engine/protocol.ts'
import type { Milestone } from '#core/engine/protocol/results.ts'
import type { TraceEventOf } from '#core/engine/trace.ts'
import { fillNoteTemplate } from '#view-model/scene/text/event-sentences.ts'
import type { Comparison } from './comparison.ts'
import { getEvidenceTime, type Finder, type Finding } from './finding.ts'
import { getUndeliveredBefore, observeRun, type Observation } from './observed-run.ts'

/** The results that show in the notes that a protocol declares as its output. */

interface ReachedMilestone {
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
  const { notes } = since < from ? observeRun(side.source, since, side.to) : side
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

/** Returns the first of `reached`, with all nodes that have the same output. `at` is when the last of them has it. */
export function findFirstOutput(reached: readonly ReachedMilestone[]) {
  const [first] = reached
  if (!first) return undefined

  const { phrase, value, note } = first
  const alike = reached.filter((other) => other.phrase === phrase && other.value === value)
  const nodes = [...new Set(alike.map((other) => other.note.node))]
  const at: Micros = Math.max(...nodes.map((id) => alike.find((other) => other.note.node === id)?.note.at ?? 0))
  return { at, nodes, note, fact: { is: 'output', phrase, value } as const }
}

export const findMilestoneChanges: Finder = (comparison) => {
  const { run, baseline, previous, isRepair } = comparison
  const reached = getMilestones(run, comparison)
  const missing = findMissing(reached, getMilestones(baseline, comparison), comparison)
  if (isRepair) return missing

  const others = getMilestones(previous, comparison)
  return [...missing, ...findUnexpected(reached, others, comparison), ...findDelayed(reached, others, comparison)]
}

function findMissing(
  reached: readonly ReachedMilestone[],
  expected: readonly ReachedMilestone[],
  comparison: Comparison,
): readonly Finding[] {
  const { run, baseline, dueAt, from } = comparison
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
  const undelivered = getUndeliveredBefore(run, baseline, first.note)
  const earlier = reached.filter(({ note, phrase }) => phrase === first.phrase && nodes.includes(note.node))
  const at = Math.max(
    from,
    first.note.at,
    getEvidenceTime(undelivered, comparison),
    ...earlier.map(({ note }) => note.at),
  )
  const fact = { is: 'noOutput', phrase: first.phrase, isRepeat: first.nth > 1 } as const
  return [{ kind: 'blocked', at, nodes, note: first.note, undelivered, fact }]
}

function findUnexpected(
  reached: readonly ReachedMilestone[],
  others: readonly ReachedMilestone[],
  comparison: Comparison,
): readonly Finding[] {
  const unexpected = reached.filter((entry) => {
    const other = findCounterpart(entry, others)
    return other ? other.value !== entry.value : entry.nth === 1
  })
  const [first] = unexpected
  const output = findFirstOutput(unexpected)
  if (!first || !output) return []

  const fact = { ...output.fact, usual: findCounterpart(first, others)?.value }
  const kind = first.milestone.kind ?? 'different-result'
  return [{ ...output, kind, fact, undelivered: comparison.run.undelivered }]
}

function findDelayed(
  reached: readonly ReachedMilestone[],
  others: readonly ReachedMilestone[],
  comparison: Comparison,
): readonly Finding[] {
  const { run, previous, second } = comparison
  for (const entry of reached) {
    const other = findCounterpart(entry, others)
    const delay = entry.note.at - (other ?? entry).note.at
    const output = findFirstOutput([entry])
    if (!other || !output || delay < second) continue

    const undelivered = getUndeliveredBefore(run, previous, other.note)
    return [{ ...output, kind: 'delayed', undelivered, fact: { is: 'late', work: output.fact, by: delay } }]
  }
  return []
}
