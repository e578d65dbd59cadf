import { expect, test } from 'vitest'
import { abbreviateValue } from './history/call-text.ts'
import { formatValueForVerdict } from './verdict-text.ts'

test.each([formatValueForVerdict, abbreviateValue])(
  'a string is quoted only if it looks like another type (%#)',
  (format) => {
    const ambiguous = ['1', '-0.5', '1e+21', 'true', 'false', 'null', 'nothing', '[1]']
    expect(ambiguous.map(format)).toEqual(ambiguous.map((text) => `"${text}"`))
    expect([1, true, null, 'tea', 'Ana 5', '5 apples'].map(format).join()).toBe('1,true,nothing,tea,Ana 5,5 apples')
  },
)
