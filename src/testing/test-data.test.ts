import { dirname } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { fixturePath, testDataPath, testDataTitle } from './test-data.ts'

afterEach(() => vi.unstubAllEnvs())

test.each([undefined, ''])('marks titles as skipped when FAULTLINE_TEST_DATA is %j', (value) => {
  vi.stubEnv('FAULTLINE_TEST_DATA', value)
  expect(testDataTitle('etcd')).toBe('etcd (skipped: FAULTLINE_TEST_DATA is not set)')
  expect(() => testDataPath('kv-ok.txt')).toThrow('Set FAULTLINE_TEST_DATA')
})

test('throws a helpful error for a missing file when FAULTLINE_TEST_DATA is set', () => {
  vi.stubEnv('FAULTLINE_TEST_DATA', dirname(fixturePath('kv-ok.txt')))
  expect(testDataTitle('etcd')).toBe('etcd')
  expect(testDataPath('kv-ok.txt')).toBe(fixturePath('kv-ok.txt'))
  expect(() => testDataPath('absent.json')).toThrow(/absent\.json does not exist.*unset FAULTLINE_TEST_DATA/)
})
