import { expect, test } from 'vitest'
import { protocol } from '#protocols/chord/protocol.ts'
import { runStudy } from './runner.ts'
import { study } from './studies/chord-path.ts'

test('Chord’s path lengths follow the formula given in the study’s tolerance text', () => {
  const exact = study.points.map(({ x: peers }) => ((peers / 2 - 1) * Math.log2(peers)) / (peers - 1))
  // The metric is rounded to one decimal.
  expect(runStudy(study, protocol).map(({ actual }) => actual)).toEqual(exact.map((steps) => expect.closeTo(steps, 1)))
})
