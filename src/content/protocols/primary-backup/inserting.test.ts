import { describe, expect, test } from 'vitest'
import { chunkedSlice } from '../../../core/engine/chunked-list.ts'
import type { Intervention } from '../../../core/engine/interventions.ts'
import type { OpSpec } from '../../../core/engine/scenario.ts'
import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { write } from '../testing/cluster.ts'
import { split } from '../testing/script.ts'
import { protocol } from './protocol.ts'
import { playCluster, promote } from './testing/cluster.ts'
import type { Cluster } from './testing/cluster.ts'
import { automatic } from './testing/failovers.ts'

/** A primary gives rows their ids as MySQL's AUTO_INCREMENT does: it counts on from the highest that it has itself. */

const insert = (atMs: number, value: string, more: Partial<OpSpec> = {}): OpSpec => ({
  atMs,
  client: 'c1',
  op: 'insert',
  value,
  ...more,
})

/** `101 Ana` */
const rowsOf = (run: Cluster, id: string): readonly string[] =>
  chunkedSlice(run.server(id).disk.log).flatMap(({ write: row }) => (row ? [`${row.key} ${String(row.value)}`] : []))

const idsTold = (run: Cluster): readonly (string | undefined)[] => run.operations().map(({ op }) => op.key)

describe('the next free id', () => {
  test('the first row gets `firstId`, each later one the next, and its client is told which', () => {
    const workload = [insert(100, 'Ana'), insert(200, 'Ben')]
    const run = playCluster({ knobs: { firstId: 101 }, workload })
    expect(idsTold(run)).toEqual(['101', '102'])
    for (const id of ['n1', 'n2', 'n3']) expect(rowsOf(run, id)).toEqual(['101 Ana', '102 Ben'])
    expect(idsTold(playCluster({ workload }))).toEqual(['1', '2'])
  })

  test('a row is read, and written again, under its id', () => {
    const read = (atMs: number): OpSpec => ({ atMs, client: 'c1', op: 'read', key: '1' })
    const run = playCluster({
      workload: [insert(100, 'Ana'), read(200), write(300, 7, { key: '1' }), read(400)],
    })
    expect(run.responses()).toEqual([undefined, 'Ana', undefined, 7])
  })

  test('an id that somebody chose counts too, other keys do not', () => {
    const run = playCluster({ workload: [write(50, 1), write(100, 1, { key: '41' }), insert(200, 'Ana')] })
    expect(idsTold(run)).toEqual(['x', '41', '42'])
  })

  test('whoever takes over counts on from what has reached it: what has not, it gives away again', () => {
    const late = { knobs: { shipEveryMs: 1000 }, clients: 2 }
    const script = [{ atMs: 1500, do: 'crash', node: 'n1' } as const, promote(1600, 'n2')]
    const workload = [insert(100, 'Ana'), insert(1100, 'Ana'), insert(1700, 'Ben', { client: 'c2', to: 'n2' })]
    const run = playCluster({ ...late, script, workload })
    expect(rowsOf(run, 'n1')).toEqual(['1 Ana', '2 Ana'])
    expect(rowsOf(run, 'n2')).toEqual(['1 Ana', '2 Ben'])
    expect(run.notes('firstRow', 'nextRow')).toEqual(['firstRow n1@102', 'nextRow n1@1102', 'nextRow n2@1702'])
  })
})

describe('a request that comes again makes no second row', () => {
  const knobs = { clientTimeoutMs: 100, clientRetries: 3 }

  test('and is told the id of the first', () => {
    const script = [{ atMs: 0, do: 'drop', from: 'n1', to: 'c1', type: 'response' } as const]
    const run = playCluster({ knobs, script, workload: [insert(100, 'Ana'), insert(900, 'Ana')] })
    expect(run.notes('recognised')).toHaveLength(1)
    expect(rowsOf(run, 'n1')).toEqual(['1 Ana', '2 Ana'])
    expect(idsTold(run)).toEqual(['1', '2'])
  })

  test('also where it must wait until the row is safe', () => {
    const script: Intervention[] = [
      split(50, 'n1 c1', 'n2 n3'),
      { atMs: 120, do: 'crash', node: 'n1' },
      { atMs: 130, do: 'restart', node: 'n1' },
      { atMs: 1010, do: 'heal' },
    ]
    const patient = { ack: 'majority', clientTimeoutMs: 300, clientRetries: 5 } as const
    const run = playCluster({ knobs: patient, script, workload: [insert(100, 'Ana')] })
    expect(rowsOf(run, 'n1')).toEqual(['1 Ana'])
    expect([run.operations()[0]?.outcome, ...idsTold(run)]).toEqual(['ok', '1'])
  })
})

test('a log shows rows by their ids, and a client what it was last shown of its own', () => {
  const read = (atMs: number): OpSpec => ({ atMs, client: 'c1', op: 'read', key: '1' })
  const run = playCluster({
    workload: [write(50, 1), insert(100, 'Ana'), read(200), write(300, 7, { key: '1' }), read(400)],
  })
  expect(run.items('n1', 'log')).toEqual(['x = 1 · epoch 1, sure', '1 Ana · epoch 1, sure', '1 7 · epoch 1, sure'])
  expect(run.view('c1', 99)).not.toHaveProperty('badge')
  expect(run.view('c1', 204)).toMatchObject({ badge: '1 Ana', isBadgeError: false })
  expect(run.view('c1', 404)).toMatchObject({ badge: '1 7', isBadgeError: true })
  const asked = { id: 'a', session: 'c1', serial: 1, value: 'Ana' }
  expect(protocol.label({ type: 'request', op: 'insert', ...asked } as never).text).toBe('insert Ana')
  expect(protocol.label({ type: 'response', id: 'a', outcome: 'ok', key: '1' } as never).text).toBe('ok 1')
})

/** Both clients insert rows of their own all the time, whatever fails. */
const inserts: Storms = {
  protocol,
  checks: ['ids-name-one-row'],
  weather: (dice) => ({
    ...automatic(dice),
    workload: ['c1', 'c2'].map((client) => ({
      every: 60,
      untilMs: 3500,
      client,
      op: 'insert',
      value: client,
    })),
    endMs: 8000,
  }),
}

survives('an id that a majority has acknowledged is never given again', {
  ...inserts,
  and: ({ measure }) => expect(measure('idsOwnedTwice')).toBe(0),
})

breaks(inserts, {
  'up-to-date-log-wins': { seed: 4, by: 'ids-name-one-row' },
})
