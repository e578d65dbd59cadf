import type { WorksheetAnswerSection, WorksheetCaseKind } from '../case-kind.ts'
import { drawTxnSchedule } from './draw.ts'
import { explainTxnSchedule } from './explain.ts'
import { drawInterleavings, explainInterleavings } from './explain-interleavings.ts'
import { solveInterleavings, type InterleavingSolution } from './interleavings.ts'
import { serializeTxnSchedule, toSingleSchedule, type NamedSchedule, type TxnScheduleCase } from './notation.ts'
import { parseTxnSchedule } from './parse.ts'
import { solveTxnSchedule, type TxnScheduleSolution } from './solve.ts'
import { explainVersionNotation } from './versions.ts'
import { explainWrittenLocks, judgeWrittenLocks, type WrittenLockFields } from './written-locks.ts'

type ScheduleFields = TxnScheduleSolution['fields'] & { readonly writtenLocks?: WrittenLockFields }
type NamedFields = ScheduleFields & { readonly name: string }

/** With several schedules, `schedules` has the fields of each. */
type Solution = TxnScheduleSolution & {
  readonly fields: ScheduleFields & { readonly schedules?: readonly NamedFields[] }
}

const getShown = (parsed: TxnScheduleCase) => toSingleSchedule(parsed, { name: '', operations: parsed.operations })

function solveOne(parsed: TxnScheduleCase, schedule: NamedSchedule): Solution {
  const solution = solveTxnSchedule(toSingleSchedule(parsed, schedule))
  if (!schedule.withLocks) return solution
  return { ...solution, fields: { ...solution.fields, writtenLocks: judgeWrittenLocks(schedule.withLocks) } }
}

function solve(parsed: TxnScheduleCase): Solution {
  const shown = solveOne(parsed, { ...parsed, name: '' })
  if (!parsed.schedules) return shown
  const all = parsed.schedules.map((schedule) => ({
    name: schedule.name,
    ...solveOne(parsed, schedule),
  }))
  return {
    ...shown,
    fields: { ...shown.fields, schedules: all.map(({ name, fields }) => ({ name, ...fields })) },
    hasGivenUp: all.some(({ hasGivenUp }) => hasGivenUp),
  }
}

const COMPARED_PROPERTIES = [
  ['Conflict-serializable', 'conflictSerializable'],
  ['View-serializable', 'viewSerializable'],
  ['Recoverable', 'recoverable'],
  ['Cascadeless', 'cascadeless'],
  ['Strict', 'strict'],
] as const

const formatVerdict = (holds: boolean | null): string => (holds === null ? 'undecided' : holds ? 'yes' : 'no')

const compareSchedules = (schedules: readonly NamedFields[], shown = ''): WorksheetAnswerSection => ({
  title: 'All schedules',
  answers: [
    {
      statement: `The figure and the other answers are about ${shown}`,
      reason: `For another schedule, write a line such as 'show ${schedules.find(({ name }) => name !== shown)?.name}'. If a schedule has no commit and no abort, each transaction commits after its last operation.`,
    },
  ],
  table: [
    ['', ...schedules.map(({ name, multiversion }) => (multiversion ? `${name} (multiversion)` : name))],
    ...COMPARED_PROPERTIES.map(([label, field]) => [
      label,
      ...schedules.map((one) => (one.multiversion && field === 'strict' ? '–' : formatVerdict(one[field]))),
    ]),
  ],
})

const isAboutInterleavings = (solution: Solution | InterleavingSolution): solution is InterleavingSolution =>
  'interleavings' in solution.fields

export const caseKind: WorksheetCaseKind<TxnScheduleCase, Solution | InterleavingSolution> = {
  parse: parseTxnSchedule,
  print: serializeTxnSchedule,
  solve: (parsed) => (parsed.asksInterleavings ? solveInterleavings(parsed) : solve(parsed)),
  explain(parsed, solution, view) {
    if (isAboutInterleavings(solution)) {
      const answers = explainVersionNotation(parsed.operations)
      return [
        ...(answers.length > 0 ? [{ title: 'Notation', answers }] : []),
        ...explainInterleavings(parsed, solution),
      ]
    }

    const sections = explainTxnSchedule(getShown(parsed), solution, view)
    const { schedules } = solution.fields
    const added = [
      ...(schedules ? [compareSchedules(schedules, parsed.name)] : []),
      ...(parsed.withLocks ? [explainWrittenLocks(parsed.withLocks)] : []),
    ]
    return sections.toSpliced(view['selected'] ? 1 : 0, 0, ...added)
  },
  draw(parsed, solution, display) {
    if (solution && isAboutInterleavings(solution)) return drawInterleavings(parsed, solution, display)
    if (parsed.asksInterleavings) return drawInterleavings(parsed, undefined, display)
    return drawTxnSchedule(getShown(parsed), solution, display)
  },
}
