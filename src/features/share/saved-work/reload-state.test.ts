import { afterEach, expect, test, vi } from 'vitest'
import { loadPresentationState } from './reload-state.ts'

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
