import { describe, expect, test } from 'vitest'
import type { OpSpec } from '../../../core/engine/scenario.ts'
import { playStores } from './testing/stores.ts'

const orders = (...keys: readonly string[]): readonly OpSpec[] =>
  keys.map((key, i) => ({
    atMs: 100,
    client: `c${i + 1}`,
    op: 'order',
    key,
    value: ['Ana', 'Ben', 'Chi'][i] ?? '',
    to: 'n1',
  }))

const alone = { nodes: 1, clients: 3, knobs: { callMs: 100, kSafety: 0 } }

describe('where calls take time', () => {
  test('a partition runs one after the other', () => {
    const run = playStores({ ...alone, workload: orders('seat', 'seat', 'seat') })
    expect(run.outcomes()).toEqual(['ok@104', 'ok@204', 'ok@304'])
    expect(run.notes('waits', 'runs')).toEqual([
      'waits n1@102',
      'waits n1@102',
      'runs n1@202',
      'runs n1@302',
      'runs n1@402',
    ])
    expect(run.rows('n1', 'seat')).toBe('1·Ana 2·Ben 3·Chi')
  })

  test('another partition has a line of its own', () => {
    const knobs = { ...alone.knobs, partitions: 2 }
    const run = playStores({ ...alone, knobs, workload: orders('seat', 'room', 'seat') })
    expect(run.outcomes()).toEqual(['ok@104', 'ok@104', 'ok@204'])
  })

  test('the other copies run them too, in the same order', () => {
    const run = playStores({ clients: 3, knobs: { callMs: 100 }, workload: orders('seat', 'seat') })
    expect(run.outcomes()).toEqual(['ok@124', 'ok@224'])
    expect(run.rows('n2', 'seat')).toBe('1·Ana 2·Ben')
  })

  test('a read waits for nobody', () => {
    const read: OpSpec = { atMs: 110, client: 'c2', op: 'read', key: 'seat', to: 'n1' }
    expect(playStores({ ...alone, workload: [...orders('seat'), read] }).outcomes()).toEqual(['ok@104', 'ok@4'])
  })

  test('a report is as long as twenty, and holds up whoever comes after it', () => {
    const run = playStores({
      ...alone,
      knobs: { ...alone.knobs, clientTimeoutMs: 5000 },
      workload: orders('seat'),
      script: [{ atMs: 52, do: 'op', node: 'n1', op: 'report' }],
    })
    expect(run.outcomes()).toEqual(['ok@2054'])
  })

  test('a report in pieces lets others in between, and is over when all of it is done', () => {
    const run = playStores({
      ...alone,
      knobs: { ...alone.knobs, reports: 'pieces' },
      workload: orders('seat', 'seat'),
      script: [{ atMs: 52, do: 'op', node: 'n1', op: 'report' }],
    })
    expect(run.outcomes()).toEqual(['ok@154', 'ok@254'])
    expect([2251, 2253].map((ms) => run.host('n1', ms).line.length)).toEqual([1, 0])
  })

  test('who crashes forgets who stood in line', () => {
    const run = playStores({
      ...alone,
      workload: orders('seat', 'seat'),
      script: [{ atMs: 150, do: 'crash', node: 'n1' }],
    })
    expect(run.outcomes()).toEqual(['unknown@1000', 'unknown@1000'])
  })
})

test('calls that overlap find the same row free, on every copy', () => {
  const run = playStores({
    clients: 3,
    knobs: { callMs: 100 },
    rulesOff: ['one-at-a-time'],
    workload: orders('seat', 'seat', 'seat'),
  })
  expect(run.responses()).toEqual([1, 1, 1])
  expect(['n1', 'n2'].map((id) => run.rows(id, 'seat'))).toEqual(['1·Chi', '1·Chi'])
})
