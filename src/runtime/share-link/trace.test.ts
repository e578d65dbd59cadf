import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import corpus from './traces.json' with { type: 'json' }
import { Writer } from './range-coder.ts'
import { codeJson } from './document.ts'
import { seal } from './envelope.ts'
import { LinkError } from './error.ts'
import { Fields } from './fields.ts'
import { decodeLink, encodeLink } from './link.ts'
import { decodeTrace, encodeTrace } from './trace.ts'

/** Links to traces that have been given away: entries are added, never changed and never removed. */
test.each(corpus)('version B: $name', (given) => {
  expect(decodeTrace(given.link)).toEqual(given.trace)
})

const link = corpus[0]?.link ?? ''

test('whatever the clocks say, it arrives', () => {
  const host = fc.constantFrom('a', 'b', 'long name')
  const clock = fc.array(fc.tuple(host, fc.integer({ min: 1, max: 1e9 }))).map((entries) => Object.fromEntries(entries))
  const event = fc.record({ host, clock, text: fc.string({ unit: 'grapheme' }), line: fc.nat() })
  fc.assert(
    fc.property(fc.string(), fc.array(event), (name, events) => {
      const trace = { name, events }
      expect(decodeTrace(encodeTrace(trace))).toEqual(trace)
    }),
  )
})

test('what clocks repeat costs little: a thousand events of five hosts that all hear of each other', () => {
  const hosts = ['a', 'b', 'c', 'd', 'e']
  const events = Array.from({ length: 1000 }, (_, i) => {
    const clock = Object.fromEntries(hosts.map((host, k) => [host, Math.floor((i + 5 - k) / 5) + 1]))
    return { host: hosts[i % 5] ?? '', clock, text: `receives beat ${i}`, line: 2 * i + 3 }
  })
  expect(encodeTrace({ name: 'beats.log', events }).length).toBeLessThan(13_000)
})

describe('one clear sentence for', () => {
  const complaint = (read: () => unknown) => {
    try {
      read()
      return 'none'
    } catch (error) {
      if (error instanceof LinkError) return error.message
      throw error
    }
  }
  const run = encodeLink({ base: { preset: 'E3' }, edits: {}, protocolVersion: 1, checksum: 'K7QX' })
  test.each([
    ['one that is cut', () => decodeTrace(link.slice(0, -9)), /^The link is cut short: /],
    ['one that was changed', () => decodeTrace(link.replace(/.{4}$/, 'AAAA')), /^The link was changed on the way\./],
    ['a run', () => decodeTrace(run), 'The link holds a run, not a trace. '],
    ['a trace where a run should be', () => decodeLink(link), 'The link holds a trace, not a run. '],
    [
      'one that would be too large',
      () =>
        encodeTrace({
          name: '',
          events: [{ host: 'a', clock: { a: 1 }, text: 'x'.repeat(400_000), line: 1 }],
        }),
      'links cannot carry',
    ],
    [
      'more counts than any page holds',
      () => {
        const writer = new Writer()
        const hosts = Array.from({ length: 3000 }, (_, i) => `h${i}`)
        // The first event has heard of all others, and each later one knows it without a word.
        const events = hosts.map((_, i) => [0, '', 1, i === 0 ? hosts.map((__, place) => [place, 1]) : []])
        codeJson(new Fields(writer), { name: '', hosts, events })
        decodeTrace(seal('B', writer.finish()))
      },
      /^The link holds a trace of 3000 hosts and 3000 events: no page can show so many\. Share a part/,
    ],
  ])('%s', (_, read, told) => {
    expect(complaint(read)).not.toBe('none')
    expect(complaint(read)).toMatch(told)
  })

  test('whatever else it holds', () => {
    fc.assert(
      fc.property(fc.nat(link.length), fc.string(), (place, put) => {
        expect(complaint(() => decodeTrace(`${link.slice(0, place)}${put}${link.slice(place + 3)}`))).toMatch(/\w/)
      }),
    )
  })
})
