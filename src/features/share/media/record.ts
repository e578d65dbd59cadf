import type { LoopInterval } from '../../../runtime/player/session.ts'
import { OffscreenStage, type Subject } from './OffscreenStage.ts'
import type { Format } from './formats.ts'
import { shotsOf, fileName, type Look } from './frames.ts'
import { create } from 'zustand'
import { loadSvgImage, downloadBlob } from '../../../ui/browser/download.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import { strings } from './strings.ts'
import type { FrameClock } from '../../../ui/stage/draw/animator.ts'

interface Order extends Subject {
  readonly stretch: LoopInterval
  readonly look: Look
  readonly format: Format
}

interface Watcher {
  readonly signal: AbortSignal
  readonly onShot: (done: number, all: number) => void
}

/** A stretch of a run as a file, picture by picture, while the page goes on. Rejects with the signal's reason where that stops it. */
async function film({ run, isVeiled, stretch, look, format }: Order, { signal, onShot }: Watcher): Promise<Blob> {
  const { timeline, plan } = run
  const shots = shotsOf(stretch, plan.pace, format.everyMs, format.mostMs)
  const clock = new FilmClock()
  const stage = await OffscreenStage.open({ run, isVeiled }, look, clock)
  const canvas = new OffscreenCanvas(stage.width * format.scale, stage.height * format.scale)
  const context = canvas.getContext('2d', { willReadFrequently: true })
  const recorder = format.open(canvas)
  try {
    for (const [place, at] of shots.entries()) {
      await turn()
      signal.throwIfAborted()
      if (place > 0) clock.advance(format.everyMs)
      timeline.advanceTo(at)
      const svg = await stage.svgAt(at, timeline.momentAt(at), false)
      context?.drawImage(await loadSvgImage(svg), 0, 0, canvas.width, canvas.height)
      await recorder.add()
      onShot(place + 1, shots.length)
    }
    return await Promise.race([recorder.finish(), stopped(signal)])
  } finally {
    recorder.close()
    stage.close()
  }
}

/** The page has its turn between two shots. */
const turn = () => new Promise((resolve) => setTimeout(resolve))

const stopped = (signal: AbortSignal) =>
  new Promise<never>((_, reject) => {
    // oxlint-disable-next-line typescript/prefer-promise-reject-errors -- whoever stops it says why
    signal.addEventListener('abort', () => reject(signal.reason), { once: true })
  })

/** How far the film is that is being made; null while there is none. It outlives the panel that it was asked for in. */
interface Filming {
  readonly done: number
  readonly all: number
}

export const useFilming = create<{ readonly filming: Filming | null }>()(() => ({ filming: null }))

let controller: AbortController | undefined

/** Makes a film and hands it to the browser. One that is still being made gives way. */
export async function shoot(order: Order): Promise<void> {
  cancel()
  const mine = new AbortController()
  controller = mine
  const { showToast } = useUi.getState()
  useFilming.setState({ filming: { done: 0, all: 1 } })
  try {
    const blob = await film(order, {
      signal: mine.signal,
      onShot: (done, all) => useFilming.setState({ filming: { done, all } }),
    })
    const { run, stretch, format } = order
    const { plan } = run
    const name = fileName(plan.scenario.id, [stretch.from, stretch.to], plan, format.ending)
    downloadBlob(name, blob)
    showToast({ text: strings.saved({ name }) })
  } catch (error) {
    if (mine.signal.aborted) return
    showToast({ text: strings.failed({ why: error instanceof Error ? error.message : String(error) }) })
  } finally {
    if (controller === mine) useFilming.setState({ filming: null })
  }
}

export function cancel(): void {
  controller?.abort()
  useFilming.setState({ filming: null })
}

/** The time of a film: it goes on by one shot at a time, however long the shot takes to draw. */
export class FilmClock implements FrameClock {
  private time = 0
  private requests = 0
  private readonly waiting = new Map<number, (now: number) => void>()

  now(): number {
    return this.time
  }

  request(step: (now: number) => void): number {
    this.requests++
    this.waiting.set(this.requests, step)
    return this.requests
  }

  cancel(request: number): void {
    this.waiting.delete(request)
  }

  advance(ms: number): void {
    this.time += ms
    const due = [...this.waiting.values()]
    this.waiting.clear()
    for (const step of due) step(this.time)
  }
}
