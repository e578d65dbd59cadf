import { afterEach, describe, expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import type { RunEntry } from '../../runtime/player/run-list.ts'
import { openPreset, type Workspace } from '../../ui/state/workspace.ts'
import { tell } from '../lesson/progress/store.ts'
import { openPart } from './open-part.ts'
import { keepNarration } from '../lesson/store.ts'
import { isRetold } from '../lesson/retold.ts'

afterEach(() => tell('fading'))

const shownIn = ({ player }: Workspace): RunEntry => {
  const { runs, shown } = player.getState()
  return runs[shown] as RunEntry
}

describe('a scenario as it comes, and each of its variants, is told as it is', () => {
  test.each(scenarioIds)('%s', async (id) => {
    const { variants = [] } = await loadScenario(id)
    for (const variant of [undefined, ...variants.map((each) => each.id)]) {
      const work = await openPreset(id, variant)
      expect(isRetold(shownIn(work), work.origin)).toBe(false)
    }
  })
})

test.each([
  ['a stop more', [{ when: 1000, say: 'Look.' }]],
  ['no stop at all', []],
])('%s: it is told otherwise', async (_, stops) => {
  const work = await openPreset('E1')
  work.player.annotate({ stops })
  expect(isRetold(shownIn(work), work.origin)).toBe(true)
})

test('a stop that was moved: it is told otherwise; with another note for the lecturer it is not', async () => {
  const work = await openPreset('E1')
  const [first, second] = work.origin.stops ?? []
  if (!first || !second) throw new Error('E1 has two stops')
  work.player.annotate({ stops: [first, { ...second, note: 'Wait for it.' }] })
  expect(isRetold(shownIn(work), work.origin)).toBe(false)
  work.player.annotate({ stops: [{ ...first, when: 2000 }, second] })
  expect(isRetold(shownIn(work), work.origin)).toBe(true)
})

test('what somebody has prepared waits at each stop, question or not, whatever the learner wants told of lessons', async () => {
  tell('none')
  const work = await openPreset('E1')
  const stop = keepNarration(work)
  expect(work.player.getState().narration).toBe('none')
  work.player.annotate({ stops: [{ when: 1000, say: 'Look.' }] })
  expect(work.player.getState().narration).toBe('each')
  work.player.undo()
  expect(work.player.getState().narration).toBe('none')
  stop()
})

test('so does a part of a lecture', async () => {
  tell('none')
  const work = await openPart({ scenario: 'E1' })
  keepNarration(work)()
  expect(work.player.getState().narration).toBe('each')
})
