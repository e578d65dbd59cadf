import { beforeEach, expect, test, vi } from 'vitest'
import { useUi } from '../../ui/state/ui-store.ts'
import { openAsked } from './open-from-url.ts'

const assign = vi.fn<(address: string) => void>()
beforeEach(() => {
  vi.stubGlobal('location', { search: '?scenario=E7&theme=dark', assign })
  useUi.getState().setNotice(null)
})

test.each([
  ['E7', undefined, 'E3', 'There is no scenario “E7”; the nearest is E6, “Forty-three seconds”.'],
  ['cap', undefined, 'E3', 'There is no scenario “cap”: the library shows all that there are.'],
  ['f1', 'FIXED', 'F1', /^$/],
  ['F1', 'mended', 'F1', /^“Split votes” has no variant “mended”; it has these: fixed/],
])('an address that asks for %s as %s opens %s, and says what there is not', async (id, variant, opened, said) => {
  expect((await openAsked(id, variant)).origin.id).toBe(opened)
  expect(useUi.getState().notice?.text ?? '').toMatch(said)
})

test('the nearest scenario is one click away', async () => {
  await openAsked('E7')
  useUi.getState().notice?.actions[0]?.onClick()
  expect(assign).toHaveBeenCalledWith('?scenario=E6&theme=dark')
})
