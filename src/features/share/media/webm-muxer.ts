/** A minimal WebM muxer for video without audio: RFC 8794 (EBML) and RFC 9559 (Matroska). */

export interface WebmTrackInfo {
  readonly width: number
  readonly height: number
  readonly codec: 'V_VP8' | 'V_VP9'
  readonly durationMs: number
}

export interface EncodedVideoFrame {
  readonly atMs: number
  readonly isKey: boolean
  readonly data: Uint8Array<ArrayBuffer>
}

type Bytes = Uint8Array<ArrayBuffer>

/** Builds a WebM file, starting a new cluster at each keyframe. */
export function muxWebm(info: WebmTrackInfo, frames: readonly EncodedVideoFrame[]): Blob {
  const clusters: EncodedVideoFrame[][] = []
  for (const frame of frames) {
    if (frame.isKey || clusters.length === 0) clusters.push([])
    clusters.at(-1)?.push(frame)
  }
  const header = element(0x1a45dfa3, [
    uint(0x4286, 1),
    uint(0x42f7, 1),
    uint(0x42f2, 4),
    uint(0x42f3, 8),
    text(0x4282, 'webm'),
    uint(0x4287, 2),
    uint(0x4285, 2),
  ])
  const segment = element(0x18538067, [infoElement(info), tracksElement(info), ...clusters.map(clusterElement)])
  return new Blob([...header, ...segment], { type: 'video/webm' })
}

const TICK_NS = 1_000_000

const infoElement = ({ durationMs }: WebmTrackInfo) =>
  element(0x1549a966, [
    uint(0x2ad7b1, TICK_NS),
    float(0x4489, durationMs),
    text(0x4d80, 'Faultline'),
    text(0x5741, 'Faultline'),
  ])

const VIDEO_TRACK_TYPE = 1

const tracksElement = ({ width, height, codec }: WebmTrackInfo) =>
  element(0x1654ae6b, [
    element(0xae, [
      uint(0xd7, 1),
      uint(0x73c5, 1),
      uint(0x9c, 0),
      uint(0x83, VIDEO_TRACK_TYPE),
      text(0x86, codec),
      element(0xe0, [uint(0xb0, width), uint(0xba, height)]),
    ]),
  ])

function clusterElement(frames: readonly EncodedVideoFrame[]): Bytes[] {
  const startMs = Math.round(frames[0]?.atMs ?? 0)
  const blocks = frames.map(({ atMs, isKey, data }) => {
    // RFC 9559 §10.2: track number, timestamp relative to the cluster, and flags.
    const head = new DataView(new ArrayBuffer(4))
    head.setUint8(0, 0x81)
    head.setInt16(1, Math.round(atMs) - startMs)
    head.setUint8(3, isKey ? 0x80 : 0)
    return element(0xa3, [[new Uint8Array(head.buffer), data]])
  })
  return element(0x1f43b675, [uint(0xe7, startMs), ...blocks])
}

/** Encodes an EBML element (RFC 8794 §4–6): id, 8-byte content size, content. */
function element(id: number, parts: readonly (readonly Bytes[])[]): Bytes[] {
  const content = parts.flat()
  const length = content.reduce((sum, { byteLength }) => sum + byteLength, 0)
  const size = new DataView(new ArrayBuffer(8))
  size.setBigUint64(0, BigInt(length) | (1n << 56n))
  return [bigEndian(id), new Uint8Array(size.buffer), ...content]
}

function bigEndian(value: number): Bytes {
  const bytes: number[] = []
  for (let rest = value; rest > 0; rest = Math.floor(rest / 256)) bytes.unshift(rest % 256)
  return Uint8Array.from(bytes.length > 0 ? bytes : [0])
}

const uint = (id: number, value: number) => element(id, [[bigEndian(value)]])
const text = (id: number, value: string) => element(id, [[new TextEncoder().encode(value)]])

function float(id: number, value: number): Bytes[] {
  const bytes = new DataView(new ArrayBuffer(8))
  bytes.setFloat64(0, value)
  return element(id, [[new Uint8Array(bytes.buffer)]])
}
