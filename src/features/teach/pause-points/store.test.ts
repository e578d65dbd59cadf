// @vitest-environment happy-dom
import { expect, test } from 'vitest'
import { openPresetScenario } from '#ui/state/workspace.ts'
import { openNewPausePointForm, restorePausePointDrafts, setPausePointDraft, getPausePointDrafts } from './store.ts'

test('restores a saved stop draft with all its text and skips invalid drafts', async () => {
  const { player } = await openPresetScenario('E1')
  const { player: reloaded } = await openPresetScenario('E1')
  player.seek(1_000_000)
  openNewPausePointForm(player)
  const [draft] = getPausePointDrafts(player)
  if (draft)
    setPausePointDraft(player, { ...draft, say: 'The spare', ask: 'Who notices?', answers: ['Nobody', ''], right: 0 })
  restorePausePointDrafts(reloaded, structuredClone([...getPausePointDrafts(player), { say: 'of another version' }]))
  expect(getPausePointDrafts(reloaded)).toEqual(getPausePointDrafts(player))
  expect(getPausePointDrafts(reloaded)).toHaveLength(1)
})
