import { expect, test } from 'vitest'
import { withShownText } from './accessible-name.ts'

test('adds the visible text only to a name that lacks it', () => {
  const name = 'S1, leader, term 2; open menu'
  expect(withShownText(name, ['S1', 'leader', 'term 2'])).toBe(name)

  const extended = withShownText(name, ['S1', '', 'term 2'])
  expect(extended).toBe(`${name}; shown as S1 term 2`)
  expect(withShownText(extended, ['S1'])).toBe(name)
})
