import { expect, test } from 'vitest'
import { muxWebm, type EncodedVideoFrame } from './webm-muxer.ts'

/** The ids of EBML master elements, which contain other elements. */
const masters = new Set([0x1a45dfa3, 0x18538067, 0x1549a966, 0x1654ae6b, 0xae, 0xe0, 0x1f43b675])

interface EbmlElement {
  readonly id: number
  readonly content: Uint8Array
}

/** Returns all elements in depth-first order. Throws if a size exceeds the available data. */
function parseEbml(bytes: Uint8Array): EbmlElement[] {
  const elements: EbmlElement[] = []
  let offset = 0
  const take = (count: number) => {
    if (offset + count > bytes.length) throw new Error('cut short')
    offset += count
    return bytes.slice(offset - count, offset)
  }
  const width = () => Math.clz32(bytes[offset] ?? 0) - 23
  const toNumber = (digits: Uint8Array) => digits.reduce((sum, byte) => sum * 256 + byte, 0)
  while (offset < bytes.length) {
    const id = toNumber(take(width()))
    const [first = 0, ...rest] = take(width())
    // The position of the first set bit gives the width of the size field.
    const content = take(toNumber(Uint8Array.of(first & (0x7f >> rest.length), ...rest)))
    elements.push({ id, content }, ...(masters.has(id) ? parseEbml(content) : []))
  }
  return elements
}

const frames: EncodedVideoFrame[] = Array.from({ length: 60 }, (_, i) => ({
  atMs: i * 40,
  isKey: i % 50 === 0,
  data: Uint8Array.of(i, 255, 0),
}))

test('writes the header, track and frames with the correct timestamps', async () => {
  const video = muxWebm({ width: 1280, height: 720, codec: 'V_VP9', durationMs: 2400 }, frames)
  const elements = parseEbml(new Uint8Array(await video.arrayBuffer()))
  const getAll = (id: number) => elements.filter((element) => element.id === id).map(({ content }) => content)
  expect(elements.slice(0, 1).map(({ id }) => id)).toEqual([0x1a45dfa3])
  expect(getAll(0x4282).map((name) => new TextDecoder().decode(name))).toEqual(['webm'])
  expect(getAll(0x86).map((name) => new TextDecoder().decode(name))).toEqual(['V_VP9'])
  expect(getAll(0xb0)).toEqual([Uint8Array.of(5, 0)])
  expect(getAll(0xba)).toEqual([Uint8Array.of(2, 208)])
  // One cluster per keyframe.
  expect(getAll(0xe7)).toEqual([Uint8Array.of(0), Uint8Array.of(7, 208)])
  const blocks = getAll(0xa3)
  expect(blocks).toHaveLength(60)
  expect(blocks[49]).toEqual(Uint8Array.of(0x81, 7, 168, 0, 49, 255, 0))
  expect(blocks[50]).toEqual(Uint8Array.of(0x81, 0, 0, 0x80, 50, 255, 0))
})
