import { describe, expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import type { Scenario, Stop } from '../../core/engine/scenario.ts'
import { loadProtocol, loadProtocolFor } from '../../content/protocol-registry.ts'
import type { Lecture } from '../lecture/lecture.ts'
import { forAudience, decodeLecture, encodeLecture } from './lecture.ts'
import { encodeLink } from './link.ts'
import { makeLink, openLink } from './share.ts'

const catalog = { ids: scenarioIds, loadScenario, protocolOf: loadProtocolFor }
const origin = await loadScenario('E3')
const protocol = await loadProtocol(origin.protocol)
const stops = origin.stops ?? []

const linkOf = (scenario: Partial<Scenario>) =>
  makeLink(
    { origin, isPreset: true, scenario: { ...origin, ...scenario }, protocolVersion: 2, checksum: 'K7QX' },
    protocol,
  )
/** The last stop, with something else in it. */
const withLast = (change: Partial<Stop>) =>
  stops.map((stop, place) => (place === stops.length - 1 ? { ...stop, ...change } : stop))
const question = 'Ana was told OK by the old leader. Will her order still be there tomorrow?'
const asked = linkOf({ stops: withLast({ ask: question }) })
const stopsOf = async (link = '') => (await openLink(link, catalog)).scenario.stops

test('what a lecture holds comes out again', () => {
  const lecture: Lecture = {
    lecture: 1,
    title: 'Why the write was lost',
    parts: [
      { scenario: 'A1' },
      { scenario: 'E3', variant: 'fixed', from: 2, to: 3, minutes: 12, note: 'Slowly.' },
      { run: asked, goal: { say: 'Lose one write.', reached: { expect: [{ check: 'x', holds: false }] } } },
      { run: linkOf({ seed: 9 }) },
    ],
  }
  expect(decodeLecture(encodeLecture(lecture))).toEqual(lecture)
})

describe('stops that differ a little from the scenario’s come back whole', () => {
  test.each([
    ['another question', withLast({ ask: question })],
    ['one that comes later', withLast({ when: 7000 })],
    ['one less', stops.slice(1)],
    ['one more', [...stops.slice(0, 1), { when: 3000, say: 'Look.' }, ...stops.slice(1)]],
    ['in another order', stops.toReversed()],
    ['none', []],
    ['two at one time', [...stops, ...stops.slice(0, 1)]],
  ])('%s', async (_, changed) => {
    expect(await stopsOf(linkOf({ stops: changed }))).toEqual(changed)
  })
})

describe('for the audience', () => {
  const lecture = {
    lecture: 1,
    title: 'Mine',
    parts: [
      { scenario: 'A1', minutes: 3, note: 'Slowly.' },
      { run: asked, from: 2, minutes: 5, note: 'Wait.' },
      { run: linkOf({ seed: 9 }) },
    ],
  } as const
  const [first, second, third] = forAudience(lecture).parts

  test('nothing is told that was for whoever gives it', () => {
    expect(first).toEqual({ scenario: 'A1' })
    expect(second).toMatchObject({ from: 2 })
    expect(Object.keys(second ?? {})).toEqual(['from', 'run'].toSorted((a, b) => b.localeCompare(a)))
  })

  test('stops of one’s own have their questions, without right answers, reasons and notes', async () => {
    const told = await stopsOf(second?.run)
    expect(told?.map(({ when, say, ask }) => ({ when, say, ask }))).toEqual(
      withLast({ ask: question }).map(({ when, say, ask }) => ({ when, say, ask })),
    )
    expect(JSON.stringify(told)).not.toMatch(/"(right|because)"/)
    expect(told?.some((stop) => stop.note)).toBe(false)
  })

  test('stops of the library are as they are there', async () => {
    expect(await stopsOf(third?.run)).toEqual(stops)
  })

  test('a link that was without them is as short when it is made again', async () => {
    const { scenario } = await openLink(second?.run ?? '', catalog)
    expect(linkOf(scenario)).toBe(second?.run)
  })

  test('an old link, and a scenario of one’s own, keep no answer either', async () => {
    const edits = { stops: withLast({ ask: question }) }
    const shared = { protocolVersion: 2, checksum: 'K7QX' }
    const old = encodeLink({ base: { preset: 'E3' }, edits, ...shared })
    const own = encodeLink({ base: { scenario: origin }, edits: {}, ...shared })
    const parts = forAudience({ ...lecture, parts: [{ run: old }, { run: own }] }).parts
    for (const { run } of parts) {
      expect(JSON.stringify(await stopsOf(run))).not.toMatch(/"(right|because)"/)
    }
    expect((await openLink(parts[1]?.run ?? '', catalog)).origin.lesson?.notes).toBeUndefined()
  })
})

describe('what it costs, in characters', () => {
  test('seven scenarios of the library', () => {
    const parts = ['A1', 'B2', 'C1', 'D2', 'E2', 'H1', 'G1'].map((scenario) => ({ scenario }))
    expect(encodeLecture({ lecture: 1, title: 'One lecture, 50 minutes', parts }).length).toBeLessThan(60)
  })

  test('a scenario with one question changed', () => {
    expect(asked.length).toBeLessThan(70)
  })
})
