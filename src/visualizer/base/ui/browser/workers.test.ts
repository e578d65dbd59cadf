import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { reserveWorker, runInWorker } from './workers.ts'

const CORES = 2

let workers: FakeWorker[] = []

class FakeWorker extends EventTarget {
  readonly terminate = vi.fn<() => void>()
  /** Comlink posts a release message when its proxy is garbage-collected, possibly during another test. */
  readonly postMessage = vi.fn<() => void>()

  constructor() {
    super()
    workers.push(this)
  }
}

const countAlive = () => workers.filter(({ terminate }) => terminate.mock.calls.length === 0).length

/** Submits a job that runs until its `end` is called. */
function submitJob(signal?: AbortSignal, service: 'challenge' | 'gradebook' = 'challenge') {
  const job = { hasStarted: false, end: (): void => undefined, status: 'open' }
  const work = () =>
    new Promise<void>((resolve) => {
      job.hasStarted = true
      job.end = resolve
    })
  void runInWorker(service, work, signal).then(
    () => (job.status = 'done'),
    () => (job.status = 'rejected'),
  )
  return job
}

const flush = () => vi.advanceTimersByTimeAsync(0)

async function end(...jobs: readonly ReturnType<typeof submitJob>[]): Promise<void> {
  for (const job of jobs) job.end()
  await flush()
}

beforeEach(() => {
  workers = []
  vi.useFakeTimers()
  vi.stubGlobal('Worker', FakeWorker)
  vi.stubGlobal('navigator', { hardwareConcurrency: CORES })
})

afterEach(async () => {
  await vi.runAllTimersAsync()
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

test('runs at most one job per core and reuses a freed worker', async () => {
  const first = submitJob()
  const second = submitJob()
  const third = submitJob()
  await flush()
  expect([first.hasStarted, second.hasStarted, third.hasStarted]).toEqual([true, true, false])
  await end(second)
  expect([second.status, third.hasStarted, workers.length]).toEqual(['done', true, CORES])
  await end(first, third)
})

test('skips a job that is cancelled while queued', async () => {
  const abort = new AbortController()
  const first = submitJob()
  const second = submitJob()
  const stale = submitJob(abort.signal)
  const fresh = submitJob()
  await flush()
  abort.abort()
  await end(first)
  expect([stale.status, stale.hasStarted, fresh.hasStarted]).toEqual(['rejected', false, true])
  await end(second, fresh)
})

test("terminates a cancelled job's worker only if the job outlasts the grace period", async () => {
  const abort = new AbortController()
  const short = submitJob(abort.signal)
  const endless = submitJob(abort.signal)
  await flush()
  abort.abort()
  await flush()
  expect([short.status, endless.status, countAlive()]).toEqual(['rejected', 'rejected', 2])
  await end(short)
  await vi.advanceTimersByTimeAsync(1000)
  expect(countAlive()).toBe(1)
})

test('rejects the call of a crashed worker and starts a new worker for the next job', async () => {
  const crashed = runInWorker('worksheet', (api) => api.solve(''))
  await flush()
  workers[0]?.dispatchEvent(Object.assign(new Event('error'), { message: 'out of memory' }))
  await expect(crashed).rejects.toThrow('out of memory')
  const next = submitJob()
  await flush()
  expect([next.hasStarted, workers.length, countAlive()]).toEqual([true, 2, 1])
  await end(next)
})

test('a service does not wait for the jobs of another service', async () => {
  const jobs = [submitJob(), submitJob(), submitJob(undefined, 'gradebook')]
  await flush()
  expect(jobs.map(({ hasStarted }) => hasStarted)).toEqual([true, true, true])
  await end(...jobs)
})

test('terminates an idle worker eventually, unless it has been reserved', async () => {
  const jobs = [submitJob(), submitJob()]
  await flush()
  await end(...jobs)
  reserveWorker('history')
  await vi.runAllTimersAsync()
  expect([workers.length, countAlive()]).toEqual([2, 1])
})
