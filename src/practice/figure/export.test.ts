import { expect, test } from 'vitest'
import { figureToTikz } from './export.ts'

test('LaTeX fits a figure to its text, and gets no length that is too large for TeX', () => {
  const tikz = figureToTikz({ width: 80_000, height: 200, shapes: [{ type: 'text', at: [79_000, 100], text: 'a' }] })
  expect(tikz).toContain(String.raw`\linewidth`)
  expect(Math.max(...(tikz.match(/[\d.]*\d/g) ?? []).map(Number))).toBeLessThan(16_383)
})
