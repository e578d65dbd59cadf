import { describe, expect, test } from 'vitest'
import type { TraceEvent } from '../../core/engine/trace.ts'
import { endingsOf, type Ending } from './undelivered.ts'
import { endsOf } from './undelivered-markers.ts'
import { ending, protocol } from './testing/stage.ts'
import type { Way } from './link-geometry.ts'

const way: Way = {
  start: { x: 100, y: 0 },
  end: { x: 300, y: 0 },
  length: 200,
  doorstep: { x: 290, y: 0 },
  barrier: { x: 180, y: 0 },
}
const ends = (endings: readonly Ending[], atMs = 100) =>
  endsOf(
    endings,
    atMs * 1000,
    100_000,
    protocol,
    (id) => id.replace(/^n(?=\d)/, 'N'),
    () => way,
  )

describe('a message that did not arrive leaves an end', () => {
  test('blocked: at the crack', () => {
    expect(ends([ending('n1', 'n2', 100, 'blocked')])[0]).toMatchObject({
      x: 180,
      text: 'blocked',
      side: 'right',
    })
  })

  test('lost by chance and dropped by the learner: where it was seen', () => {
    expect(ends([ending('n1', 'n2', 100, 'lost', { progress: 0.25 })])[0]).toMatchObject({
      x: 125,
      text: 'lost',
    })
    expect(ends([ending('n1', 'n2', 100, 'dropped', { progress: 0.75 })])[0]).toMatchObject({
      x: 275,
      text: 'dropped',
    })
  })

  test('refused: at the door of a node that is down; its sender is not told', () => {
    expect(ends([ending('n1', 'n2', 100, 'refused')])[0]).toMatchObject({
      x: 290,
      text: 'not received',
      title: 'Append from N1 to N2: reached a node that is down',
    })
  })
})

test('its word stands beyond the crack, or where the farther node is', () => {
  const side = (why: Ending['why'], progress: number) => ends([ending('n1', 'n2', 100, why, { progress })])[0]?.side
  expect(side('blocked', 0.5)).toBe('right')
  expect(side('lost', 0.2)).toBe('right')
  expect(side('dropped', 0.9)).toBe('left')
  expect(side('refused', 1)).toBe('left')
})

test('an end stays, fades and is gone', () => {
  const strengthAt = (atMs: number) => ends([ending('n1', 'n2', 100, 'lost')], atMs)[0]?.strength
  expect(strengthAt(150)).toBe(1)
  expect(strengthAt(180)).toBeCloseTo(0.5)
  expect(strengthAt(201)).toBeUndefined()
})

test('what runs into one crack, from both ends and again and again, is one end', () => {
  const again = [
    ending('n1', 'n2', 100, 'blocked'),
    ending('n2', 'n1', 98, 'blocked'),
    ending('n1', 'n2', 95, 'blocked'),
  ]
  expect(ends(again)).toHaveLength(1)
  expect(ends([...again, ending('n1', 'n3', 95, 'blocked')])).toHaveLength(2)
})

test('there are never more ends than can be told apart', () => {
  const many = Array.from({ length: 40 }, (_, i) => ending('n1', `n${i + 2}`, 100, 'blocked'))
  expect(ends(many).length).toBeLessThanOrEqual(16)
})

test('the recent endings of a trace: what has happened by now and not too long ago, the newest first', () => {
  const trace: readonly TraceEvent[] = [
    ending('n1', 'n2', 10, 'lost'),
    { id: 1, at: 15_000, step: 2, cause: -1, kind: 'timer', node: 'n1', name: 'beat', forced: false },
    ending('n1', 'n3', 20, 'lost'),
    ending('n1', 'n4', 30, 'lost'),
    ending('n1', 'n5', 40, 'lost'),
  ]
  expect(endingsOf(trace, 4, 15_000).map(({ birth }) => birth.to)).toEqual(['n4', 'n3'])
  expect(endingsOf(trace, 0, 0)).toEqual([])
})
