import { afterEach, expect, test, vi } from 'vitest'
import { loadPresentationState, loadTabAutosaveSlot, saveTabAutosaveSlot } from './reload-state.ts'

afterEach(() => void vi.unstubAllGlobals())

test.each([
  ['a presentation of version 1.0', { theme: 'projector' }, { theme: 'system', isPresenting: true }],
  ['a theme of version 1.0', { theme: 'dark' }, { theme: 'dark', isPresenting: false }],
  ['a theme during a presentation', { theme: 'dark', isPresenting: true }, { theme: 'dark', isPresenting: true }],
])('a reload restores %s', (_, stored, appearance) => {
  vi.stubGlobal('location', { search: '' })
  vi.stubGlobal('sessionStorage', { getItem: () => JSON.stringify(stored) })

  expect(loadPresentationState()?.appearance).toEqual(appearance)
})

test.each([
  ['#before', 'slot'],
  ['#after', 'slot'],
  ['#other', undefined],
])('if the URL changed during a reload, %s restores %s', (hash, slot) => {
  let stored = ''
  vi.stubGlobal('sessionStorage', { getItem: () => stored, setItem: (_: string, text: string) => (stored = text) })
  vi.stubGlobal('location', { hash: '#after' })
  saveTabAutosaveSlot('slot', '#before')

  vi.stubGlobal('location', { hash })
  expect(loadTabAutosaveSlot()).toBe(slot)
})
