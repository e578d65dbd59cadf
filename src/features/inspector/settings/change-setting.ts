import { withSetting, type Setting } from '../../../core/engine/setting.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { intervene, tryScenarioEdit, warnOfOutdatedStops } from '../../../ui/state/intervene.ts'

/** Changes a setting. At time 0 this edits the scenario and starts a new run; later it adds an intervention. */
export function changeSetting(player: Player, setting: Setting): void {
  const before = player.run()
  const { scenario, authored } = before.plan
  if (player.getState().at > 0) return intervene(player, setting)
  const addRun = () => player.addRun(before.derive(withSetting(scenario, setting), authored))
  if (tryScenarioEdit(addRun)) warnOfOutdatedStops(player, before)
}
