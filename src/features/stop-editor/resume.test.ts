import { expect, test } from 'vitest'
import { openPreset } from '../../ui/state/workspace.ts'
import { addStopHere, goOnWriting, write, writtenIn } from './store.ts'

test('a stop that was being written is there again with all its words; what cannot be read is not', async () => {
  const [{ player }, { player: again }] = [await openPreset('E1'), await openPreset('E1')]
  player.seek(1_000_000)
  addStopHere(player)
  const [draft] = writtenIn(player)
  if (draft) write(player, { ...draft, say: 'The spare', ask: 'Who notices?', answers: ['Nobody', ''], right: 0 })
  goOnWriting(again, structuredClone([...writtenIn(player), { say: 'of another version' }]))
  expect(writtenIn(again)).toEqual(writtenIn(player))
  expect(writtenIn(again)).toHaveLength(1)
})
