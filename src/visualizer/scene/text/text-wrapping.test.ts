import { expect, test } from 'vitest'
import { fitInTwoLines, wrapText } from './text-wrapping.ts'

const fits = (line: string) => line.length <= 12

test('wraps between words without exceeding the width', () => {
  const lines = ['the leader', 'was cut off', 'and still', 'says OK']
  expect(wrapText(lines.join(' '), fits, 4)).toEqual(lines)
})

test('truncates extra lines with an ellipsis, but never splits a word', () => {
  expect(wrapText('the leader was cut off and still', fits, 2)).toEqual(['the leader', 'was cut …'])
  expect(wrapText('unpronounceable', fits, 2)).toEqual(['unpronounceable'])
})

test('fits a text in two lines at the best break, or returns undefined', () => {
  expect(fitInTwoLines('x = 52–61', fits)).toEqual(['x = 52–61'])
  expect(fitInTwoLines('100 = Ben, 101 = Ben', fits)).toEqual(['100 = Ben,', '101 = Ben'])
  expect(fitInTwoLines('photo = Grandma', fits)).toEqual(['photo =', 'Grandma'])
  expect(fitInTwoLines('write Ben to file', fits)).toEqual(['write', 'Ben to file'])
  expect(fitInTwoLines('101 = Ana, 102 = Ana, 103 = Ana', fits)).toBeUndefined()
})
