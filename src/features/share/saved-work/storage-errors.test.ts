import { expect, test } from 'vitest'
import { describeStorageError } from './storage-errors.ts'

test.each([
  ['QuotaExceededError', /storage is full.*Save it as a file/],
  ['SecurityError', /storage is blocked.*Save it as a file/],
  ['InvalidStateError', /storage is blocked/],
  ['NetworkError', /failed to load.*try again/],
  ['VersionError', /newer version of Faultline.*Reload/],
])('explains %s and suggests a remedy', (name, expected) => {
  expect(describeStorageError(new DOMException('', name))).toMatch(expected)
})

test('rethrows errors that are not storage errors', () => {
  expect(() => describeStorageError(new TypeError('undefined is not a function'))).toThrow(TypeError)
})
