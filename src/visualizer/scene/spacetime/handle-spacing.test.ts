import { expect, test } from 'vitest'
import { spaceHandles } from './handle-spacing.ts'

const toPoints = (xs: readonly number[]) => xs.map((x) => ({ x, y: 50 }))

const getDrawnXs = (handles: readonly number[], symbols: readonly number[] = []) =>
  spaceHandles(toPoints(handles), toPoints(symbols), { left: 0, right: 500 }, 'page').map(({ x, offset }) => x + offset)

test('a handle stays at its fault if it has room, or is out of view', () => {
  expect(getDrawnXs([-50, 100, 200])).toEqual([-50, 100, 200])
})

test('a handle makes way for an earlier handle, a symbol and the edge', () => {
  expect(getDrawnXs([100, 100])).toEqual([100, 140])
  expect(getDrawnXs([100], [110])).toEqual([76])
  expect(getDrawnXs([0])).toEqual([12])
})
