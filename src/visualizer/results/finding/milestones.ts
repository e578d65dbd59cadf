import type { Micros } from '#engine/simulator/protocol.ts'
import type { Finding, Milestone } from '#engine/simulator/protocol/results.ts'
import type { TraceEventOf } from '#engine/simulator/trace.ts'
import { fillNoteTemplate } from '#visualizer/scene/text/event-sentences.ts'
import type { Comparison } from './comparison.ts'
import { getEvidenceTime, type Finder } from './finding.ts'
import { getUndeliveredBefore, observeRun, type Observation } from './observed-run.ts'

/** The results that show in the notes that a protocol declares as its output. */

interface ReachedMilestone {
  readonly note: TraceEventOf<'note'>
  readonly milestone: Milestone
  readonly phrase: string
  readonly value: string
  /** Identifies the output in every run, by the values of the note that its phrase uses. */
  readonly key: string
  /** Counts the node's milestones with this key, from 1. */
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
    const key = getOutputKey(milestone, note)
    const nth = (counts.get(`${note.node} ${key}`) ?? 0) + 1
    counts.set(`${note.node} ${key}`, nth)
    if (milestone.isPeriodic && nth > 1) return []
    return { note, milestone, key, phrase, value: fillNoteTemplate(milestone.value ?? '', note), nth }
  })
}

function getOutputKey({ phrase }: Milestone, { values }: TraceEventOf<'note'>): string {
  const used = Object.keys(values).filter((name) => phrase.includes(`{${name}}`))
  return JSON.stringify([phrase, ...used.toSorted().map((name) => values[name])])
}

const findCounterpart = ({ note, key, nth }: ReachedMilestone, others: readonly ReachedMilestone[]) =>
  others.find((other) => other.note.node === note.node && other.key === key && other.nth === nth)

const toSubject = ({ note }: TraceEventOf<'note'>) => ({ type: 'output', id: note })

/** Returns the first of `reached`, with all nodes that have the same output. `at` is when the last of them has it. */
export function findFirstOutput(reached: readonly ReachedMilestone[]) {
  const [first] = reached
  if (!first) return undefined

  const { key, phrase, value, note } = first
  const alike = reached.filter((other) => other.key === key && other.value === value)
  const nodes = [...new Set(alike.map((other) => other.note.node))]
  const at: Micros = Math.max(...nodes.map((id) => alike.find((other) => other.note.node === id)?.note.at ?? 0))
  return { at, nodes, note, subject: toSubject(note), undelivered: [], what: { is: 'output', phrase, value } as const }
}

export const findMilestoneChanges: Finder = (comparison) => {
  const { run, baseline, previous, actionIsRepair } = comparison
  const reached = getMilestones(run, comparison)
  const missing = findMissing(reached, getMilestones(baseline, comparison), comparison)
  if (actionIsRepair) return missing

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
  const isExpected = ({ note, key }: ReachedMilestone) =>
    running.includes(note.node) || expected.every((other) => other.key !== key || other.note.node === note.node)
  const missing = expected.filter(
    (entry) => entry.note.at <= dueAt && isExpected(entry) && !findCounterpart(entry, reached),
  )
  const [first] = missing
  if (!first) return []

  const alike = missing.filter(({ key, nth }) => key === first.key && nth > 1 === first.nth > 1)
  const nodes = [...new Set(alike.map(({ note }) => note.node))]
  const undelivered = getUndeliveredBefore(run, baseline, first.note)
  const earlier = reached.filter(({ note, key }) => key === first.key && nodes.includes(note.node))
  const at = Math.max(
    from,
    first.note.at,
    getEvidenceTime(undelivered, comparison),
    ...earlier.map(({ note }) => note.at),
  )
  const what = { is: 'noOutput', phrase: first.phrase, isRepeat: first.nth > 1 } as const
  return [{ kind: 'blocked', at, nodes, subject: toSubject(first.note), note: first.note, undelivered, what }]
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

  const what = { ...output.what, usual: findCounterpart(first, others)?.value }
  const kind = first.milestone.kind ?? 'different-result'
  const undelivered = comparison.run.undelivered.filter(({ to }) => output.nodes.includes(to))
  return [{ ...output, kind, what, undelivered }]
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
    return [{ ...output, kind: 'delayed', undelivered, what: { is: 'shifted', work: output.what, by: delay } }]
  }
  return []
}
