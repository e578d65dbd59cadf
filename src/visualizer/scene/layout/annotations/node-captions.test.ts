import { expect, test } from 'vitest'
import { wrapInTwo } from './node-captions.ts'

test.for([
  ['5.800 s +5 s', ['5.800 s', '+5 s']],
  ['clock 50 ms ahead', ['clock 50 ms', 'ahead']],
  ['election starts', ['election', 'starts']],
] as const)('%j is not wrapped between a number and its unit', ([text, lines]) => {
  expect(wrapInTwo({ kind: 'clock', text }).map((line) => line.text)).toEqual(lines)
})
