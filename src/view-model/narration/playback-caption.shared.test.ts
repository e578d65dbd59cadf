// @module-tag slow
import { expect, test } from 'vitest'
import { selectedSandboxSlugs } from '#testing/selection.ts'
import { play, watch, findRushed } from './testing/watch-captions.ts'

test.each(selectedSandboxSlugs)('every caption in the opening of %s stays long enough to be read', async (slug) => {
  const player = await play(slug)
  expect(findRushed(player, watch(player, 40))).toEqual([])
})
