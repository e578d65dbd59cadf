import type { WorksheetCaseKind } from '../case-kind.ts'
import { drawTxnSchedule } from './draw.ts'
import { explainTxnSchedule } from './explain.ts'
import { parseTxnSchedule, serializeTxnSchedule, type TxnScheduleCase } from './notation.ts'
import { solveTxnSchedule, type TxnScheduleSolution } from './solve.ts'

export const caseKind: WorksheetCaseKind<TxnScheduleCase, TxnScheduleSolution> = {
  parse: parseTxnSchedule,
  print: serializeTxnSchedule,
  solve: solveTxnSchedule,
  explain: explainTxnSchedule,
  draw: drawTxnSchedule,
}
