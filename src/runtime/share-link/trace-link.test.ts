import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import corpus from './traces.json' with { type: 'json' }
import { RangeEncoder } from './range-coder.ts'
import { encodeOrDecodeDeflatedJson } from './link-payload-codec.ts'
import { wrapShareLinkBody } from './envelope.ts'
import { ShareLinkFieldCoder } from './field-coder.ts'
import { decodeRunLink, encodeLinkFormatA } from './run-link.ts'
import { decodeShivizLink, encodeShivizLink } from './trace-link.ts'
import { catchShareLinkErrorMessage } from './testing/link-error.ts'

/** Published trace links. Add entries to the corpus, but never change or remove them. */
test.each(corpus)('decodes the format B corpus link: $name', (entry) => {
  expect(decodeShivizLink(entry.link)).toEqual(entry.trace)
})

const link = corpus[0]?.link ?? ''

test('a trace with arbitrary vector clocks round-trips', () => {
  const host = fc.constantFrom('a', 'b', 'long name')
  const clock = fc.array(fc.tuple(host, fc.integer({ min: 1, max: 1e9 }))).map((entries) => Object.fromEntries(entries))
  const event = fc.record({ host, clock, text: fc.string({ unit: 'grapheme' }), line: fc.nat() })
  fc.assert(
    fc.property(fc.string(), fc.array(event), (name, events) => {
      const trace = { name, events }
      expect(decodeShivizLink(encodeShivizLink(trace))).toEqual(trace)
    }),
  )
})

test('a trace of 1000 events on five hosts fits in 13,000 characters', () => {
  const hosts = ['a', 'b', 'c', 'd', 'e']
  const events = Array.from({ length: 1000 }, (_, i) => {
    const clock = Object.fromEntries(hosts.map((host, k) => [host, Math.floor((i + 5 - k) / 5) + 1]))
    return { host: hosts[i % 5] ?? '', clock, text: `receives beat ${i}`, line: 2 * i + 3 }
  })
  expect(encodeShivizLink({ name: 'beats.log', events }).length).toBeLessThan(13_000)
})

describe('throws a descriptive LinkError for', () => {
  const run = encodeLinkFormatA({ base: { preset: 'E3' }, edits: {}, protocolVersion: 1, checksum: 'K7QX' })
  test.each([
    ['a truncated link', () => decodeShivizLink(link.slice(0, -9)), /^The link is incomplete: /],
    ['a corrupted link', () => decodeShivizLink(link.replace(/.{4}$/, 'AAAA')), /^The link is corrupted\./],
    ['a run link opened as a trace', () => decodeShivizLink(run), 'The link contains a run, not a trace. '],
    ['a trace link opened as a run', () => decodeRunLink(link), 'The link contains a trace, not a run. '],
    [
      'a trace that is too large to encode',
      () =>
        encodeShivizLink({
          name: '',
          events: [{ host: 'a', clock: { a: 1 }, text: 'x'.repeat(400_000), line: 1 }],
        }),
      'cannot be shared as a link: it contains too much text',
    ],
    [
      'a trace with too many vector clock entries',
      () => {
        const encoder = new RangeEncoder()
        const hosts = Array.from({ length: 3000 }, (_, i) => `h${i}`)
        // The first event's clock lists all hosts, which inflates the clocks of all later events.
        const events = hosts.map((_, i) => [0, '', 1, i === 0 ? hosts.map((__, index) => [index, 1]) : []])
        encodeOrDecodeDeflatedJson(new ShareLinkFieldCoder(encoder), { name: '', hosts, events })
        decodeShivizLink(wrapShareLinkBody('B', encoder.finish()))
      },
      /^The link contains a trace with 3000 hosts and 3000 events, which is too large to display\. Share a smaller part/,
    ],
  ])('%s', (_, action, expected) => {
    expect(catchShareLinkErrorMessage(action)).not.toBe('none')
    expect(catchShareLinkErrorMessage(action)).toMatch(expected)
  })

  test('arbitrary corruption', () => {
    fc.assert(
      fc.property(fc.nat(link.length), fc.string(), (index, inserted) => {
        expect(
          catchShareLinkErrorMessage(() =>
            decodeShivizLink(`${link.slice(0, index)}${inserted}${link.slice(index + 3)}`),
          ),
        ).toMatch(/\w/)
      }),
    )
  })
})
