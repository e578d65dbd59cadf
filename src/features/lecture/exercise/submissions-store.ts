import { create } from 'zustand'
import type { LecturePart } from '../../../runtime/lecture/lecture.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import { isGoalAlreadyReached } from '../../../runtime/exercise-grading/attempt.ts'
import type { ExerciseSpec } from '../../../runtime/exercise-grading/grade.ts'
import {
  withSubmissionGrade,
  addSubmissions,
  type SubmissionRow,
} from '../../../runtime/exercise-grading/submissions.ts'
import { isSameJsonValue } from '../../../runtime/share-link/edits.ts'
import { findShareLinks } from '../../../runtime/share-link/find-links.ts'
import type { PlacedPart } from '../editor/store.ts'
import { openStory } from '../open-part.ts'
import { judged } from './grade.ts'
import { yieldToBrowser } from '../../../ui/state/time-slicing.ts'

/** What was handed in to one part, as long as the page is there. */
interface HandIns {
  readonly part: LecturePart
  readonly exercise: ExerciseSpec
  /** Its run. */
  readonly given: Plan
  /** Without any act: then it is no exercise. */
  readonly isReachedAtOnce: boolean
  readonly rows: readonly SubmissionRow[]
}

interface Desk {
  /** The place in the lecture whose exercise is looked at. */
  readonly key: string | null
  readonly all: Readonly<Record<string, HandIns>>
}

export const useHandIns = create<Desk>()(() => ({ key: null, all: {} }))

export const closeHandIns = (): void => useHandIns.setState({ key: null })

/** What was judged by another goal, or in another run, is judged anew. Throws a `LinkError` for a part that cannot be opened. */
export async function openHandIns({ key, part }: PlacedPart): Promise<void> {
  if (!part.goal) return
  const there = useHandIns.getState().all[key]
  if (there && isSameExercise(there.part, part)) return useHandIns.setState({ key })
  const run = (await openStory(part)).player.run()
  const given = run.plan
  const exercise = { goal: part.goal.reached, authored: given.scenario }
  const set = { part, exercise, given, isReachedAtOnce: isGoalAlreadyReached(run, exercise.goal) }
  useHandIns.setState(({ all }) => {
    const rows = (all[key]?.rows ?? []).map(({ link, count: times, labels: beside }) => ({
      link,
      count: times,
      labels: beside,
    }))
    return { key, all: { ...all, [key]: { ...set, rows } } }
  })
  void judgeAll(key)
}

const setIn = ({ scenario, variant, run, goal }: LecturePart) => [scenario, variant, run, goal?.reached]
/** Whatever is said of it. */
export const isSameExercise = (one: LecturePart, other: LecturePart): boolean =>
  isSameJsonValue(setIn(one), setIn(other))

/** How many links there are in a text; they are judged one after the other. */
export function takeHandIns(key: string, text: string): number {
  const links = findShareLinks(text)
  change(key, (rows) => addSubmissions(rows, links))
  void judgeAll(key)
  return links.length
}

/** These links and no others; what was judged before is not played again. */
export function replaceHandIns(key: string, links: readonly string[]): void {
  change(key, (before) => {
    const judgements = new Map(before.map(({ link, grade: judgement }) => [link, judgement]))
    const rows = addSubmissions(
      [],
      links.map((link) => ({ link, label: '' })),
    )
    return rows.map((row) => ({ ...row, grade: judgements.get(row.link) }))
  })
  void judgeAll(key)
}

export const clearHandIns = (key: string): void => change(key, () => [])

function change(key: string, how: (rows: readonly SubmissionRow[]) => readonly SubmissionRow[]): void {
  const { all } = useHandIns.getState()
  const there = all[key]
  if (there) useHandIns.setState({ all: { ...all, [key]: { ...there, rows: how(there.rows) } } })
}

const busy = new Set<string>()

async function judgeAll(key: string): Promise<void> {
  if (busy.has(key)) return
  busy.add(key)
  for (;;) {
    const { exercise, rows = [] } = useHandIns.getState().all[key] ?? {}
    const next = rows.find(({ grade: judgement }) => !judgement)
    if (!exercise || !next) break
    // A link that is rejected without a worker would otherwise never yield to the page.
    await yieldToBrowser()
    const judgement = await judged(next.link, exercise)
    // The goal may have been changed meanwhile.
    if (useHandIns.getState().all[key]?.exercise === exercise)
      change(key, (now) => withSubmissionGrade(now, next.link, judgement))
  }
  busy.delete(key)
}
