import { expect, test } from 'vitest'
import { makeUniqueName, writeNamedSave } from './saved-work-actions.ts'
import { parseNamedSaveRecords } from './record-schemas.ts'
import { createFakeWorkspaceDb } from './testing/fake-database.ts'

const record = (name: string, savedAt: number) => ({ name, title: 'Split votes', runs: 1, savedAt, work: {} })
const listNames = async (db: ReturnType<typeof createFakeWorkspaceDb>) =>
  parseNamedSaveRecords(await db.getAll('works')).map(({ name, savedAt }) => `${name} at ${savedAt}`)

test('overwrites a record that is saved again under the same name', async () => {
  const db = createFakeWorkspaceDb()
  const first = await writeNamedSave(db, record('Mine', 1), undefined)
  const second = await writeNamedSave(db, record('Mine', 2), first)
  expect(second.id).toBe(first.id)
  expect(await listNames(db)).toEqual(['Mine at 2'])
})

test('keeps both versions if another tab has saved the record in the meantime', async () => {
  const db = createFakeWorkspaceDb()
  const first = await writeNamedSave(db, record('Mine', 1), undefined)
  await writeNamedSave(db, record('Mine', 2), first)
  const copy = await writeNamedSave(db, record('Mine', 3), first)
  expect(copy.name).toBe('Mine (2)')
  expect(await listNames(db)).toEqual(['Mine (2) at 3', 'Mine at 2'])
})

test('recreates a record that another tab has deleted', async () => {
  const db = createFakeWorkspaceDb()
  const first = await writeNamedSave(db, record('Mine', 1), undefined)
  await db.update('works', first.id, () => undefined)
  await writeNamedSave(db, record('Mine', 2), first)
  expect(await listNames(db)).toEqual(['Mine at 2'])
})

test('does not overwrite a record written by a newer version', async () => {
  const unreadable = { id: 'a', savedAt: 1, format: 'of the future' }
  const db = createFakeWorkspaceDb({ works: [unreadable] })
  await writeNamedSave(db, record('Mine', 2), { id: 'a', savedAt: 1 })
  expect(await db.getAll('works')).toContainEqual(unreadable)
  expect(await listNames(db)).toEqual(['Mine at 2'])
})

test('leaves the existing record intact if storage is full', async () => {
  const db = createFakeWorkspaceDb()
  const first = await writeNamedSave(db, record('Mine', 1), undefined)
  db.failWrites('QuotaExceededError')
  await expect(writeNamedSave(db, record('Mine', 2), first)).rejects.toThrow(DOMException)
  expect(await listNames(db)).toEqual(['Mine at 1'])
})

test('numbers a name that is already taken', () => {
  expect(makeUniqueName('Mine', [])).toBe('Mine')
  expect(makeUniqueName('Mine', ['Mine', 'Mine (2)'])).toBe('Mine (3)')
})
