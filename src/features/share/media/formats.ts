import { transfer } from 'comlink'
import { createWorkerClient } from '../../../ui/browser/worker-client.ts'
import { webmOf, type Film, type Frame } from './webm.ts'
import type { Gif } from './worker.ts'

/** Makes a file of pictures that come one after the other. */
interface Recorder {
  /** The canvas as it is now, to be seen for as long as every other picture. */
  add(): Promise<void>
  finish(): Promise<Blob>
  /** At once; nothing comes of what was added. */
  close(): void
}

export interface Format {
  readonly ending: 'webm' | 'gif'
  /** From one picture to the next. */
  readonly everyMs: number
  /** What one file holds at the most. */
  readonly mostMs: number
  /** Of the stage's size. */
  readonly scale: number
  open(canvas: OffscreenCanvas): Recorder
}

const GIF_EVERY_MS = 100

/** All pictures are in memory until their colours are chosen, so it is smaller, shorter and less smooth than a film. */
export const gif: Format = {
  ending: 'gif',
  everyMs: GIF_EVERY_MS,
  mostMs: 15_000,
  scale: 0.75,
  open: (canvas) => {
    const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
    const { api: call, guard: hear, terminate: dismiss } = createWorkerClient<Gif>(worker)
    const { width, height } = canvas
    return {
      async add() {
        const pixels = canvas.getContext('2d')?.getImageData(0, 0, width, height).data
        if (pixels) await hear(call.add(transfer(pixels, [pixels.buffer]), GIF_EVERY_MS))
      },
      finish: () => hear(call.finish(width, height)),
      close: dismiss,
    }
  },
}

const WEBM_EVERY_MS = 40
const KEY_EVERY_MS = 2000
/** Enough for small type to be sharp. */
const BITS_A_SECOND = 5_000_000
/** The encoder is not given more than it can hold. */
const WAITING_MAX = 4

const codecs = [
  { name: 'vp09.00.31.08', codec: 'V_VP9' },
  { name: 'vp8', codec: 'V_VP8' },
] as const

type Codec = (typeof codecs)[number]

const configOf = ({ name }: Codec, width: number, height: number): VideoEncoderConfig => ({
  codec: name,
  width,
  height,
  bitrate: BITS_A_SECOND,
  framerate: 1000 / WEBM_EVERY_MS,
})

/** Undefined where the browser encodes no film of this size, or smaller. */
export async function webmFor({ width, height }: Pick<Film, 'width' | 'height'>): Promise<Format | undefined> {
  if (!('VideoEncoder' in globalThis)) return undefined
  // Without this question first, the next one ends the page in WebKitGTK.
  document.createElement('video').canPlayType('video/webm; codecs="vp8"')
  for (const codec of codecs) {
    const { supported } = await VideoEncoder.isConfigSupported(configOf(codec, width, height))
    if (!supported) continue
    return {
      ending: 'webm',
      everyMs: WEBM_EVERY_MS,
      mostMs: 60_000,
      scale: 1,
      open: (canvas) => new WebmRecorder(codec, canvas),
    }
  }
  return undefined
}

class WebmRecorder implements Recorder {
  private readonly canvas: OffscreenCanvas
  private readonly encoder: VideoEncoder
  private readonly film: Omit<Film, 'lastsMs'>
  private readonly pictures: Frame[] = []
  private added = 0
  private failure: Error | undefined

  constructor(codec: Codec, canvas: OffscreenCanvas) {
    const { width, height } = canvas
    this.canvas = canvas
    this.film = { width, height, codec: codec.codec }
    this.encoder = new VideoEncoder({
      output: (chunk) => {
        const data = new Uint8Array(chunk.byteLength)
        chunk.copyTo(data)
        this.pictures.push({ atMs: chunk.timestamp / 1000, isKey: chunk.type === 'key', data })
      },
      error: (error) => {
        this.failure = error
      },
    })
    this.encoder.configure(configOf(codec, width, height))
  }

  async add(): Promise<void> {
    const { canvas, encoder } = this
    if (this.failure) throw this.failure
    const frame = new VideoFrame(canvas, {
      timestamp: this.added * WEBM_EVERY_MS * 1000,
      duration: WEBM_EVERY_MS * 1000,
    })
    encoder.encode(frame, { keyFrame: (this.added * WEBM_EVERY_MS) % KEY_EVERY_MS === 0 })
    frame.close()
    this.added++
    if (encoder.encodeQueueSize < WAITING_MAX) return
    await new Promise((resolve) => encoder.addEventListener('dequeue', resolve, { once: true }))
  }

  async finish(): Promise<Blob> {
    await this.encoder.flush()
    if (this.failure) throw this.failure
    return webmOf({ ...this.film, lastsMs: this.added * WEBM_EVERY_MS }, this.pictures)
  }

  close(): void {
    if (this.encoder.state !== 'closed') this.encoder.close()
  }
}
