import type { CodingChallenge } from '../../content/challenges/challenge.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { buildChallengeScenario } from '../../runtime/challenge-grading/base-scenario.ts'
import { createUserScenarioWorkspace } from '../../ui/state/create-user-scenario-workspace.ts'
import { createWorkspaceLink } from '../share/workspace-link.ts'

/** Creates a link to a challenge with a program. Throws `ScenarioError` if it does not load, or `ShareLinkError`. */
export async function createChallengeLink(challenge: CodingChallenge, program: string): Promise<string> {
  const scenario = buildChallengeScenario(challenge, program)
  return createWorkspaceLink(await createUserScenarioWorkspace(scenario, await loadProtocolFor(scenario)))
}
