import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import type { BenchResult } from './print-results.ts'

/**
 * Returns a benchmark that runs `scripts/bench/<name>.mjs`, which prints one `BenchResult` per line as JSON. Benchmarks
 * that need a browser or the baseline checkout are such scripts.
 */
export const createScriptBenchmark = (name: string) =>
  async function* (): AsyncGenerator<BenchResult> {
    // The command-line tools are built into a folder in `.cache`.
    const script = join(dirname(process.argv[1] ?? ''), '../../scripts/bench', `${name}.mjs`)
    const child = spawn(process.execPath, [script], { stdio: ['ignore', 'pipe', 'inherit'] })
    const closed = once(child, 'close')
    for await (const line of createInterface(child.stdout)) yield JSON.parse(line) as BenchResult
    const [status] = await closed
    if (status !== 0) throw new Error(`scripts/bench/${name}.mjs exited with status ${status}`)
  }
