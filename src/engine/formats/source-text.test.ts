import { expect, test } from 'vitest'
import { OffsetToLineConverter, splitSourceLines, getSourceLocation } from './source-text.ts'

const text = 'one\ntwo\r\n\nfour'

test('locations are 1-based, and a newline belongs to the line it ends', () => {
  const locations = [0, 3, 4, 8, 9, 10, 14].map((offset) => getSourceLocation({ text, firstLine: 1 }, offset))
  const positions = locations.map(({ line, column }) => `${line}:${column}`)
  expect(positions).toEqual(['1:1', '1:4', '2:1', '2:5', '3:1', '4:1', '4:5'])
})

test('numbers the lines of an excerpt from firstLine', () => {
  expect(getSourceLocation({ text, firstLine: 7 }, 4)).toEqual({ line: 8, column: 1 })
  const lines = [...splitSourceLines({ name: 'mine', text, firstLine: 7 })]
  expect(lines.map((line) => `${line.firstLine}:${line.text}`)).toEqual(['7:one', '8:two\r', '9:', '10:four'])
})

test('OffsetToLineConverter returns the same line for a repeated offset', () => {
  const lines = new OffsetToLineConverter(text)
  expect([5, 5, 11].map((offset) => lines.lineAt(offset))).toEqual([2, 2, 4])
})
