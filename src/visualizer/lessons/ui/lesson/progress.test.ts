import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type * as Store from './progress.ts'

const items = new Map<string, string>()
const storage = {
  getItem: (key: string) => items.get(key) ?? null,
  setItem: (key: string, value: string) => void items.set(key, value),
}

beforeEach(() => {
  items.clear()
  vi.stubGlobal('localStorage', storage)
})
afterEach(() => vi.unstubAllGlobals())

let loadCount = 0
/** Imports a fresh copy of the store, as after a page load. The unique query reloads only this module. */
const loadStore = (): Promise<typeof Store> => import(`${import.meta.dirname}/progress.ts?page=${++loadCount}`)

test('merges recorded progress and restores it after a reload', async () => {
  const { recordScenarioProgress, setNarrationPreference } = await loadStore()
  recordScenarioProgress('E1', { answers: { ':0': 1 } })
  recordScenarioProgress('E1', { answers: { ':1': 0 } })
  recordScenarioProgress('E1', { seen: true })
  setNarrationPreference('full')
  expect((await loadStore()).useLearnerProgress.getState()).toEqual({
    scenarios: { E1: { seen: true, answers: { ':0': 1, ':1': 0 } } },
    telling: 'full',
  })
})

test('resetLearnerProgress clears all scenarios', async () => {
  const { recordScenarioProgress, resetLearnerProgress, useLearnerProgress } = await loadStore()
  recordScenarioProgress('E1', { reached: true })
  resetLearnerProgress()
  expect(useLearnerProgress.getState().scenarios).toEqual({})
})

test.each(['', '{', '7', 'null', '[]', '{"scenarios":7,"telling":[]}', '{"scenarios":{"E1":"x"}}'])(
  'ignores corrupt stored data: %s',
  async (text) => {
    items.set('faultline.progress', text)
    expect((await loadStore()).useLearnerProgress.getState()).toEqual({ scenarios: {}, telling: 'fading' })
  },
)

test('keeps progress in memory if storage is blocked', async () => {
  const deny = () => {
    throw new DOMException('denied', 'SecurityError')
  }
  vi.stubGlobal('localStorage', { getItem: deny, setItem: deny })
  const { recordScenarioProgress, useLearnerProgress } = await loadStore()
  recordScenarioProgress('E1', { seen: true })
  expect(useLearnerProgress.getState().scenarios).toEqual({ E1: { seen: true } })
})
