import { type Plan, createPlan } from '../../../core/engine/plan.ts'
import type { SubmissionDuplicates, SubmissionRow } from '../../../runtime/exercise-grading/submissions.ts'
import { compareNatural } from '../../../ui/browser/natural-sort.ts'
import { addressOf } from '../../share/site.ts'
import type { Table } from '../../../ui/browser/table-export.ts'
import { strings } from './strings.ts'
import { isReached, judgementText } from './grade.ts'
import { diffRunSetups } from '../../../view-model/narration/compare/setup-differences.ts'
import { strings as compared } from '../../../view-model/narration/compare/strings.ts'
import type { ExerciseSolution } from '../../../runtime/exercise-grading/grade.ts'

/** A row of the list, and what it has in common with earlier ones. */
export interface Entry {
  readonly row: SubmissionRow
  /** From 1, in the order in which they came. */
  readonly number: number
  readonly alike: SubmissionDuplicates
}

/** Those without a name come last: nobody would look for them elsewhere. */
export function sortedByName(entries: readonly Entry[]): readonly Entry[] {
  const named = entries.map((entry) => ({ entry, name: nameOf(entry.row) }))
  return named
    .toSorted((a, b) => Number(a.name === '') - Number(b.name === '') || compareNatural(a.name, b.name))
    .map(({ entry }) => entry)
}

/** One row for each link, with its heading: also for those that cannot be read. */
export function marksOf(entries: readonly Entry[], given: Plan): Table {
  const columns = [
    strings.number(),
    strings.nameColumn(),
    strings.reachedColumn(),
    strings.resultColumn(),
    strings.doneColumn(),
    strings.whyColumn(),
    strings.remarksColumn(),
    strings.linkColumn(),
  ]
  const cells = ({ row, number, alike }: Entry) => {
    const { name, result, done, why, remarks } = accountOf(row, alike, given)
    const known = row.grade ? result : ''
    return [String(number), name, reachedText(row), known, done, why, remarks.join(' '), addressOf(row.link)]
  }
  return [columns, ...entries.map(cells)]
}

function reachedText({ grade: judgement }: SubmissionRow): string {
  if (!judgement) return strings.notYet()
  if (judgement.kind === 'broken') return strings.notJudgeable()
  return isReached(judgement) ? strings.yes() : strings.no()
}

/** What the list and the table say of a link that was handed in. */
interface Account {
  /** Empty where none was given, or none can be read. */
  readonly name: string
  readonly isReached: boolean
  readonly result: string
  /** Act by act, and setting by setting. */
  readonly done: string
  readonly why: string
  readonly remarks: readonly string[]
}

/** As the link has it, else what stood beside it; empty where neither says anything. */
const nameOf = ({ grade: judgement, labels: beside }: Pick<SubmissionRow, 'grade' | 'labels'>): string =>
  judgement?.name ?? beside.join(', ')

/** `given`: the run in which it was to be done. */
export function accountOf(
  { grade: judgement, count: times, labels: beside }: SubmissionRow,
  alike: SubmissionDuplicates,
  given: Plan,
): Account {
  const { sameSolution: sameActs, sameName } = alike
  // A link that cannot be read bears no name; and one that somebody took from another bears that one's.
  const others = beside.filter((text) => judgement?.name && !text.includes(judgement.name))
  const remarks = [
    judgement?.kind === 'judged' && judgement.hasChecksumMismatch && strings.isOtherwise(),
    times > 1 && strings.again({ times }),
    others.length > 0 && strings.besideIt({ text: others.join('”, “') }),
    sameName !== undefined && strings.sameName({ number: sameName }),
    sameActs !== undefined && strings.sameAs({ number: sameActs }),
  ]
  return {
    name: nameOf({ grade: judgement, labels: beside }),
    isReached: isReached(judgement),
    result: judgement ? judgementText(judgement) : strings.playing(),
    done: judgement?.kind === 'judged' ? doneText(judgement.solution, given) : '',
    why: judgement?.why ?? '',
    remarks: remarks.filter((remark) => remark !== false),
  }
}

/** Act by act, and setting by setting. */
export function doneText(done: Partial<ExerciseSolution>, given: Plan): string {
  const plan = createPlan({ ...given.scenario, ...done }, given.protocol)
  const differences = diffRunSetups(given, plan).map(({ label: what, a, b }) =>
    b === compared.absent() ? strings.without({ what, act: a }) : strings.didSo({ what, act: b }),
  )
  return differences.join('; ')
}
