import { expect, test } from 'vitest'
import { rectAround } from '../geometry.ts'
import { getStageElementSizes } from '../stage-sizes.ts'
import { placeNodeCaption, wrapInTwo } from './node-captions.ts'

test.for([
  ['5.800 s +5 s', ['5.800 s', '+5 s']],
  ['clock 50 ms ahead', ['clock 50 ms', 'ahead']],
  ['election starts', ['election', 'starts']],
] as const)('%j is not wrapped between a number and its unit', ([text, lines]) => {
  expect(wrapInTwo({ kind: 'clock', text }).map((line) => line.text)).toEqual(lines)
})

test('a role goes beside its server if it would touch the icon of a client below', () => {
  const box = { width: 390, height: 200, scale: 1 }
  const layout = { box, sizes: getStageElementSizes(18, box) }
  const server = { x: 60, y: 50, beside: 21, above: 21, below: 21 }
  const placeAbove = (clientY: number) => {
    const client = { ...rectAround({ x: 60, y: clientY }, 11, 11), kind: 'client' } as const
    return placeNodeCaption([{ kind: 'info', text: 'primary' }], server, [client], layout, () => 45)?.slot.anchor
  }

  expect(placeAbove(100)).toBe('start')
  expect(placeAbove(120)).toBe('middle')
})
