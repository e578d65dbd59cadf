/** Records busy Raft at 128 nodes until the page's budget ends it, and measures its length, memory and seeks. */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { createBenchScenario, getRaftBenchFields, loadEngineVersions, measureMs, report } from './engine-versions.mjs'

const SEEKS = 60

setFlagsFromString('--expose-gc')
const collectGarbage = runInNewContext('gc')
function measureHeapMb() {
  collectGarbage()
  return process.memoryUsage().heapUsed / 1e6
}

/** @param {() => unknown} step */
function stepUntilLimit(step) {
  try {
    while (step());
  } catch (error) {
    if (!(error instanceof Error && /more than \d+ steps/.test(error.message))) throw error
  }
}

const scenario = createBenchScenario({ ...getRaftBenchFields(true), nodes: 127, endMs: 300_000 })
for (const { name, isCurrent, createPageRun, verdictsAt } of await loadEngineVersions()) {
  const heapMb = measureHeapMb()
  const { run, step } = createPageRun(scenario)
  const { timeline } = run
  const recordingMs = measureMs(() => stepUntilLimit(step))
  const { at } = timeline.frontier
  report(`${name}, length of the run`, at / 1e6, 's', isCurrent ? { atLeast: 60 } : {})
  report(`${name}, time to record it`, recordingMs / 1000, 's')
  report(`${name}, memory`, measureHeapMb() - heapMb, 'MB', isCurrent ? { atMost: 400 } : {})
  /** Returns the 95th percentile. Golden-ratio steps keep consecutive seeks far apart. @param {(moment: object) => unknown} read */
  const measureSeekMs = (read) =>
    Array.from({ length: SEEKS }, (_, i) => timeline.momentAt(Math.floor(((i * 0.618_034) % 1) * at)))
      .map((moment) => measureMs(() => read(moment)))
      .toSorted((a, b) => a - b)[Math.floor(0.95 * SEEKS)] ?? NaN
  report(
    `${name}, seek, p95`,
    measureSeekMs((moment) => timeline.worldAt(moment)),
    'ms',
    isCurrent ? { atMost: 16 } : {},
  )
  report(
    `${name}, seek with verdicts, p95`,
    measureSeekMs((moment) => verdictsAt(run, moment)),
    'ms',
  )
}
