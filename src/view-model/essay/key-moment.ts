import type { Micros } from '../../core/engine/protocol.ts'
import { getPlaybackAdvance } from '../../runtime/player/pace.ts'
import type { Player } from '../../runtime/player/player.ts'
import type { Figure, Setting } from './figure.ts'
import { ownSentenceAt } from './own-sentence.ts'

/** For paper, and for readers who want no motion: a live figure is not watched, but put where it shows what has come of an act. */

/** All in ms of watching. */
const LOOK_EVERY_MS = 500
const CALM_MS = 4000
const LONGEST_MS = 12_000
/** What the sentence says has then been drawn, too. */
const AFTER_CHANGE_MS = 1500

/** A run that is many times longer than this has a first stretch in which people only come to work. */
const WARM_UP_MS = 3000
const WARM_UP_SHARE = 0.1

/** Before any act: where the cluster is seen at work, unless an act would then come too late. */
export function warmUp(player: Player): void {
  const { plan } = player.run()
  const from = player.getState().at
  const us = getPlaybackAdvance(plan, from, WARM_UP_MS)
  if (us <= WARM_UP_SHARE * (plan.endsAt - from)) player.seek(Math.floor(from + us))
}

/** Moves the player on until the figure has said the same for a while, whatever it counts, and back to shortly after it first said so. */
export function settle(figure: Figure, setting: Setting, player: Player): void {
  const run = player.run()
  const from = player.getState().at
  const after = (watchedMs: number): Micros => Math.floor(from + getPlaybackAdvance(run.plan, from, watchedMs))
  const said = () => ownSentenceAt(figure, setting, run, player.getState().moment)?.lead.replaceAll(/[\d,.]+/g, '')
  let last = said()
  let changedMs: number | undefined
  for (let ms = LOOK_EVERY_MS; ms <= LONGEST_MS && ms - (changedMs ?? ms) < CALM_MS; ms += LOOK_EVERY_MS) {
    player.seek(after(ms))
    const now = said()
    if (now !== last) changedMs = ms
    last = now
  }
  player.seek(after((changedMs ?? 0) + AFTER_CHANGE_MS))
}
