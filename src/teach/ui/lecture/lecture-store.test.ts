import { afterEach, expect, test } from 'vitest'
import { saveLecture, useLectureStore } from './lecture-store.ts'

afterEach(() => useLectureStore.setState(useLectureStore.getInitialState()))

test('counts a write as pending until the database has responded', async () => {
  const pending = () => useLectureStore.getState().pendingWrites
  const writes = ['Night', 'Night before'].map((title) => saveLecture('mine', { lecture: 1, title, parts: [] }))
  expect(pending()).toBe(2)
  await Promise.all(writes)
  expect(pending()).toBe(0)
})
