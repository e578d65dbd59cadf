import { expect, test } from 'vitest'
import { valueText as historyValueText } from './operation-strings.ts'
import { valueText } from './strings.ts'

test.each([valueText, historyValueText])('a string is quoted only if it looks like another type (%#)', (textOf) => {
  const ambiguous = ['1', '-0.5', '1e+21', 'true', 'false', 'null', 'nothing', '[1]']
  expect(ambiguous.map(textOf)).toEqual(ambiguous.map((text) => `"${text}"`))
  expect([1, true, null, 'tea', 'Ana 5', '5 apples'].map(textOf).join()).toBe('1,true,nothing,tea,Ana 5,5 apples')
})
