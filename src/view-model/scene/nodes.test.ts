import { describe, expect, test } from 'vitest'
import type { View } from '../../core/engine/protocol.ts'
import type { NodeView } from '../../core/engine/world.ts'
import { clockText, looksOf, ringOf } from './nodes.ts'
import { being, leader, node, protocol, world } from './testing/stage.ts'

const looks = (...nodes: NodeView[]) => looksOf(world(nodes), protocol, (id) => id.toUpperCase(), new Map())
const look = (face: Partial<View>, view: Partial<NodeView> = {}) => looks(node('n1', face, view))[0]!

describe('a leader', () => {
  test('is stale as soon as another leads a higher epoch, and says which', () => {
    const [old, young] = looks(node('n1', leader(3)), node('n2', leader(4)))
    expect(old).toMatchObject({ stale: true, trouble: 'N2 has taken over' })
    expect(young).toMatchObject({ stale: false, trouble: '' })
  })

  test('is not stale because of one that is down, or leads an older epoch', () => {
    expect(looks(node('n1', leader(3)), being(node('n2', leader(4)), 'down'))[0]?.stale).toBe(false)
    expect(looks(node('n1', leader(3)), node('n2', leader(2)))[0]?.stale).toBe(false)
  })

  test('that is paused can be stale; one that is down leads nothing', () => {
    expect(looks(being(node('n1', leader(3)), 'paused'), node('n2', leader(4)))[0]?.stale).toBe(true)
    expect(looks(being(node('n1', leader(3)), 'down'), node('n2', leader(4)))[0]?.stale).toBe(false)
  })
})

test('what a node is called tells how it lives', () => {
  expect(look(leader(3))).toMatchObject({ label: 'leader', term: '' })
  const down = looks(being(node('n1', { ...leader(3), badge: '2/3' }), 'down'))[0]
  expect(down).toMatchObject({ label: 'down', kind: 'other', badge: '', timer: undefined })
  const paused = looks(being(node('n1', leader(3), { deferredCount: 4 }), 'paused'))[0]
  expect(paused).toMatchObject({ label: 'paused', kind: 'leader', trouble: '4 waiting' })
})

test('its troubles are told in short words, one after another', () => {
  const { trouble, title } = look({}, { slowUs: 30_000, diskFull: true, noFsync: true })
  expect(trouble).toBe('slow +30 ms · disk full · disk not synced')
  expect(title).toBe('N1, follower T1, slow +30 ms · disk full · disk not synced')
})

test.each(['down', 'paused'] as const)('whoever is %s is not slow', (up) => {
  const [resting] = looks(being(node('n1', leader(3), { slowUs: 30_000 }), up))
  expect(resting?.trouble).toBe('')
})

describe('what would not survive a crash', () => {
  const title = (disk: unknown, memory: unknown) => {
    const plain = node('n1')
    const now = { ...plain.state, context: { ...(plain.state.context as object), disk: memory } }
    return looks({ ...plain, disk, state: now })[0]?.title
  }

  test('is told where memory and disk differ', () => {
    expect(title({ term: 3 }, { term: 4 })).toContain('not all of it is on disk')
    expect(title({ term: 4 }, { term: 4 })).not.toContain('disk')
  })

  test('is nothing before anything was written', () => {
    expect(title(undefined, { term: 0 })).not.toContain('disk')
  })

  test('is nothing for a role without a disk', () => {
    expect(title(undefined, undefined)).not.toContain('disk')
  })
})

describe('the ring', () => {
  const timers = [{ name: 'election', startedAt: 100_000, dueAt: 300_000 }]

  test('runs from full to empty while its timer runs', () => {
    const running = look({}, { timers })
    expect([100_000, 150_000, 300_000, 400_000].map((at) => ringOf(running, at, 0))).toEqual([1, 0.75, 0, 0])
  })

  test('stands still while its node is paused', () => {
    const [paused] = looks(being(node('n1', {}, { timers }), 'paused'))
    expect(ringOf(paused!, 250_000, 150_000)).toBe(0.75)
  })

  test('is not there without a timer', () => {
    expect(ringOf(look({}), 0, 0)).toBeUndefined()
  })
})

describe('the clock', () => {
  const clock = (offset: number, driftPpm = 0) => ({ wall: 4_000_000 + offset, mono: 0, offset, driftPpm })
  const textAt = (at: number, view: Partial<NodeView>) =>
    clockText(looksOf(world([node('n1', {}, view)], { at: 4_000_000 }), protocol, (id) => id, new Map())[0]!, at, {
      pace: 1000,
      protocol,
    })

  test('is shown where it is not the observer’s, with its offset', () => {
    expect(textAt(4_000_000, { clock: clock(0) })).toBe('')
    expect(textAt(4_210_000, { clock: clock(50_000) })).toBe('4.26 s +50 ms')
    expect(textAt(4_000_000, { clock: clock(-5_000_000) })).toBe('-1.00 s −5 s')
  })

  test('of a node that drifts moves away from the observer’s between two events', () => {
    expect(textAt(5_000_000, { clock: clock(0, 10_000) })).toBe('5.01 s +10 ms')
  })
})

test('what is said of writes that are not the newest names them', () => {
  const things = ['x = 1', 'x = 2', 'y = 3'].map((text) => ({ text, op: text, state: 'sure' }))
  const place = { is: 'place', key: 'log', as: 'row', name: 'Log', items: things }
  const keeping = { ...protocol, visuals: () => [place] } as unknown as typeof protocol
  const standing = (...alone: readonly string[]) => {
    const risks = new Map(alone.map((op) => [op, 'atRisk' as const]))
    return looksOf(world([node('n1')]), keeping, (id) => id, risks)[0]?.standing
  }
  expect([standing(), standing('y = 3'), standing('x = 2')]).toEqual(['', 'only here', 'only here: x = 2'])

  const besideDown = looksOf(
    world([node('n1'), being(node('n2'), 'down')]),
    keeping,
    (id) => id,
    new Map([['y = 3', 'atRisk']]),
  )
  expect(besideDown.map(({ standing: text }) => text)).toEqual(['copies are down', ''])

  const besideAnother = looksOf(world([node('n1'), node('n2')]), keeping, (id) => id, new Map([['y = 3', 'atRisk']]))
  expect(besideAnother.map(({ standing: text }) => text)).toEqual(['', ''])
})
