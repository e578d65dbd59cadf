import type { CodingChallenge } from '#content/challenges/challenge.ts'
import { loadProtocolFor } from '#content/protocol-registry.ts'
import { buildChallengeScenario } from '#runtime/program-tests/base-scenario.ts'
import { createUserWorkspace } from '#ui/state/user-workspace.ts'
import { createWorkspaceLink } from '#features/share/link/workspace-link.ts'

/** Creates a link to a challenge with a program. Throws `ScenarioError` if it does not load, or `ShareLinkError`. */
export async function createChallengeLink(challenge: CodingChallenge, program: string): Promise<string> {
  const scenario = buildChallengeScenario(challenge, program)
  return createWorkspaceLink(await createUserWorkspace(scenario, await loadProtocolFor(scenario)))
}
