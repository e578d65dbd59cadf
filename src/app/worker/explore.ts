import { findScenarioViolations } from '#runtime/program-tests/challenge-case.ts'
import { createExploreApi } from './explore.ts'

export const api = createExploreApi(findScenarioViolations)
