import { expect, test } from 'vitest'
import { fire } from '../testing/script.ts'
import { protocol } from './protocol.ts'
import { crash, playSwarm } from './testing/swarm.ts'
import type { Swarm } from './testing/swarm.ts'

/** `ACTS #11` */
const shown = (run: Swarm, id: string, ms: number): string => {
  const { label, badge } = run.view(id, ms)
  return badge === undefined ? label : `${label} ${badge}`
}

test('who commands, who acts and on which order, and who has none', () => {
  const run = playSwarm({ script: crash(5100, 'n1') })
  expect(['n1', 'n2'].map((id) => shown(run, id, 0))).toEqual(['LEADS T1', 'READY'])
  expect([5100, 7100].map((ms) => shown(run, 'n2', ms))).toEqual(['ACTS #11', 'IDLE ?'])
})

test('a candidate shows its votes, and acts as long as its last order lasts', () => {
  const stand = fire(5250, 'n2', 'silence')
  const script = [...crash(5100, 'n1'), ...crash(5100, 'n3'), ...crash(5100, 'n4'), ...crash(5100, 'n5'), stand]
  const run = playSwarm({ knobs: { withoutOrders: 'elect' }, script })
  expect([5251, 5271].map((ms) => shown(run, 'n2', ms))).toEqual(['ACTS 1/4', 'ACTS 3/4'])
  expect(run.view('n2', 5271)).toMatchObject({ kind: 'candidate', epoch: 2 })
  const standing = ['n2', 'n6', 'n7'].filter((id) => run.view(id, 12_000).kind === 'candidate')
  expect(standing.map((id) => shown(run, id, 12_000).split(' ')[0])).toContain('IDLE')
})

test('what is written on a packet', () => {
  const run = playSwarm({
    knobs: { withoutOrders: 'elect', acks: true },
    script: [
      ...crash(5100, 'n1', 8000),
      { atMs: 10_000, do: 'set', knob: 'withoutOrders', value: 'stop' },
      { atMs: 10_600, do: 'crash', node: '@leader' },
    ],
    endMs: 15_000,
  })
  const labels = new Set(run.events('send').map(({ message }) => protocol.label(message).text))
  expect([...labels].toSorted()).toEqual(['ack', 'now T2', 'order', 'orders?', 'vote? T2', 'yes T2'])
})
