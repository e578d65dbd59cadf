import type { WorksheetCaseKind } from '../case-kind.ts'
import { drawRaftCase } from './draw.ts'
import { explainRaftCase } from './explain.ts'
import { parseRaftCase, serializeRaftCase, type RaftCase } from './notation.ts'
import { solveRaftCase, type RaftSolution } from './solve.ts'

export const caseKind: WorksheetCaseKind<RaftCase, RaftSolution> = {
  parse: parseRaftCase,
  print: serializeRaftCase,
  solve: solveRaftCase,
  explain: explainRaftCase,
  draw: drawRaftCase,
}
