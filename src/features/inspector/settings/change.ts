import { withSetting, type Setting } from '../../../core/engine/setting.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { intervene, tryScenarioEdit, warnOfOutdatedStops } from '../../../ui/state/intervene.ts'

/** At the very beginning a setting is part of the scenario, and the run is made anew; later it is an act like any other. */
export function change(player: Player, setting: Setting): void {
  const before = player.run()
  const { scenario, authored: story } = before.plan
  if (player.getState().at > 0) return intervene(player, setting)
  const make = () => player.addRun(before.derive(withSetting(scenario, setting), story))
  if (tryScenarioEdit(make)) warnOfOutdatedStops(player, before)
}
