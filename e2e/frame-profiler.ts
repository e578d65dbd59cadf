import type { CDPSession, Page } from '@playwright/test'

/** Measures main-thread work per frame from a Chromium trace. */

interface TraceEvent {
  readonly name: string
  readonly ph: string
  readonly ts: number
  readonly tid: number
  readonly dur?: number
  /** Thread CPU time in µs, which excludes other load on the machine. */
  readonly tdur?: number
}

/** The trace events for script, style, layout and paint. Nested events are counted only once. */
const WORK_EVENTS = new Set([
  'FireAnimationFrame',
  'FunctionCall',
  'TimerFire',
  'EventDispatch',
  'RunMicrotasks',
  'UpdateLayoutTree',
  'Layout',
  'PrePaint',
  'Paint',
  'Layerize',
])

/** Traces the page for `seconds` and returns the main-thread work between consecutive compositor commits. */
export async function measureFrameWorkMs(page: Page, seconds: number): Promise<readonly number[]> {
  const events = await recordTrace(page, seconds)
  const mainThread = events.find(({ name }) => name === 'FireAnimationFrame')?.tid
  const mainEvents = events.filter(({ tid }) => tid === mainThread).toSorted((a, b) => a.ts - b.ts)
  const frames: number[] = []
  let work = 0
  let countedUntil = 0
  for (const event of mainEvents) {
    if (event.name === 'Commit') {
      frames.push(work)
      work = 0
    }
    if (event.ph !== 'X' || !WORK_EVENTS.has(event.name) || event.ts < countedUntil) continue
    countedUntil = event.ts + (event.dur ?? 0)
    work += (event.tdur ?? event.dur ?? 0) / 1000
  }
  // Drop the first frame, which began before the trace.
  return frames.slice(1)
}

async function recordTrace(page: Page, seconds: number): Promise<readonly TraceEvent[]> {
  const cdp: CDPSession = await page.context().newCDPSession(page)
  const events: TraceEvent[] = []
  cdp.on('Tracing.dataCollected', ({ value }) => events.push(...(value as unknown as TraceEvent[])))
  const includedCategories = ['devtools.timeline', 'devtools.timeline.frame', 'disabled-by-default-devtools.timeline']
  await cdp.send('Tracing.start', { traceConfig: { includedCategories }, transferMode: 'ReportEvents' })
  await page.waitForTimeout(seconds * 1000)
  const complete = new Promise((resolve) => cdp.once('Tracing.tracingComplete', resolve))
  await cdp.send('Tracing.end')
  await complete
  await cdp.detach()
  return events
}

export const percentile = (values: readonly number[], fraction: number): number =>
  values.toSorted((a, b) => a - b)[Math.min(values.length - 1, Math.floor(values.length * fraction))] ?? Number.NaN
