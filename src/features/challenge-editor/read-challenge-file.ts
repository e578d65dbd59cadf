import type { CodingChallenge } from '../../content/challenges/challenge.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { ScenarioError } from '../../core/engine/scenario-errors.ts'
import { ProgramLoadError } from '../../core/engine/user-program-types-and-errors.ts'
import { HistoryParseError } from '../../core/history-formats/history-parse-error.ts'
import { buildChallengeScenario } from '../../runtime/challenge-grading/base-scenario.ts'
import { parseChallengeFile } from '../../runtime/challenge-grading/challenge-file.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { FileOpenError } from '../saved-work/file-open-error.ts'
import { assertProgramHandlesOps, openChallenge } from './open-program.ts'

/** Parses a challenge file and checks that its starter can run. Throws `FileOpenError`. */
export async function readChallengeFile(content: string, file: string): Promise<CodingChallenge> {
  try {
    const challenge = parseChallengeFile(content, file)
    const scenario = buildChallengeScenario(challenge, challenge.starter)
    assertProgramHandlesOps(scenario, await loadProtocolFor(scenario))
    return challenge
  } catch (error) {
    if (error instanceof ProgramLoadError)
      throw new FileOpenError(`${file}, line ${error.line} of the starter: ${error.text}.`)
    throw error instanceof ScenarioError || error instanceof HistoryParseError
      ? new FileOpenError(error.message)
      : error
  }
}

export const openChallengeFile = async (content: string, file: string): Promise<Workspace> =>
  openChallenge(await readChallengeFile(content, file))
