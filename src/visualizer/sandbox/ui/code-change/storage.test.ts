import { beforeEach, expect, it, vi } from 'vitest'
import { loadScenario } from '#protocols/catalog/scenario-registry.ts'
import { MODULE_ID } from '#engine/simulator/program/source.ts'
import { getAppliedCodeItem } from '#visualizer/player/ui/state/code-editor.ts'
import {
  getCodeId,
  listAppliedCode,
  rememberAppliedCode,
  approveCode,
  isCodeApproved,
  getDraftItem,
  moveDraft,
} from './storage.ts'

const cluster = await loadScenario('token-ring')
const toScenario = (module: string, title = 'Ring') => ({ ...cluster, protocol: MODULE_ID, module, title })
const listTexts = () => listAppliedCode(MODULE_ID).map(({ module }) => module)

beforeEach(() => {
  const items = new Map<string, string>()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: items.set.bind(items),
    removeItem: items.delete.bind(items),
  })
  return () => vi.unstubAllGlobals()
})

it('replaces only the edited version of a module, and only if the title stays', () => {
  rememberAppliedCode(toScenario('first'), toScenario('starter'))
  rememberAppliedCode(toScenario('second'), toScenario('starter'))
  rememberAppliedCode(toScenario('first, edited'), toScenario('first'))
  rememberAppliedCode(toScenario('renamed', 'Tree'), toScenario('second'))

  expect(listTexts()).toEqual(['renamed', 'first, edited', 'second'])
})

it('skips a damaged entry', () => {
  getAppliedCodeItem(MODULE_ID).write(JSON.stringify([null, { module: 1 }, { ...toScenario('intact'), savedAt: 1 }]))

  expect(listTexts()).toEqual(['intact'])
})

it('does not extend the consent for a change to a module beside it', () => {
  expect(getCodeId({ protocol: 'raft', module: '' })).not.toBe(getCodeId({ protocol: 'raft' }))
})

it('asks again for other code in the same method', () => {
  const change = (text: string) =>
    getCodeId({ protocol: 'raft', codeChange: [{ name: 'Raft.persist', hash: 'abcd', text }] })

  approveCode(change('persist() {}'))

  expect(isCodeApproved(change('persist() {}'))).toBe(true)
  expect(isCodeApproved(change('persist() { while (true); }'))).toBe(false)
})

it('keeps the text that was typed while the code was being applied', () => {
  getDraftItem('old').write('applied, and more')

  moveDraft('old', 'new', 'applied')

  expect(getDraftItem('new').read()).toBe('applied, and more')
  expect(getDraftItem('old').read()).toBeNull()
})
