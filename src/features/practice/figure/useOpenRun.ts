import { loadProtocolFor } from '#content/protocol-registry.ts'
import { parseScenario } from '#core/engine/scenario/parser.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { createPlayer } from '#runtime/player/player.ts'
import { readPagePath } from '#ui/browser/page-url.ts'
import { createTimeSlicedRun, simulateRunWithProgress } from '#ui/state/scheduling/time-slicing.ts'
import { useWorkspaceOpener } from '#ui/state/usePlayer.ts'

/**
 * Returns a function that plays a generated scenario in the simulator. The title bar links back to the current page and
 * its fragment, with the label `backLabel`. The page unmounts meanwhile, so it must keep other state in a store.
 */
export function useOpenRun(): (scenario: Scenario, backLabel: string) => void {
  const opener = useWorkspaceOpener()
  return (scenario, backLabel) =>
    void opener.workspace(async () => {
      const parentPage = { href: `${readPagePath()}${location.hash}`, title: backLabel }
      const origin = parseScenario(scenario)
      const protocol = await loadProtocolFor(origin)
      const run = createTimeSlicedRun(origin, protocol)
      await simulateRunWithProgress(run)
      const player = createPlayer({ run, at: 0 })
      player.play()
      return { origin, isPreset: false, protocol, player, parentPage }
    })
}
