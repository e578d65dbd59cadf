// @module-tag slow
import { expect, test } from 'vitest'
import { getSandboxProtocolId } from '#content/sandbox-registry.ts'
import { groupBy } from '#lib/lists.ts'
import { getEventKind } from '#runtime/player/event-importance.ts'
import { getOpening } from '#runtime/player/opening.ts'
import { getProtocolPath, selectedSandboxSlugs } from '#testing/selection.ts'
import { findFlashes, play, watch } from './testing/watch-captions.ts'

const MAX_OPENING_SECONDS = 23

const formatSeconds = (ms: number) => (ms / 1000).toFixed(1)

/** Lists the captions of an opening with the real seconds at which they appear. A star marks a key event. */
async function describeOpening(slug: string): Promise<string> {
  const player = await play(slug)
  const { keyEvents, endsAt } = getOpening(player.run())
  const { plan } = player.run()
  const captions = watch(player, 60, () => player.getState().at >= endsAt)
  const elapsedMs = captions.reduce((sum, { shownMs }) => sum + shownMs, 0)

  const keyIds = keyEvents.map(({ event }) => event.id)
  const keyCaptions = captions.filter(({ eventId = -1 }) => keyIds.includes(eventId))
  const kinds = keyEvents.map(({ event }) => getEventKind(event, plan))
  expect.soft(kinds, slug).toEqual(plan.scenario.stage?.keyEvents?.map((declared) => declared.split('@')[0]) ?? kinds)
  expect.soft(keyCaptions.length, slug).toBe(keyEvents.length)
  expect
    .soft(
      keyCaptions.filter(({ shownMs }) => shownMs < 2000),
      slug,
    )
    .toEqual([])
  expect.soft(elapsedMs / 1000, slug).toBeLessThan(MAX_OPENING_SECONDS)
  expect.soft([...findFlashes(captions), ...findFlashes(watch(player, 15))], slug).toEqual([])

  const lines = captions.map((caption) => {
    const mark = keyCaptions.includes(caption) ? '*' : ' '
    return `${formatSeconds(caption.fromMs).padStart(5)} ${mark} ${caption.text}\n`
  })
  return `${slug}: ${formatSeconds(elapsedMs)} s\n${lines.join('')}`
}

test.each([...groupBy(selectedSandboxSlugs, getSandboxProtocolId)])(
  'the openings of %s slow down for their key events, and end in about 20 s',
  async (protocolId = '', slugs) => {
    const openings = await Promise.all(slugs.map(describeOpening))
    await expect(openings.join('\n')).toMatchFileSnapshot(getProtocolPath(protocolId, 'golden/openings.txt'))
  },
)
