import { expect, test } from 'vitest'
import { parseAutosaveRecords } from './record-schemas.ts'
import { getOrphanedAutosaves, pruneAutosaves, MAX_AUTOSAVES } from './autosave-slots.ts'
import { createFakeWorkspaceDb } from './testing/fake-database.ts'

const slot = (savedAt: number, isUnsaved = true) => ({
  id: `s${savedAt}`,
  title: 'Split votes',
  runs: 2,
  savedAt,
  isUnsaved,
  work: {},
})
const getIds = async (db: ReturnType<typeof createFakeWorkspaceDb>) =>
  parseAutosaveRecords(await db.getAll('slots')).map(({ id }) => id)

test('lists unsaved autosaves of closed tabs, newest first', () => {
  const slots = parseAutosaveRecords([slot(1), slot(4, false), slot(2), slot(3)])
  expect(getOrphanedAutosaves(slots, new Set(['s2'])).map(({ id }) => id)).toEqual(['s3', 's1'])
})

test('prunes the oldest autosaves, but not those of open tabs or unreadable ones', async () => {
  const unreadable = { id: 'strange', of: 'the future' }
  const db = createFakeWorkspaceDb({ slots: [...Array.from({ length: 25 }, (_, i) => slot(i + 1)), unreadable] })
  await pruneAutosaves(db, parseAutosaveRecords(await db.getAll('slots')), new Set(['s1', 's2']))
  const ids = await getIds(db)
  expect(ids).toHaveLength(MAX_AUTOSAVES + 2)
  expect(ids).toEqual(expect.arrayContaining(['s1', 's2', 's25', 's6']))
  expect(ids).not.toContain('s5')
  expect(await db.getAll('slots')).toContainEqual(unreadable)
})

test('limits saved and unsaved autosaves separately', async () => {
  const db = createFakeWorkspaceDb({ slots: Array.from({ length: 60 }, (_, i) => slot(i + 1, i < 20)) })
  await pruneAutosaves(db, parseAutosaveRecords(await db.getAll('slots')), new Set())
  const remaining = parseAutosaveRecords(await db.getAll('slots'))
  expect(remaining.filter(({ isUnsaved }) => isUnsaved)).toHaveLength(20)
  expect(remaining.filter(({ isUnsaved }) => !isUnsaved)).toHaveLength(20)
})

test('skips corrupt records and parses the rest', () => {
  const damaged = [{ ...slot(9), savedAt: 'yesterday' }, null, 'slot', { id: 's8' }]
  expect(parseAutosaveRecords([...damaged, slot(1)]).map(({ id }) => id)).toEqual(['s1'])
})
