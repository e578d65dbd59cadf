import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { planMaelstromRun, type MaelstromRunSettings } from '../plan.ts'
import { recordRun, type RealRunOptions } from '../recorder.ts'

const pathOf = (name: string): string => fileURLToPath(new URL(name, import.meta.url))

/** The path of the interpreter itself, because a version manager's wrapper is slow to start. Empty without Python. */
const python =
  ['python3', 'python']
    .map((name) => spawnSync(name, ['-c', 'import sys; print(sys.executable)'], { encoding: 'utf8' }).stdout?.trim())
    .find(Boolean) ?? ''

export const hasPython = python !== ''
export const pythonNode = (...bug: string[]) => [python, '-S', pathOf('primary_node.py'), ...bug]
export const javaScriptNode = (...bug: string[]) => [process.execPath, pathOf('service-node.mjs'), ...bug]
export const kafkaNode = (...args: string[]) => [process.execPath, pathOf('kafka-node.mjs'), ...args]
export const glomersNode = (program: string) => [process.execPath, pathOf('glomers-node.mjs'), program]

/** Records a short run. Every request is sent, no client times out and no lag counts, however slow the machine is. */
export const recordTestRun = (
  settings: Pick<MaelstromRunSettings, 'workload' | 'command'> & Partial<MaelstromRunSettings>,
  options: Partial<RealRunOptions> = {},
) =>
  recordRun({
    ...planMaelstromRun({
      nodes: 2,
      clients: settings.nodes ?? 2,
      seed: 1,
      durationMs: 100,
      requestsPerSecond: 300,
      latencyMs: 0,
      faultKinds: [],
      faultMs: 0,
      script: [],
      recoveryMs: 10,
      knobs: { clientTimeoutMs: 50_000 },
      ...settings,
    }),
    initTimeoutMs: 50_000,
    maxLagMs: Infinity,
    ...options,
  })
