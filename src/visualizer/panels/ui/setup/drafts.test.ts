import { afterEach, expect, test, vi } from 'vitest'
import { loadScenarioDrafts, replaceScenarioDraft, useScenarioDrafts } from './drafts.ts'

function stubStorage(initial: string): void {
  let stored = initial
  vi.stubGlobal('localStorage', { getItem: () => stored, setItem: (_: string, text: string) => (stored = text) })
}
afterEach(() => {
  for (const draft of loadScenarioDrafts()) replaceScenarioDraft(draft)
  vi.unstubAllGlobals()
})

test('stores the newest draft first and replaces an edited one', () => {
  stubStorage('["other"]')
  replaceScenarioDraft(undefined, 'a')
  replaceScenarioDraft('a', 'ab')
  expect(loadScenarioDrafts()).toEqual(['ab', 'other'])
})

test.each(['', '{', '7', 'null', '[7]'])('ignores the corrupt value %s', (text) => {
  stubStorage(text)
  expect(loadScenarioDrafts()).toEqual([])
})

test.each([
  ['blocked', undefined],
  ['full', { getItem: () => '["old"]' }],
])('keeps drafts in memory if storage is %s', (_, storage) => {
  vi.stubGlobal('localStorage', storage)
  replaceScenarioDraft(undefined, 'first')
  replaceScenarioDraft(undefined, 'second')
  expect(useScenarioDrafts.getState().drafts.slice(0, 2)).toEqual(['second', 'first'])
})
