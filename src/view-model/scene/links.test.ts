import { describe, expect, test } from 'vitest'
import type { World } from '../../core/engine/world.ts'
import { linksOf, partingOf, type LinkModel } from './links.ts'
import { flight, link, node, planOf, world } from './testing/stage.ts'

const three = [node('n1'), node('n2'), node('n3')]
const named: Readonly<Record<string, string>> = { n1: 'S1', n2: 'S2', n3: 'S3', c1: 'Ana' }
const look = (more: Partial<World>, key = 'n1|n2'): LinkModel | undefined => {
  const now = world([...three, node('c1'), node('c2')], more)
  return linksOf(
    now,
    planOf(now),
    (id) => named[id] ?? id,
    () => ['n1'],
  ).find((each) => each.key === key)
}

describe('which links there are', () => {
  const keys = (now: World, topology?: readonly (readonly [string, string])[]) =>
    linksOf(
      now,
      planOf(now, topology),
      (id) => id,
      () => [],
    ).map((each) => each.key)

  test('one for every two servers, and for every client and server', () => {
    expect(keys(world([node('n1'), node('n2'), node('c1'), node('c2')]))).toEqual([
      'n1|n2',
      'c1|n1',
      'c2|n1',
      'c1|n2',
      'c2|n2',
    ])
  })

  test('those of the topology alone, where the scenario has one', () => {
    expect(
      keys(world(three), [
        ['n1', 'n2'],
        ['N2', 'N3'],
      ]),
    ).toEqual(['n1|n2', 'n2|n3'])
  })

  test('of very many, those alone that have something to say', () => {
    const many = Array.from({ length: 20 }, (_, i) => node(`n${i + 1}`))
    expect(keys(world(many))).toEqual([])
    expect(keys(world(many, { links: [link('n3', 'n9', { cut: true })] }))).toEqual(['n3|n9'])
  })
})

test('a link between two sides is severed; one to a node on no side is whole', () => {
  const sides = [['n1'], ['n2', 'n3']]
  expect(look({ sides })).toMatchObject({ state: 'severed', title: 'Link S1 – S2, cut by the partition' })
  expect(look({ sides }, 'n2|n3')?.state).toBe('whole')
  expect(look({ sides }, 'c1|n1')?.state).toBe('whole')
})

test('among seven servers the links are faint but for those on which something happens; among six all are clear', () => {
  const faint = (count: number, more: Partial<World> = {}) => {
    const now = world(
      Array.from({ length: count }, (_, i) => node(`n${i + 1}`)),
      more,
    )
    return linksOf(
      now,
      planOf(now),
      (id) => id,
      () => [],
    ).flatMap(({ key, isFaint }) => (isFaint ? [] : [key]))
  }
  expect(faint(6)).toHaveLength(15)
  expect(faint(7)).toEqual([])
  const news = { inFlight: [flight('n1', 'n2', 0, 10)], links: [link('n3', 'n4', { cut: true })] }
  expect(faint(7, news)).toEqual(['n1|n2', 'n3|n4'])
})

describe('servers whose links are all cut, one by one, are parted as by a partition', () => {
  const cut = (a: string, b: string) => [link(a, b, { cut: true }), link(b, a, { cut: true, since: 7 })]
  const apart = (links: World['links'], topology?: readonly (readonly [string, string])[]) => {
    const now = world([...three, node('c1')], { links })
    return partingOf(now, planOf(now, topology)).sides
  }

  test('with the clients that reach nobody else; who reaches both sides is on neither', () => {
    const off = [...cut('n1', 'n2'), ...cut('n1', 'n3')]
    expect(apart(off)).toEqual([['n1'], ['n2', 'n3']])
    expect(apart([...off, ...cut('c1', 'n1')])).toEqual([['n1'], ['n2', 'n3', 'c1']])
    expect(look({ links: off })).toMatchObject({ state: 'severed' })
  })

  test('not while somebody passes messages on, one way is open, or some kinds of message get through', () => {
    expect(apart(cut('n1', 'n2'))).toEqual([])
    expect(apart([...cut('n1', 'n2'), link('n1', 'n3', { cut: true })])).toEqual([])
    const leaky = cut('n1', 'n3').map((each) => ({ ...each, isPartialCut: true as const }))
    expect(apart([...cut('n1', 'n2'), ...leaky])).toEqual([])
  })

  test('who is apart already, and cut off from others as well, has a side of its own', () => {
    const now = world(three, { sides: [['n1'], ['n2', 'n3']], links: cut('n2', 'n3') })
    expect(partingOf(now, planOf(now)).sides).toEqual([['n1'], ['n2'], ['n3']])
  })

  test('nor are those who had no link before', () => {
    const chain = [
      ['n1', 'n2'],
      ['c1', 'n1'],
    ] as const
    expect(apart(cut('n1', 'n3'), chain)).toEqual([])
    expect(apart(cut('n1', 'n2'), chain)).toEqual([['n1', 'c1'], ['n2'], ['n3']])
  })
})

test('a cut is told by its ways', () => {
  const cut = { cut: true }
  expect(look({ links: [link('n1', 'n2', cut), link('n2', 'n1', cut)] })).toMatchObject({
    state: 'cut',
    words: 'cut',
  })
  expect(look({ links: [link('n1', 'n2', cut)] })).toMatchObject({ state: 'cutA', words: 'cut S1 → S2' })
  expect(look({ links: [link('n2', 'n1', cut)] })).toMatchObject({ state: 'cutB', words: 'cut S2 → S1' })
})

test('slow, lossy and narrow links have a line of their own, and words', () => {
  const both = (more: Parameters<typeof link>[2]) => ({
    links: [link('n1', 'n2', more), link('n2', 'n1', more)],
  })
  expect(look(both({ slowUs: 50_000 }))).toMatchObject({ line: 'slow', words: 'slow +50 ms' })
  expect(look(both({ lossPct: 30 }))).toMatchObject({ line: 'lossy', words: '30 % lost' })
  expect(look(both({ kbps: 64 }))).toMatchObject({ line: 'narrow', words: '64 kbit/s' })
  expect(look(both({}))).toMatchObject({ line: 'plain', words: '' })
  expect(look({ links: [link('n1', 'n2', { slowUs: 5000, cut: true })] })?.words).toBe(
    'cut S1 → S2 · slow +5 ms S1 → S2',
  )
})

test('a client has a link to the server that it turned to last, to where a message is under way, and to where something is wrong', () => {
  const idle = (more: Partial<World>) => look(more, 'c1|n2')?.idle
  expect(look({}, 'c1|n1')?.idle).toBe(false)
  expect(idle({})).toBe(true)
  expect(idle({ inFlight: [flight('n2', 'c1', 10, 20)] })).toBe(false)
  expect(idle({ links: [link('c1', 'n2', { cut: true })] })).toBe(false)
  expect(look({}, 'n2|n3')?.idle).toBe(false)
})

test('a topology with more than 66 links is drawn', () => {
  const now = world(Array.from({ length: 128 }, (_, i) => node(`n${i + 1}`)))
  const tree = Array.from({ length: 127 }, (_, i) => [`n${i + 2}`, `n${Math.floor(i / 2) + 1}`] as const)
  expect(
    linksOf(
      now,
      planOf(now, tree),
      (id) => id,
      () => [],
    ),
  ).toHaveLength(127)
})
