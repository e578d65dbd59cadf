import { planMaelstromRun } from '#real-systems/cli/run/plan.ts'
import { recordRun } from '#real-systems/cli/run/recorder.ts'
import { buildRealRunReport } from '#real-systems/cli/run/report.ts'
import type { BenchResult } from './result.ts'

/** An echo server that also sends each request on a path of 100 hops through the cluster. */
const program = `
let ids
const write = (src, dest, body) => console.log(JSON.stringify({ src, dest, body }))
require('readline').createInterface(process.stdin).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line)
  ids ??= body.node_ids
  if (body.msg_id) write(dest, src, { ...body, type: body.type + '_ok', in_reply_to: body.msg_id })
  const hops = body.hops ?? 100
  if (body.echo && hops > 0) write(dest, ids[(ids.indexOf(dest) + 1) % ids.length], { type: 'hop', echo: body.echo, hops: hops - 1 })
})`

/** Counts all CPU time of the runner, including compression and the check, but not that of the nodes. */
export async function* benchMaelstromRunner(): AsyncGenerator<BenchResult> {
  const cpuStart = process.cpuUsage()
  const run = await recordRun(
    planMaelstromRun({
      workload: 'echo',
      command: [process.execPath, '-e', program],
      nodes: 5,
      clients: 5,
      seed: 1,
      durationMs: 8000,
      requestsPerSecond: 200,
      latencyMs: 10,
      faultKinds: [],
      faultMs: 0,
      script: [],
      recoveryMs: 0,
      knobs: { clientTimeoutMs: 1000 },
    }),
  )
  if (run.failure) throw new Error(run.failure.message)
  const { messages } = buildRealRunReport(run)
  const { user, system } = process.cpuUsage(cpuStart)
  const value = messages / ((user + system) / 1e6)
  yield { label: `${messages} messages, per CPU second of the runner`, value, unit: 'messages', atLeast: 25_000 }
}
