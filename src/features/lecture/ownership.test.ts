import { expect, test } from 'vitest'
import { toAudienceLecture } from '../../runtime/share-link/lecture-link.ts'
import { isSent } from './ownership.ts'
import { readyLectures } from '../library/course-plans.ts'

const sent = { lecture: 1, title: 'Week 5', parts: [{ scenario: 'E3' }] } as const

test('a lecture is somebody else’s until it is kept as it is', () => {
  expect(isSent(sent, [])).toBe(true)
  expect(isSent(sent, [{ lecture: sent }])).toBe(false)
  expect(isSent({ ...sent, title: 'Sign in again' }, [{ lecture: sent }])).toBe(true)
})

test('one’s own link, which leaves out what is said to whoever gives it, is one’s own', () => {
  const own = { ...sent, parts: [{ scenario: 'E3', note: 'Wait for the crown.', minutes: 4 }] } as const
  expect(isSent(toAudienceLecture(own), [{ lecture: own }])).toBe(false)
})

test('those of the library are its own, as long as nobody has put other words into them', () => {
  const [ready] = readyLectures()
  if (!ready) throw new Error('there is none')
  expect(isSent(ready, [])).toBe(false)
  expect(isSent({ ...ready, parts: [{ scenario: 'A1', note: 'Sign in again.' }] }, [])).toBe(true)
})
