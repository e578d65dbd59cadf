import { expect, test } from 'vitest'
import { describeStorageError } from './storage-errors.ts'

test.each([
  ['QuotaExceededError', /no room left.*Save it as a file/],
  ['SecurityError', /does not let the page keep anything.*Save it as a file/],
  ['InvalidStateError', /does not let the page keep anything/],
  ['NetworkError', /did not load.*tried again/],
  ['VersionError', /newer Faultline.*Reload/],
])('explains %s and suggests a remedy', (name, expected) => {
  expect(describeStorageError(new DOMException('', name))).toMatch(expected)
})

test('rethrows errors that are not storage errors', () => {
  expect(() => describeStorageError(new TypeError('undefined is not a function'))).toThrow(TypeError)
})
