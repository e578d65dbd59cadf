import { describe, expect, test } from 'vitest'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { finish } from '../../../runtime/verdicts.ts'
import { fire, split } from '../testing/script.ts'
import { protocol } from './protocol.ts'
import { crash, playSwarm, swarm } from './testing/swarm.ts'

const knobs = { withoutOrders: 'elect' } as const
const stand = fire(5250, 'n2', 'silence')

describe('a drone that hears nothing stands for controller', () => {
  test('asked at 5,250, elected by four of seven at 5,270, obeyed at 5,280', () => {
    const run = playSwarm({ knobs, script: [...crash(5100, 'n1'), stand] })
    expect(run.notes('stands', 'wins')).toEqual(['stands n2@5250', 'wins n2@5270'])
    expect(run.member('n7', 5279).order?.term).toBe(1)
    expect(run.member('n7', 5280).order).toMatchObject({ from: 'n2', term: 2, round: 1 })
    expect(run.labels(5280)).toEqual(['-', 'LEADS T2', ...Array<string>(5).fill('ACTS')])
  })

  test('three dead of seven are too few to stop the others, four are not', () => {
    const dead = (...ids: string[]) => playSwarm({ knobs, script: ids.flatMap((id) => crash(5100, id)) }).labels()
    expect(dead('n1', 'n2', 'n3').filter((label) => label === 'ACTS')).toHaveLength(3)
    expect(dead('n1', 'n2', 'n3').filter((label) => label.startsWith('LEADS'))).toHaveLength(1)
    expect(dead('n1', 'n2', 'n3', 'n4')).toEqual([...Array<string>(4).fill('-'), 'IDLE', 'IDLE', 'IDLE'])
  })

  test('a switch that is turned while all are idle wakes them up', () => {
    const script: Intervention[] = [
      ...crash(5100, 'n1'),
      { atMs: 8000, do: 'set', knob: 'withoutOrders', value: 'elect' },
    ]
    const run = playSwarm({ script })
    expect([run.active(8000), run.active(9300)]).toEqual([0, 6])
  })

  test.each([6000, 8000])('drones whose orders never expire elect a controller once allowed at %i ms', (atMs) => {
    const run = playSwarm({
      script: [
        { atMs: 0, do: 'set', rule: 'orders-expire', on: false },
        ...crash(5100, 'n1'),
        { atMs, do: 'set', knob: 'withoutOrders', value: 'elect' },
      ],
    })
    expect(run.labels().filter((label) => label.startsWith('LEADS'))).toHaveLength(1)
  })
})

describe('an old controller', () => {
  const cut = split(5100, 'n1 n2 n3', 'n4 n5 n6 n7')

  test('that comes back is refused, and gives way', () => {
    const run = playSwarm({ knobs, script: crash(5100, 'n1', 8000) })
    expect(run.notes('refusesOrder', 'givesWay').map((note) => note.split(' ')[0])).toEqual([
      ...Array<string>(6).fill('refusesOrder'),
      'givesWay',
    ])
    expect(run.labels(8020)[0]).toBe('STANDBY')
  })

  test('that is cut off gives up an election timeout after the last majority, if it is told who obeys', () => {
    const acked = playSwarm({ knobs: { ...knobs, acks: true }, script: [cut] })
    expect(acked.notes('resigns')).toEqual(['resigns n1@6220'])
    const unheard = playSwarm({ knobs, script: [cut] })
    expect(unheard.notes('resigns')).toEqual([])
    expect(unheard.labels().slice(0, 3)).toEqual(['LEADS T1', 'ACTS', 'ACTS'])
  })

  test('without a successor it never gives up', () => {
    const run = playSwarm({ knobs: { withoutOrders: 'stop', acks: true }, script: [cut] })
    expect(run.labels()).toEqual(['LEADS T1', 'ACTS', 'ACTS', 'IDLE', 'IDLE', 'IDLE', 'IDLE'])
  })

  test('the smaller side stands still until the cut heals; the larger one never does', () => {
    const script: Intervention[] = [cut, { atMs: 10_100, do: 'heal' }]
    const run = playSwarm({ knobs: { ...knobs, acks: true }, script })
    expect([8009, 8011, 10_100, 12_000].map((ms) => run.active(ms))).toEqual([6, 4, 4, 6])
    expect(run.notes('stops').map((note) => note.split('@')[0])).toEqual(['stops n2', 'stops n3'])
  })
})

test('acknowledged orders are exactly twice the messages', () => {
  const perSecond = (acks: boolean) =>
    finish(swarm({ knobs: { acks }, script: crash(5100, 'n1') }), protocol).measures['msgsPerSecondCalm']
  expect([perSecond(false), perSecond(true)]).toEqual([12, 24])
})

test('orders that come later than a drone may stand are doubted, if drones elect', () => {
  const doubts = (withoutOrders: string, orderEveryMs: number) =>
    protocol.configWarnings?.(playSwarm({ knobs: { withoutOrders, orderEveryMs }, endMs: 1 }).timeline.plan.config, 7)
  expect([doubts('elect', 599), doubts('stop', 1000)]).toEqual([[], []])
  expect(doubts('elect', 1000)).toEqual([expect.stringMatching(/every 1000 ms, .* after 600 ms/)])
})
