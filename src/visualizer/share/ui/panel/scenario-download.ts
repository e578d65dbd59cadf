import { toStandaloneScenario } from '#core/engine/scenario/parser.ts'
import { runToSharedScenario } from '#runtime/player/pause-points.ts'
import { downloadText, toSafeFileName } from '#ui/browser/download.ts'
import { getShownRunSource, type Workspace } from '#ui/state/workspace.ts'

export function downloadScenario(workspace: Workspace): void {
  const scenario = toStandaloneScenario(
    runToSharedScenario(workspace.player.run()),
    getShownRunSource(workspace).isPreset,
  )
  downloadText(toSafeFileName(scenario.title), JSON.stringify(scenario, null, 2), 'application/json')
}
