import { msToMicros } from '../../../core/engine/protocol.ts'
import type { Player } from '../../../runtime/player/player.ts'

/** Does to a fresh player what was done to another, each act at its time, and puts it at the same moment. */
export function doAgain(done: Player, fresh: Player): void {
  const { past } = done.session()
  const runs = [...past.map(({ runs: all, shown }) => all[shown]?.run), done.run()]
  const scripts = runs.map((run) => run?.plan.script ?? [])
  for (const [i, script] of scripts.slice(1).entries()) {
    const lines = script.filter((line) => !scripts[i]?.includes(line))
    if (!lines[0]) continue
    fresh.seek(msToMicros(lines[0].atMs))
    fresh.intervene(...lines)
  }
  fresh.seek(done.getState().at)
}
