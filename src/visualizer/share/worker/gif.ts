import { encode } from 'modern-gif'

const frames: { data: ImageDataArray; delay: number }[] = []

/** Encodes a GIF in a worker, because building the palette from all frames is slow. */
export const api = {
  /** Adds a frame, or extends the previous one if they are identical. */
  add(data: ImageDataArray, durationMs: number): void {
    const last = frames.at(-1)
    if (last && isSame(last.data, data)) last.delay += durationMs
    else frames.push({ data, delay: durationMs })
  },

  finish: (width: number, height: number): Promise<Blob> => encode({ width, height, frames, format: 'blob' }),
}

const isSame = (a: ImageDataArray, b: ImageDataArray): boolean => {
  const pixelsA = new Uint32Array(a.buffer)
  const pixelsB = new Uint32Array(b.buffer)
  return pixelsA.every((pixel, index) => pixel === pixelsB[index])
}
