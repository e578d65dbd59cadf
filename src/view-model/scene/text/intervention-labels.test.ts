import { expect, test } from 'vitest'
import { withUnit } from './intervention-labels.ts'

test('puts a unit that is a noun into the singular after 1', () => {
  const units = ['entries', 'messages', 'ms', 's', '%']
  expect(units.map((unit) => withUnit('1', unit))).toEqual(['1 entry', '1 message', '1 ms', '1 s', '1%'])
  expect(withUnit('1–2', 'entries')).toBe('1–2 entries')
})
