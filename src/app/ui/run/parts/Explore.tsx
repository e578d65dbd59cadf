import { ExplorePanel as Panel } from '#features/simulator/explore/ExplorePanel.tsx'
import { listProgramCases } from '#runtime/program-tests/challenge-case.ts'

/** Explore, with the cases that the challenges declare for their programs. */
export const ExplorePanel = () => <Panel listProgramCases={listProgramCases} />
