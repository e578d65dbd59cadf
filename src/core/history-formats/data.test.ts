import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { expect } from 'vitest'
import { testCases } from '../../testing/test-cases.ts'
import { fixturePath, testDataPath } from '../../testing/test-data.ts'
import type { Call } from '../checkers/history.ts'
import { readHistories } from './read.ts'

/** Whole history files, in the formats that Jepsen, Knossos and Porcupine write. */

const own = (id: string) => ({ id, path: fixturePath(id) })
const external = (name: string) => ({ id: basename(name), path: testDataPath(`linearizability/${name}`) })

const read = (path: string) => readHistories(readFileSync(path, 'utf8'), basename(path))
const readOne = (path: string) => {
  const [first, ...more] = read(path)
  if (!first || more.length > 0) throw new Error(`${path} holds ${more.length + 1} histories`)
  return first
}

/**
 * Without names of keys, and without what did not take place: the paired file says of a cas that was refused what it was refused for, the
 * log does not.
 */
const said = (calls: readonly Call[]) =>
  calls
    .filter(({ outcome, output }) => outcome !== 'failed' && output !== false)
    .map(({ process, does, input, output, outcome, start, end }) => [process, does, input, output, outcome, start, end])

testCases(
  'a Jepsen log has the same calls as its line in a .jsonl file',
  ['cas-ok.log', 'cas-stale.log'].map((name) => ({ ...own(name), jsonl: own('histories.jsonl') })),
  () =>
    ['000', '002', '036', '100'].map((run) => ({
      ...external(`raw/etcd_${run}.log`),
      jsonl: external('etcd.jsonl'),
    })),
  ({ id, path, jsonl }) => {
    const paired = read(jsonl.path).find((history) => history.id === id)
    expect(readOne(path).id).toBe(id)
    expect(said(readOne(path).history.calls)).toEqual(said(paired?.history.calls ?? []))
  },
)

testCases(
  'the model and the initial value are inferred, and every invocation becomes a call',
  [
    { ...own('cas-ok.log'), model: 'cas-register', calls: 9 },
    { ...own('register-stale.edn'), model: 'register', calls: 3 },
    { ...own('mutex-two-holders.edn'), model: 'mutex', calls: 4 },
    { ...own('kv-ok.txt'), model: 'kv', calls: 6 },
  ],
  () => [
    { ...external('raw/etcd_100.log'), model: 'cas-register', calls: 77 },
    { ...external('raw/bad-analysis.edn'), model: 'register', calls: 9 },
    { ...external('raw/mutex-bad.edn'), model: 'mutex', calls: 563 },
    { ...external('raw/c01-ok.txt'), model: 'kv', calls: 58 },
    { ...external('raw/c10-bad.txt'), model: 'kv', calls: 405 },
  ],
  ({ path, model, calls }) => {
    const { history } = readOne(path)
    expect(history).toMatchObject({ model, initial: { value: model === 'kv' ? '' : null } })
    expect(history.calls).toHaveLength(calls)
  },
)

// Jepsen writes nanoseconds; `from` and `to` are microseconds.
testCases(
  'a fault lasts from the first start of the nemesis to its last stop',
  [{ ...own('mutex-two-holders.edn'), count: 2, from: 5000, to: 10_000 }],
  () => [{ ...external('raw/mutex-bad.edn'), count: 3, from: 5_326_397, to: 10_329_495 }],
  ({ path, count, from, to }) => {
    const { faults } = readOne(path).history
    expect(faults).toHaveLength(count)
    expect(faults[0]).toEqual({ text: 'fault', from, to })
  },
)

testCases(
  'a .jsonl file has one history per line, each with its expected verdict',
  [{ ...own('histories.jsonl'), count: 15 }],
  () =>
    Object.entries({ etcd: 52, knossos: 61, fuzz: 600, hard: 5 }).map(([name, count]) => ({
      ...external(`${name}.jsonl`),
      count,
    })),
  ({ path, count }) => {
    const histories = read(path)
    expect(histories).toHaveLength(count)
    expect(histories.every(({ expected }) => expected !== undefined)).toBe(true)
  },
)
