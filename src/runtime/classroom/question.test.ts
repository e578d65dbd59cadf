import { expect, test } from 'vitest'
import { createPlan } from '../../core/engine/plan.ts'
import type { Stop } from '../../core/engine/scenario.ts'
import { protocol } from '../../content/protocols/primary-backup/protocol.ts'
import { scenario } from '../../content/scenarios/e3-write-concern.ts'
import { readLecture } from '../lecture/lecture.ts'
import { votesOn, withoutVotes, withVotes } from '../lecture/votes.ts'
import { decodeLecture, encodeLecture, forAudience } from '../share-link/lecture.ts'
import { decodeLink } from '../share-link/link.ts'
import { makeLink } from '../share-link/share.ts'
import { partLink, questionIn, questionLink } from './question.ts'

const own: Stop = {
  when: 1000,
  say: 'All is well.',
  ask: 'Who leads?',
  options: [{ say: 'S1', right: true }, { say: 'S2' }],
  because: 'It wears the crown.',
  note: 'Wait for the back row.',
}

test.each([true, false])('phones get no note, and the answer only with the close (of the library: %s)', (isPreset) => {
  const told = { ...createPlan(scenario, protocol).scenario, stops: [own] }
  const origin = isPreset ? scenario : told
  const part = partLink(makeLink({ origin, isPreset, scenario: told, protocolVersion: 1, checksum: 'AAAA' }, protocol))
  const [open, closed] = [questionLink(part, own, false), questionLink(part, own, true)]
  expect(JSON.stringify([part, open].map(decodeLink))).not.toMatch(/crown|back row|"right":true/)
  expect(JSON.stringify(decodeLink(closed))).not.toMatch(/back row/)
  expect(questionIn(open)).toMatchObject({ ask: own.ask, options: [{ say: 'S1' }, { say: 'S2' }] })
  expect(questionIn(closed)).toMatchObject({ options: own.options, because: own.because })
  expect([questionIn(part.slice(0, -3)), questionIn('#Cnothing')]).toEqual([undefined, undefined])
})

test('votes go along with a lecture, a day’s only once, and never to the audience', () => {
  const lastYear = { day: 20_000, question: 7, counts: [3, 1] }
  const [first, again] = [
    [1, 1],
    [1, 2],
  ].map((counts) => [{ day: 20_365, question: 7, counts }])
  const part = withVotes(withVotes({ scenario: 'E3', votes: [lastYear] }, first ?? []), again ?? [])
  const lecture = decodeLecture(encodeLecture(readLecture({ lecture: 1, title: 'Votes', parts: [part] })))
  expect(votesOn(lecture.parts[0], 7).map(({ counts }) => counts)).toEqual([
    [1, 2],
    [3, 1],
  ])
  expect(forAudience(lecture)).toEqual(withoutVotes(lecture))
})
