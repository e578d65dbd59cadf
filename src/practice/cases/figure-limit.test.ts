// @module-tag slow
import { expect, it, vi } from 'vitest'
import { MAX_FIGURE_SIZE, measureFigureSize } from '#practice/figure/figure.ts'
import { drawWithinLimit, isSolutionWithinLimit } from './figure-limit.ts'
import { loadWorksheetCase } from './kind-registry.ts'
import { largestCases } from './testing/largest-cases.ts'

const work = vi.hoisted(() => ({ overlapTests: 0 }))

// Test files share modules, and those that an earlier file has loaded would not use the mock.
vi.hoisted(() => vi.resetModules())

vi.mock(import('./space-time/geometry.ts'), async (importOriginal) => {
  const geometry = await importOriginal()
  const count =
    <Args extends unknown[]>(test: (...args: Args) => boolean) =>
    (...args: Args) => {
      work.overlapTests++
      return test(...args)
    }
  return {
    ...geometry,
    doBoxesOverlap: count(geometry.doBoxesOverlap),
    doesSegmentCrossBox: count(geometry.doesSegmentCrossBox),
  }
})

const display = { layout: 'wide', view: { clock: 'vector' } } as const

it.each(largestCases)('bounds the work of drawing %s', async (_, text) => {
  const { kind, parsed } = await loadWorksheetCase(text)
  const solution = kind.solve(parsed)
  const shown = isSolutionWithinLimit(solution) ? solution : undefined
  work.overlapTests = 0
  const full = kind.draw(parsed, shown, display)
  expect(work.overlapTests).toBeLessThan(2_500_000)
  expect(measureFigureSize(full)).toBeLessThan(10 * MAX_FIGURE_SIZE)
  const draw: typeof kind.draw = (_case, answers) => (answers === shown ? full : kind.draw(parsed, answers, display))
  const figure = drawWithinLimit({ kind: { ...kind, draw }, parsed }, shown, display)
  expect(measureFigureSize(figure)).toBeLessThanOrEqual(MAX_FIGURE_SIZE)
  expect(figure.shapes.length === full.shapes.length || figure.notice?.includes('too large')).toBe(true)
})

it('draws a large exam diagram in full', async () => {
  const messages = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i', 'j']
  const rows = [0, 1, 2, 3, 4].map((p) => {
    const events = messages.map((name, m) => `${m % 5 === p ? 'send' : 'recv'} ${name}`)
    return `P${p}: ${events.join(', ')}`
  })
  const loaded = await loadWorksheetCase(['space-time', ...rows].join('\n'))
  work.overlapTests = 0
  expect(drawWithinLimit(loaded, loaded.kind.solve(loaded.parsed), display).notice).toBeUndefined()
  expect(work.overlapTests).toBeGreaterThan(0)
})

it('keeps the answers of a diagram whose figure is too large', async () => {
  const { kind, parsed } = await loadWorksheetCase(new Map(largestCases).get('space-time: broadcasts') ?? '')
  const solution = kind.solve(parsed)
  expect(isSolutionWithinLimit(solution)).toBe(true)
  expect(drawWithinLimit({ kind, parsed }, solution, display).notice).toBe('The figure is too large to draw.')
})
