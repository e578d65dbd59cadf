import { findScenarioViolations } from '#challenges/program-tests/challenge-case.ts'
import { createExploreApi } from '#visualizer/panels/worker/explore.ts'

export const api = createExploreApi(findScenarioViolations)
