import * as v from 'valibot'
import { expect, test } from 'vitest'
import type { Protocol } from './protocol.ts'
import { makePlan, withScript } from './plan.ts'
import { counter, counting } from './testing/counter.ts'

test('whoever is named as they are shown is meant, wherever a scenario names nodes', () => {
  const plan = makePlan(
    counting({
      nodes: [{ id: 'old', name: 'Old shop' }, { id: 'new', name: 'New shop' }, { id: 'n3' }],
      network: {
        links: [{ from: 'New shop', to: 's3', delayMs: [7, 7] }],
        topology: [
          ['new shop', 'S3'],
          ['Ana', 'Old shop'],
        ],
      },
      workload: [{ op: 'add', client: 'Ana', to: 'New shop' }],
      script: [
        { atMs: 1, do: 'cut', from: 'New shop', to: 'old' },
        { atMs: 2, do: 'partition', sides: [['Old shop'], ['S3', 'ana']] },
      ],
      beats: [{ atMs: 5, say: 'Look!', hides: ['S3'], eye: { nodes: ['New shop'] } }],
    }),
    counter,
  )
  expect(plan.workload).toMatchObject([{ client: 'c1', to: 'new' }])
  expect(plan.script).toMatchObject([{ from: 'new', to: 'old' }, { sides: [['old'], ['n3', 'c1']] }])
  expect(plan.scenario).toMatchObject({
    network: {
      links: [{ from: 'new', to: 'n3' }],
      topology: [
        ['new', 'n3'],
        ['c1', 'old'],
      ],
    },
    beats: [{ hides: ['n3'], eye: { nodes: ['new'] } }],
  })
  const acted = withScript(plan, [{ atMs: 3, do: 'crash', node: 'New shop' }])
  expect(acted.script).toMatchObject([{ node: 'new' }])
})

test('an id is meant before a name, and a name that several nodes have is nobody’s', () => {
  const crash = (node: string, name = 'n3') =>
    makePlan(
      counting({
        nodes: [
          { id: 'n1', name: 'n2' },
          { id: 'n2', name },
          { id: 'n3', name: 'Shop' },
        ],
        script: [{ atMs: 1, do: 'crash', node }],
      }),
      counter,
    ).script
  expect(crash('n2')).toMatchObject([{ node: 'n2' }])
  expect(crash('shop')).toMatchObject([{ node: 'n3' }])
  expect(() => crash('shop', 'Shop')).toThrow('found the name "shop", which several nodes have; expected "n1", ')
})

test('a request names servers as they are shown, too; where anything may stand, a client is a word like any other', () => {
  const [add] = counter.operations
  const protocol: Protocol = {
    ...counter,
    operations: [
      { ...add!, op: 'pay', names: { in: 'pair', label: 'From → to' } },
      { ...add!, op: 'admit', names: { in: 'value', label: 'Servers' } },
      { ...add!, op: 'put', mayName: true },
    ],
  }
  const { workload } = makePlan(
    counting({
      nodes: [{ id: 'old', name: 'Old shop' }, { id: 'new', name: 'New shop' }, { id: 'n3' }],
      workload: [
        { op: 'pay', key: 'New shop>old shop' },
        { op: 'admit', value: 'New shop, S3 old' },
        { op: 'admit', value: ['Old shop', 'S3'] },
        { op: 'put', value: 'New shop' },
        { op: 'put', value: 'Ana' },
        { op: 'put', value: 'a new shop' },
      ],
    }),
    protocol,
  )
  expect(workload.map(({ key, value }) => key ?? value)).toEqual([
    'new>old',
    'new, n3 old',
    ['old', 'n3'],
    'new',
    'Ana',
    'a new shop',
  ])
})

test('ids that a request names in its key or value, and those on a disk, come out in the scenario’s own spelling', () => {
  const [add] = counter.operations
  const naming = (place: 'pair' | 'value') => ({ names: { in: place, label: 'Servers' } })
  const protocol: Protocol = {
    ...counter,
    operations: [
      { ...add!, op: 'pay', ...naming('pair') },
      { ...add!, op: 'admit', ...naming('value') },
    ],
    roles: { ...counter.roles, server: { ...counter.roles['server']!, disk: (id) => v.array(id) } },
  }
  const plan = makePlan(
    counting({
      nodes: [{ id: 'Old', disk: ['NEW', 'OLD'] }, { id: 'new' }],
      workload: [
        { op: 'pay', key: 'NEW>old' },
        { op: 'admit', value: ['OLD', 'nobody'] },
        { op: 'admit', value: 'old, New' },
      ],
      script: [],
    }),
    protocol,
  )
  expect(plan.workload).toMatchObject([{ key: 'new>Old' }, { value: ['Old', 'nobody'] }, { value: 'Old, new' }])
  expect(plan.nodes[0]?.disk).toEqual(['new', 'Old'])
})
