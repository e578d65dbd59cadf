import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { End } from './undelivered-markers.ts'
import { labelled, signed, type Labelled } from './labels.ts'
import { roomForAbout } from './layout/node-captions.ts'
import { rectAround } from './layout/geometry.ts'
import { discAt, liesOn, type Occupancy } from './layout/occupancy.ts'
import { sizesFor } from './layout/sizes.ts'
import { stages } from './layout/testing/clashes.ts'
import { threadBetween } from './layout/conflict-line.ts'
import type { ScenePacket } from './scene.ts'

const [laptop, phone] = [stages.laptop, stages.phone].map((box) => ({ box, sizes: sizesFor(58, box) })) as [
  Ground,
  Ground,
]
type Ground = Parameters<typeof labelled>[2]
const measure = (text: string, px: number) => (text.length * px) / 2

const packet = (x: number, y: number, text = 'Append x = 7, term 4', routine = false) =>
  ({ x, y, look: { text, routine }, way: { start: { x: 50, y }, end: { x: 750, y } } }) as ScenePacket
const formOf = ({ text, beside }: Labelled) => (text === '' ? 'dot' : beside ? 'beside' : 'pill')
const cell = rectAround({ x: 100, y: 200 }, 30, 13)

test('a message is a pill in the open; where it passes something it is a dot, with its words beside it once it rests', () => {
  const formAt = (x: number, isResting: boolean) =>
    labelled([packet(x, 200)], [cell], laptop, measure, isResting).map(formOf)
  expect([formAt(400, false), formAt(150, false), formAt(150, true)]).toEqual([['pill'], ['dot'], ['beside']])
})

test('on a phone one message speaks at a time, and one that decides something goes first', () => {
  const packets = [packet(200, 50, 'heartbeat', true), packet(200, 150), packet(200, 250)]
  expect(labelled(packets, [], phone, measure, true).map(formOf)).toEqual(['dot', 'pill', 'dot'])
  expect(labelled(packets, [], laptop, measure, true).map(formOf)).toEqual(['beside', 'pill', 'pill'])
})

test('wherever messages are, their words never lie on anything, nor on each other', () => {
  const point = fc.record({ x: fc.integer({ min: 0, max: 500 }), y: fc.integer({ min: 0, max: 300 }) })
  fc.assert(
    fc.property(fc.array(point), fc.array(point), fc.boolean(), (places, discs, isResting) => {
      const standing = discs.map((middle) => discAt(middle, 30))
      const ink = [...standing]
      const packets = places.map(({ x, y }) => packet(x, y))
      for (const { x, y, text, beside } of labelled(packets, standing, laptop, measure, isResting)) {
        if (text === '') continue
        const word = rectAround({ x: x + (beside?.x ?? 0), y: y + (beside?.y ?? 0) }, measure(text, 14) / 2, 7)
        expect(ink.filter((each) => liesOn(word, each))).toEqual([])
        ink.push(word)
      }
    }),
  )
})

test('the sign of a message that did not arrive stands clear of what a server stores, also where it never left', () => {
  for (const from of [
    { x: 400, y: 200 },
    { x: 100, y: 200 },
  ]) {
    const end = { x: 100, y: 200, from, text: 'not received', side: 'left' } as End
    const signs = signed([end], [cell], laptop, measure).ends
    expect(signs.map((sign) => [sign.text, !liesOn(rectAround(sign, 14, 14), cell)])).toEqual([['not received', true]])
  }
})

test('words about a node stand below it, break in two before they go elsewhere, and are never cut', () => {
  const node = { x: 400, y: 200, beside: 60, above: 60, below: 60 }
  const about = (...ink: readonly Occupancy[]) => {
    const found = roomForAbout([{ as: 'trouble', text: 'S5 has taken over' }], node, ink, laptop, measure)
    return found && [found.room.anchor, ...found.lines.map(({ text }) => text)]
  }
  expect(about()).toEqual(['middle', 'S5 has taken over'])
  expect(about(rectAround({ x: 470, y: 270 }, 20, 13))).toEqual(['middle', 'S5 has', 'taken over'])
  expect(about(rectAround({ x: 400, y: 270 }, 20, 13))).toEqual(['start', 'S5 has taken over'])
  expect(about(rectAround(node, 300, 150))).toBeUndefined()
})

test('the thread of a lost write runs from the receipt to the write, the short way', () => {
  const ink: readonly Occupancy[] = [
    { ...rectAround({ x: 100, y: 400 }, 30, 30), is: 'client', of: 'c1' },
    { ...rectAround({ x: 220, y: 400 }, 60, 25), is: 'receipt', of: 'c1' },
    { ...discAt({ x: 250, y: 100 }, 60), of: 'n1' },
    { ...rectAround({ x: 220, y: 220 }, 30, 13), is: 'lost', of: 'n1' },
  ]
  const [from, by, to] = threadBetween(['c1', 'n1'], ink, { ...laptop, places: new Map() })?.curve ?? []
  expect([from?.y, to?.y]).toEqual([375, 233])
  expect(Math.abs((by?.x ?? 0) - 220)).toBeLessThan(20)
})
