import type { WorksheetCaseKind } from '../case-kind.ts'
import { drawTimedCase } from './draw.ts'
import { explainTimedCase } from './explain.ts'
import type { TimedCase, TimedFamily, TimedSolution } from './model.ts'
import { parseTimedCase } from './parse.ts'
import { solveTimedCase } from './solve.ts'

export const createTimedKind = (family: TimedFamily): WorksheetCaseKind<TimedCase, TimedSolution> => ({
  protocolId: family.id,
  parse: (source) => parseTimedCase(family, source),
  print: ({ text }) => text,
  solve(parsed, simulator) {
    if (!simulator) throw new TypeError(`A ${family.id} case needs a simulator. Load it with loadWorksheetCase.`)
    return solveTimedCase(family, parsed, simulator)
  },
  explain: (parsed, solution) => explainTimedCase(family, parsed, solution),
  draw: drawTimedCase,
})
