import { expect, test } from 'vitest'
import { pruneAutosaves, MAX_AUTOSAVES } from './autosave-slots.ts'
import type { WorkspaceDb } from './database.ts'
import { parseAutosaveRecords } from './records.ts'

const autosave = (savedAt: number) => ({
  id: `s${savedAt}`,
  title: 'Split votes',
  savedAt,
  isUnsaved: true,
  isOffered: false,
  drafts: [],
  hasThirdPartyText: false,
  workspace: {},
})

test('prunes the oldest autosaves, but not those of open tabs or unreadable ones', async () => {
  const records = [...Array.from({ length: MAX_AUTOSAVES + 5 }, (_, i) => autosave(i + 1)), { id: 'unreadable' }]
  const deleted: string[] = []
  const db: WorkspaceDb = {
    getAll: async () => records,
    put: async () => undefined,
    delete: async (_, id) => void deleted.push(id),
  }
  await pruneAutosaves(db, new Set(['s1', 's2']))
  expect(deleted).toEqual(['s5', 's4', 's3'])
})

test('skips corrupt records and parses the rest, newest first', () => {
  const corrupt = [{ ...autosave(9), savedAt: 'yesterday' }, null, 'text', { id: 's8' }]
  expect(parseAutosaveRecords([...corrupt, autosave(1), autosave(2)]).map(({ id }) => id)).toEqual(['s2', 's1'])
})
