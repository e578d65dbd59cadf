import { dirname } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { historyFixturePath, testDataPath, titleWithSkipReason } from './test-data.ts'

afterEach(() => vi.unstubAllEnvs())

test.each([undefined, ''])('marks titles as skipped when FAULTLINE_TEST_DATA is %j', (value) => {
  vi.stubEnv('FAULTLINE_TEST_DATA', value)
  expect(titleWithSkipReason('etcd')).toBe('etcd (skipped: FAULTLINE_TEST_DATA is not set)')
  expect(() => testDataPath('kv-ok.txt')).toThrow('Set FAULTLINE_TEST_DATA')
})

test('throws a helpful error for a missing file when FAULTLINE_TEST_DATA is set', () => {
  vi.stubEnv('FAULTLINE_TEST_DATA', dirname(historyFixturePath('kv-ok.txt')))
  expect(titleWithSkipReason('etcd')).toBe('etcd')
  expect(testDataPath('kv-ok.txt')).toBe(historyFixturePath('kv-ok.txt'))
  expect(() => testDataPath('absent.json')).toThrow(/absent\.json does not exist.*unset FAULTLINE_TEST_DATA/)
})
