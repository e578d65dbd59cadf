import { expect, test } from 'vitest'
import type { Lecture } from '../../runtime/lecture/lecture.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { encodeLecture } from '../../runtime/share-link/lecture-link.ts'
import { addressAt, lectureAddress } from './address.ts'
import { useLectures } from './storage.ts'
import { openParcel } from './open-bundle.ts'
import { lectureNow, takeLecture } from './editor/store.ts'
import { enterLecturePosition, useLecturePosition } from '../../ui/state/lecture-position.ts'

const lecture: Lecture = { lecture: 1, title: 'Mine', parts: [{ scenario: 'E3' }, { scenario: 'F1' }] }
const link = encodeLecture(lecture)

test.each([
  ['the first part', link, 'E3', 0],
  ['another part', `#part=2%23${link.slice(1)}`, 'F1', 1],
])('%s of a lecture opens, and the address goes on naming it', async (_, address, id, part) => {
  const work = await openParcel(`https://a.example/lab/${address}`)
  expect(work.origin.id).toBe(id)
  enterLecturePosition(work)
  expect(useLecturePosition.getState()).toMatchObject({ lecture, part })
  expect(await lectureAddress(work)).toBe(address)
})

test('a whole link opens the lecture to be given or changed; it is kept when somebody says so, once, however often it comes', async () => {
  for (const kept of [[], [lecture]]) {
    useUi.getState().openDrawer(null)
    await openParcel(addressAt(link, -1))
    expect(useUi.getState().drawer).toBe('lecture')
    expect(lectureNow()).toEqual(lecture)
    expect(useLectures.getState().kept.map((each) => each.lecture)).toEqual(kept)
    await takeLecture(lecture)
    expect(useLectures.getState().kept.map((each) => each.lecture)).toEqual([lecture])
  }
})

test('an address that leads back to where the lecture stands finds it as it was', async () => {
  enterLecturePosition(await openParcel(link))
  useLecturePosition.setState({ slide: 2 })
  enterLecturePosition(await openParcel(link))
  expect(useLecturePosition.getState()).toMatchObject({ lecture, part: 0, slide: 2 })
})

test('a part that the lecture does not have is told in words', async () => {
  await expect(openParcel(`#part=3%23${link.slice(1)}`)).rejects.toThrow(
    'The link names a part that its lecture does not have.',
  )
})
