import { expect } from 'vitest'
import { loadProtocolFor } from '#content/protocol-registry.ts'
import { loadScenario } from '#content/scenario-registry.ts'
import { createPlayer, type Player } from '#runtime/player/player.ts'
import { Run } from '#runtime/run.ts'
import { getRecentNarratedEvents, type StageCaption } from '../caption.ts'
import { getPlayerCaption } from '../playback-caption.ts'

const FRAME_MS = 100
const CHARS_PER_SECOND = 17

export async function play(id: string): Promise<Player> {
  const scenario = await loadScenario(id)
  const player = createPlayer({ run: Run.create(scenario, await loadProtocolFor(scenario)), at: 0 })
  player.play()
  return player
}

type TimedCaption = StageCaption & { shownMs: number }

/** Plays and returns each caption with its time on screen. Checks that an outlived caption is marked as earlier. */
export function watch(player: Player, seconds: number): readonly TimedCaption[] {
  const captions: TimedCaption[] = []
  for (let ms = 0; ms < seconds * 1000 && player.getState().status === 'playing'; ms += FRAME_MS) {
    const caption = getPlayerCaption(player)
    const last = captions.at(-1)
    if (last?.text === caption.text) last.shownMs += FRAME_MS
    else captions.push({ ...caption, shownMs: FRAME_MS })

    const event = player.run().timeline.trace[caption.eventId ?? -1]
    const [latest] = getRecentNarratedEvents(player.run(), player.getState().moment, 1)
    const isOutlived = event !== undefined && event.at !== latest?.at
    expect(event?.id ?? -1).toBeLessThanOrEqual(latest?.id ?? -1)
    expect(caption.heading).toMatch(isOutlived ? /^Earlier, at / : /^/)
    player.tick(FRAME_MS)
  }
  return captions
}

/** Returns the captions that were replaced too soon, other than by a violation. */
export const findRushed = (player: Player, captions: readonly TimedCaption[]) =>
  captions.filter(({ text, shownMs, tone }, i) => {
    const next = captions[i + 1]
    const isInterrupted = tone === 'plain' && next?.tone === 'broken'
    const isIntroduction = text === player.run().plan.authored.question
    return next && !isInterrupted && !isIntroduction && shownMs < (text.length / CHARS_PER_SECOND) * 1000
  })
