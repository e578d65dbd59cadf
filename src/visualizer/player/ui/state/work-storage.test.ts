import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { createStoredState } from './stored-state.ts'
import { useUiStore } from './ui-store.ts'
import { claimSaveWarning, describeStorageError, getSaveWarning, workStorageItem } from './work-storage.ts'

const first = workStorageItem('sessionStorage', 'first', 'room')
const second = workStorageItem('sessionStorage', 'second', 'room')
const getNotice = () => useUiStore.getState().notice?.text

/** Stubs a storage that is full for any text of more than three characters. */
beforeEach(() => {
  const texts = new Map<string, string>()
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => texts.get(key) ?? null,
    removeItem: (key: string) => texts.delete(key),
    setItem: (key: string, text: string) => {
      if (text.length > 3) throw new DOMException('', 'QuotaExceededError')
      texts.set(key, text)
    },
  })
  useUiStore.getState().setNotice(null)
})
afterEach(() => {
  for (const item of [first, second]) item.write(undefined)
  vi.unstubAllGlobals()
})

test.each([
  ['QuotaExceededError', /storage is full.*Save it as a file/],
  ['SecurityError', /storage is blocked.*Save it as a file/],
  ['InvalidStateError', /storage is blocked/],
  ['NetworkError', /failed to load.*try again/],
  ['VersionError', /newer version of Faultline.*reload/],
])('explains %s and suggests a remedy', (name, expected) => {
  expect(describeStorageError('runs', new DOMException('', name))).toMatch(expected)
})

test('rethrows errors that are not storage errors', () => {
  expect(() => describeStorageError('runs', new TypeError('undefined is not a function'))).toThrow(TypeError)
})

test('keeps a rejected text in the tab, and warns until that item is saved', () => {
  first.write('old')
  first.write('too long')
  second.write('ok')
  expect([first.read(), getNotice()]).toEqual(['too long', expect.stringMatching(/storage is full/)])
  first.write('new')
  expect([first.read(), getNotice(), getSaveWarning('room')]).toEqual(['new', undefined, undefined])
})

test('shows the notice once, and not while the page shows the warning', () => {
  const release = claimSaveWarning('room')
  first.write('too long')
  release()
  second.write('too long')
  expect([getNotice(), getSaveWarning('room')]).toEqual([undefined, expect.stringMatching(/storage is full/)])
})

test('reports a missing storage as blocked, but not when an item is removed', () => {
  vi.stubGlobal('sessionStorage', null)
  first.write(undefined)
  expect(getNotice()).toBeUndefined()
  first.write('a')
  expect(getNotice()).toMatch(/storage is blocked/)
})

test('a stored state still changes if the storage is full', () => {
  createStoredState(first, { name: '', why: '' }).setState({ name: 'Ana' })
  expect(createStoredState(first, { name: '', why: '' }).getState()).toEqual({ name: 'Ana', why: '' })
})
