import { describe, expect, test } from 'vitest'
import type { LogOrder } from '../../../core/engine/scenario.ts'
import { protocol as channel } from '../../../content/protocols/message-delivery/protocol.ts'
import { protocol } from '../../../content/protocols/primary-backup/protocol.ts'
import { scenario as b2 } from '../../../content/scenarios/b2-retries-and-idempotency.ts'
import { scenario } from '../../../content/scenarios/l2-distributed-tracing.ts'
import { played } from '../spacetime/testing/runs.ts'
import { lineText, LogBook } from './merged-log.ts'

const timeline = played(scenario, protocol)
const { plan, trace } = timeline
const book = new LogBook(timeline)
const linesBy = (order: LogOrder, atMs = scenario.endMs) => book.linesAt(timeline.momentAt(atMs * 1000), order)
const textsBy = (order: LogOrder) => linesBy(order).map((line) => lineText(line, { plan, trace }))

const takeover = '2 of 3 voted for S2, so it applies its log of 6 entries and is the primary of term 2.'
const lastAnswer = 'S1 answers Ana, who asked “ana = 6”: ok.'

describe('three logs of one night', () => {
  test('by their clocks S1 still answers after S2 has taken over', () => {
    const texts = textsBy('clock')
    expect(texts.indexOf(lastAnswer)).toBeGreaterThan(texts.indexOf(takeover))
  })

  test('by their causes S1 answers, falls silent, and then S2 takes over', () => {
    const texts = textsBy('cause')
    expect(texts.indexOf(lastAnswer)).toBeLessThan(texts.indexOf(takeover))
    expect(texts.findLast((text) => text.startsWith('S1 answers'))).toBe(lastAnswer)
  })

  test('by requests, what was done for one stands together, and what was done for none comes last', () => {
    const ids = linesBy('request').map(({ request }) => request?.id)
    const runs = ids.filter((id, place) => id !== ids[place - 1])
    expect(runs.length).toBe(new Set(ids).size)
    expect(ids.at(-1)).toBeUndefined()
  })

  test('nobody writes down that it has died, and clients write no logs', () => {
    expect(linesBy('cause').some(({ node }) => node === 'c1')).toBe(false)
    expect(linesBy('cause').some(({ node, id }) => node === 'n1' && (trace[id]?.at ?? 0) > 2_360_000)).toBe(false)
  })

  test('whoever goes back reads less', () => {
    expect(linesBy('clock', 2300)).toEqual(linesBy('clock').filter(({ id }) => (trace[id]?.at ?? 0) <= 2_300_000))
  })
})

test('one line stands above another if it can have led to it; of others nobody can tell', () => {
  const lines = linesBy('cause')
  for (const [place, { id }] of lines.entries()) {
    const standsTo = book.around(id)
    expect(lines.slice(0, place).some((line) => standsTo(line.id) === 'after')).toBe(false)
    expect(lines.slice(place + 1).some((line) => standsTo(line.id) === 'before')).toBe(false)
  }
  const voted = lines.find(({ node }) => node === 'n3')
  const asked = lines.findLast(({ node, wall }) => node === 'n2' && wall < 2_130_000)
  expect(book.around(voted?.id ?? -1)(asked?.id ?? -1)).toBe('before')
})

test('what a server notes while it answers stands above the answer, and is no later', () => {
  const payment = played(b2, channel)
  const payments = new LogBook(payment)
  const [noted, answered] = payments.linesAt(payment.momentAt(b2.endMs * 1000), 'cause')
  expect([noted, answered].map((line) => line && lineText(line, payment))).toEqual([
    'A request from Ana has come, so Bank takes 100 from ana: 900 is left.',
    'Bank answers Ana, who asked “pay 100 from ana”: ok 900.',
  ])
  expect(payments.around(answered?.id ?? -1)(noted?.id ?? -1)).toBe('before')
})
