import { expect, test } from 'vitest'
import type { NodeState } from '#engine/simulator/protocol.ts'
import { buildFieldTable } from './field-table.ts'

const toServer = (id: string, context: object, path = 'idle') =>
  ({ id, up: 'up', leaf: { path }, context }) as NodeState

test('lists and records go below the row, as do the fields for which the columns have no room', () => {
  const context = { self: 'n1', servers: ['n1'], term: 1, votes: { n1: 'A' }, log: [], a: 1, b: 2, c: 3 }
  const { columns, rows } = buildFieldTable([toServer('n1', context)])

  expect(columns.map(({ label }) => label)).toEqual(['state', 'term', 'a', 'b'])
  expect(rows[0]?.fields?.map(([name, { text }]) => `${name} ${text}`)).toEqual(['votes n1: A', 'log empty', 'c 3'])
})

test('a column stays while one server has a record in it', () => {
  const { rows } = buildFieldTable([toServer('n1', { job: null }), toServer('n2', { job: { op: 'read' } })])

  expect(rows).toMatchObject([
    { cells: ['idle', { text: 'null' }], fields: [] },
    { cells: ['idle', { text: '↓' }], fields: [['job', { text: 'op: read' }]] },
  ])
})

test('parallel states have short names, unless two are the same', () => {
  const { rows } = buildFieldTable([toServer('n1', {}, 'role.up.leader, disk.idle, link.idle')])

  expect(rows[0]?.cells).toEqual(['leader, disk.idle, link.idle'])
})
