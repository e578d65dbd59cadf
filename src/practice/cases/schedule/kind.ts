import type { WorksheetCaseKind } from '../case-kind.ts'
import { drawTxnSchedule } from './draw.ts'
import { explainTxnSchedule } from './explain.ts'
import { parseTxnSchedule, printTxnSchedule, type ScheduleCase } from './notation.ts'
import { solveTxnSchedule, type ScheduleSolution } from './solve.ts'

export const caseKind: WorksheetCaseKind<ScheduleCase, ScheduleSolution> = {
  parse: parseTxnSchedule,
  print: printTxnSchedule,
  solve: solveTxnSchedule,
  explain: explainTxnSchedule,
  draw: drawTxnSchedule,
}
