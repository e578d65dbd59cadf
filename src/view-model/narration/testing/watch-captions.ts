import { expect } from 'vitest'
import { loadProtocolFor } from '#content/protocol-registry.ts'
import { loadScenario } from '#content/scenario-registry.ts'
import { msToMicros } from '#core/engine/protocol.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { createPlayer, type Player } from '#runtime/player/player.ts'
import { Run } from '#runtime/run.ts'
import { getRecentNarratedEvents, type StageCaption } from '../caption.ts'
import { getPlayerCaption } from '../playback-caption.ts'

const FRAME_MS = 100
/** Once other events follow, a caption stays for at most this many seconds of playback at the run's pace, and one real second. */
const MAX_AGE_SECONDS = 3

export async function play(id: string, changes: Partial<Scenario> = {}): Promise<Player> {
  const authored = await loadScenario(id)
  const run = Run.create({ ...authored, ...changes }, await loadProtocolFor(authored), authored)
  const player = createPlayer({ run, at: msToMicros(authored.stage?.startMs ?? 0) })
  player.play()
  return player
}

export type TimedCaption = StageCaption & { readonly fromMs: number; shownMs: number }

/** Plays for `seconds` or until `isDone`, and returns each caption with its real time. Checks that none lags behind. */
export function watch(player: Player, seconds: number, isDone = () => false): readonly TimedCaption[] {
  const captions: TimedCaption[] = []
  for (let ms = 0; ms < seconds * 1000 && player.getState().status === 'playing' && !isDone(); ms += FRAME_MS) {
    const caption = getPlayerCaption(player)
    const last = captions.at(-1)
    if (last?.text === caption.text && last.eventId === caption.eventId) last.shownMs += FRAME_MS
    else captions.push({ ...caption, fromMs: ms, shownMs: FRAME_MS })

    expectCurrent(caption, player)
    player.tick(FRAME_MS)
  }
  return captions
}

function expectCurrent({ eventId = -1, heading, text }: StageCaption, player: Player): void {
  const run = player.run()
  const { moment } = player.getState()
  const event = run.timeline.trace[eventId]
  if (!event) return

  const [latest] = getRecentNarratedEvents(run, moment, 1)
  const ageSeconds = (moment.at - event.at) / msToMicros(run.plan.pace)
  const maxAgeSeconds = MAX_AGE_SECONDS + player.playback().fastForward
  const isLagging = (latest?.at ?? 0) > event.at && (heading !== '' || ageSeconds > maxAgeSeconds)
  if (ageSeconds < 0 || isLagging) expect.fail(`“${text}” is shown ${ageSeconds} s after its event.`)
}

/** Returns the captions that were replaced within a second. The first and the last are cut off by the test. */
export const findFlashes = (captions: readonly TimedCaption[]): readonly TimedCaption[] =>
  captions.slice(1, -1).filter(({ shownMs }) => shownMs < 1000)
