import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { seal, unseal } from './envelope.ts'
import { LinkError } from './error.ts'
import { decodeLecture } from './lecture.ts'
import { decodeLink } from './link.ts'
import { packParcel } from './bundle.ts'
import corpus from './parcels.json' with { type: 'json' }
import { openLink } from './share.ts'

const catalog = { ids: scenarioIds, loadScenario, protocolOf: loadProtocolFor }
const { runs, lectures } = corpus

/** Links that have been given away. They say for ever what they said: entries are added, never changed and never removed. */
describe('version C', () => {
  test.each(runs)('a run: $name', async ({ link, document }) => {
    expect(decodeLink(link)).toEqual(document)
    expect((await openLink(link, catalog)).scenario.title).toMatch(/\w/)
  })

  test.each(lectures)('a lecture: $name', ({ link, lecture }) => {
    expect(decodeLecture(link)).toEqual(lecture)
  })
})

/** What is said about it; anything but a `LinkError` passes through, and fails the test. */
function complaint(read: (link: string) => unknown, link: string): string {
  // Of the processor's time: the machine may be busy with other things.
  const before = process.cpuUsage()
  try {
    read(link)
    return 'none'
  } catch (error) {
    if (error instanceof LinkError) return error.message
    throw error
  } finally {
    expect(process.cpuUsage(before).user).toBeLessThan(1_000_000)
  }
}

describe('whatever a stranger makes up is answered in words, within a second', () => {
  const open = (link: string) => [decodeLecture, decodeLink].map((read) => complaint(read, link))

  test('any bytes, intact', () => {
    fc.assert(fc.property(fc.uint8Array({ maxLength: 400 }), (bytes) => void open(seal('C', bytes))))
  })

  test('a good link with bytes changed and the check made good', () => {
    const bodies = [...runs, ...lectures].map(({ link }) => unseal(link).body)
    const change = fc.tuple(fc.nat(), fc.integer({ min: 1, max: 255 }))
    fc.assert(
      fc.property(fc.constantFrom(...bodies), fc.array(change, { minLength: 1 }), (body, changes) => {
        const bytes = Uint8Array.from(body)
        for (const [place, bits] of changes) {
          const at = place % bytes.length
          bytes[at] = (bytes[at] ?? 0) ^ bits
        }
        open(seal('C', bytes))
      }),
      { numRuns: Number(process.env['RUNS'] ?? 100) },
    )
  }, 60_000)

  test('choices that cost nothing, without end', () => {
    for (const byte of [0, 255]) expect(open(seal('C', new Uint8Array(70_000).fill(byte))).join()).not.toMatch('none')
  })

  test.each<[string, unknown, RegExp]>([
    ['no parts', { lecture: 1, title: '' }, /At parts it has/],
    ['a run that is not there', { lecture: 1, title: '', parts: [{ run: '' }] }, /without all of its runs/],
    ['no lecture at all', 5, /this program cannot play/],
  ])('a lecture with %s', (_, lecture, told) => {
    expect(complaint(decodeLecture, packParcel({ lecture, runs: [] }))).toMatch(told)
  })
})

test('a lecture where a run should be, and the reverse', () => {
  expect(complaint(decodeLink, lectures[0]?.link ?? '')).toMatch(/^The link holds a lecture, not a run\./)
  expect(complaint(decodeLecture, runs[0]?.link ?? '')).toMatch(/^The link holds no lecture\./)
})
