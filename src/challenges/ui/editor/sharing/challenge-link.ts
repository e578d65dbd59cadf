import type { CodingChallenge } from '#challenges/levels/challenge.ts'
import { loadProtocolFor } from '#protocols/catalog/protocol-registry.ts'
import { buildChallengeScenario } from '#challenges/program-tests/base-scenario.ts'
import { createUserWorkspace } from '#visualizer/player/ui/state/user-workspace.ts'
import { createWorkspaceLink } from '#visualizer/share/ui/link/workspace-link.ts'

/** Creates a link to a challenge with a program. Throws `ScenarioError` if it does not load, or `ShareLinkError`. */
export async function createChallengeLink(challenge: CodingChallenge, program: string): Promise<string> {
  const scenario = buildChallengeScenario(challenge, program)
  return createWorkspaceLink(await createUserWorkspace(scenario, await loadProtocolFor(scenario)))
}
