import { transfer } from 'comlink'
import { reserveWorker } from '../../../ui/browser/workers.ts'
import { muxWebm, type WebmTrackInfo, type EncodedVideoFrame } from './webm-muxer.ts'

interface Recorder {
  /** Captures the canvas as the next frame. */
  add(): Promise<void>
  finish(): Promise<Blob>
  /** Stops immediately and discards unfinished output. */
  close(): void
}

export interface VideoFormat {
  readonly extension: 'webm' | 'gif'
  readonly frameMs: number
  readonly maxDurationMs: number
  /** The video's size relative to the rendered image: 1 is full size. */
  readonly scale: number
  open(canvas: OffscreenCanvas): Recorder
}

const GIF_FRAME_MS = 100

/** The GIF format. Smaller, shorter and less smooth than WebM, because all its frames are held in memory. */
export const gifFormat: VideoFormat = {
  extension: 'gif',
  frameMs: GIF_FRAME_MS,
  maxDurationMs: 15_000,
  scale: 0.75,
  open: (canvas) => {
    const { api, terminate } = reserveWorker('gif')
    const { width, height } = canvas
    return {
      async add() {
        const pixels = canvas.getContext('2d')?.getImageData(0, 0, width, height).data
        if (pixels) await api.add(transfer(pixels, [pixels.buffer]), GIF_FRAME_MS)
      },
      finish: () => api.finish(width, height),
      close: terminate,
    }
  },
}

const WEBM_FRAME_MS = 40
const KEYFRAME_INTERVAL_MS = 2000
/** The WebM bitrate, high enough to keep small text sharp. */
const BITS_PER_SECOND = 5_000_000
const MAX_QUEUE_SIZE = 4

const codecs = [
  { name: 'vp09.00.31.08', codec: 'V_VP9' },
  { name: 'vp8', codec: 'V_VP8' },
] as const

type Codec = (typeof codecs)[number]

const getEncoderConfig = ({ name }: Codec, width: number, height: number): VideoEncoderConfig => ({
  codec: name,
  width,
  height,
  bitrate: BITS_PER_SECOND,
  framerate: 1000 / WEBM_FRAME_MS,
})

/** Returns the WebM format, or `undefined` if the browser cannot encode it at this size. */
export async function findWebmFormat({
  width,
  height,
}: Pick<WebmTrackInfo, 'width' | 'height'>): Promise<VideoFormat | undefined> {
  if (!('VideoEncoder' in globalThis)) return undefined
  // Without this call, `isConfigSupported` crashes the page in WebKitGTK.
  document.createElement('video').canPlayType('video/webm; codecs="vp8"')
  for (const codec of codecs) {
    const { supported } = await VideoEncoder.isConfigSupported(getEncoderConfig(codec, width, height))
    if (!supported) continue
    return {
      extension: 'webm',
      frameMs: WEBM_FRAME_MS,
      maxDurationMs: 60_000,
      scale: 1,
      open: (canvas) => new WebmRecorder(codec, canvas),
    }
  }
  return undefined
}

class WebmRecorder implements Recorder {
  private readonly canvas: OffscreenCanvas
  private readonly encoder: VideoEncoder
  private readonly info: Omit<WebmTrackInfo, 'durationMs'>
  private readonly frames: EncodedVideoFrame[] = []
  private frameCount = 0
  private failure: Error | undefined

  constructor(codec: Codec, canvas: OffscreenCanvas) {
    const { width, height } = canvas
    this.canvas = canvas
    this.info = { width, height, codec: codec.codec }
    this.encoder = new VideoEncoder({
      output: (chunk) => {
        const data = new Uint8Array(chunk.byteLength)
        chunk.copyTo(data)
        this.frames.push({ atMs: chunk.timestamp / 1000, isKey: chunk.type === 'key', data })
      },
      error: (error) => {
        this.failure = error
      },
    })
    this.encoder.configure(getEncoderConfig(codec, width, height))
  }

  async add(): Promise<void> {
    const { canvas, encoder } = this
    if (this.failure) throw this.failure
    const frame = new VideoFrame(canvas, {
      timestamp: this.frameCount * WEBM_FRAME_MS * 1000,
      duration: WEBM_FRAME_MS * 1000,
    })
    encoder.encode(frame, { keyFrame: (this.frameCount * WEBM_FRAME_MS) % KEYFRAME_INTERVAL_MS === 0 })
    frame.close()
    this.frameCount++
    if (encoder.encodeQueueSize < MAX_QUEUE_SIZE) return
    await new Promise((resolve) => encoder.addEventListener('dequeue', resolve, { once: true }))
  }

  async finish(): Promise<Blob> {
    await this.encoder.flush()
    if (this.failure) throw this.failure
    return muxWebm({ ...this.info, durationMs: this.frameCount * WEBM_FRAME_MS }, this.frames)
  }

  close(): void {
    if (this.encoder.state !== 'closed') this.encoder.close()
  }
}
