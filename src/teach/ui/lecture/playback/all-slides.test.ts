// @module-tag slow
import { afterEach, expect, test } from 'vitest'
import { getBuiltInLectures } from '../external-lecture.ts'
import { goToLecturePart } from './navigation.ts'
import { FakeWindow } from './testing/fake-window.ts'

const page = new FakeWindow()
afterEach(() => page.close())

const lectures = getBuiltInLectures().filter(({ parts }) => parts.length > 0)
const distinct = new Map(lectures.map((lecture) => [JSON.stringify(lecture.parts), lecture]))

test.each([...distinct.values()])('the clicker leads through the lecture $title', async (lecture) => {
  await goToLecturePart(lecture, 0, page.show)
  const forward = await page.walk(1)
  expect(new Set(forward.map((view) => view.split(' ')[0]))).toEqual(
    new Set(lecture.parts.map(({ scenario }) => scenario)),
  )
  expect(await page.walk(-1)).toEqual(forward.toReversed())
})
