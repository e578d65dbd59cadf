import type { WorksheetCaseKind } from '../case-kind.ts'
import { drawHistory } from './draw.ts'
import { explainHistory } from './explain.ts'
import { parseHistory, printHistory, type HistoryCase } from './notation.ts'
import { solveHistory, type HistorySolution } from './solve.ts'

export const caseKind: WorksheetCaseKind<HistoryCase, HistorySolution> = {
  parse: parseHistory,
  print: printHistory,
  solve: solveHistory,
  explain: explainHistory,
  draw: drawHistory,
}
