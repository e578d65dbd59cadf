import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

/** Times `run` in ms: the smaller of wall time (inflated by other processes) and CPU time (inflated by GC). */
export function measureMs(run: () => void): number {
  const startedAt = performance.now()
  const cpuStart = process.cpuUsage()
  run()
  const { user, system } = process.cpuUsage(cpuStart)
  return Math.min(performance.now() - startedAt, (user + system) / 1000)
}

/** Returns the fastest of `rounds` timings, since the first rounds include JIT compilation. */
export function measureBestSeconds(rounds: number, run: () => void): number {
  return Math.min(...Array.from({ length: rounds }, () => measureMs(run))) / 1000
}

/** Returns the heap size in MB after garbage collection. */
export function measureHeapMb(): number {
  // The flag takes effect only in a new context.
  setFlagsFromString('--expose-gc')
  runInNewContext('gc(); gc()')
  return process.memoryUsage().heapUsed / 1e6
}
