import { accessSync, constants, existsSync, statSync } from 'node:fs'
import { constants as osConstants } from 'node:os'
import { dirname } from 'node:path'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import { untrustedInputLimits } from '../../core/engine/scenario/input-limits.ts'
import { maelstromIsolationLevels } from '../../core/recording/spec.ts'
import { maelstromWorkloadNames } from '../../core/recording/maelstrom-workloads.ts'
import { parseArguments, parseEnumOption, parseIntegerOption } from '../shared/arguments.ts'
import { UsageError, type ExitStatus } from '../shared/command.ts'
import { writeOutputFile } from '../shared/output-file.ts'
import { printError, printEscapedLines } from '../shared/output.ts'
import { readJsonFile } from '../shared/input.ts'
import { parseFaultScript, planMaelstromRun, type MaelstromRunSettings } from './plan.ts'
import { randomFaultKinds } from './random-faults.ts'
import { recordRun, type RecordedRealRun, type RealRunOptions } from './recorder.ts'
import { buildRealRunReport, explainOversizedRecording, formatRealRunFailure, formatRealRunReport } from './report.ts'

const usage = `Runs a program that speaks Maelstrom’s protocol as a cluster, injects faults, checks the responses, and writes a
recording that the page can play. The program is not sandboxed. See docs/real-programs.md.

  faultline run --workload NAME [options] -- <program> [arguments]

  --workload NAME      ${maelstromWorkloadNames.join(', ')}
  --nodes N            The number of servers, named n0, n1, … Default: 3.
  --clients N          The number of clients. Each uses one server. Default: one per server.
  --seconds S          How long the clients send requests. Default: 10, 30 with --faults, or until after --script.
  --rate N             Requests per second, from all clients together. A client sends one at a time. Default: 20.
  --latency MS         The mean delay between servers. Default: 10.
  --timeout MS         How long a client waits for a response. Default: 5000, or 1000 for lin-kv.
  --faults KINDS       Random faults: ${randomFaultKinds.join(', ')}, or several separated by commas.
  --fault-seconds S    How long each random fault lasts. Default: 6.
  --script SCENARIO    Takes the faults from a scenario (file or id), or from a JSON list of interventions.
  --recovery S         The time without faults and updates before the final reads of a set or counter. Default: 10.
  --isolation LEVEL    The level that transactions must satisfy. Default: strict-serializable.
                       ${maelstromIsolationLevels.join(', ')}
  --lenient            Ignores lin-kv requests that return error 20 or 22, as Maelstrom does.
  --init-timeout S     How long a node may take to answer init. Default: 10.
  --seed N             Determines the requests, the delays and the times of the faults. Default: 1.
  --out FILE           The recording. Default: run.json.
  --json               Prints one line of JSON.

Exit status: 0 the check holds, 1 it is violated, 3 it is undecided, 2 invalid input, a program that fails to run,
or a recording that cannot be written.`

const text = { type: 'string' } as const
const flag = { type: 'boolean', default: false } as const
const cliOptions = {
  workload: text,
  nodes: text,
  clients: text,
  seconds: text,
  rate: text,
  latency: text,
  timeout: text,
  faults: text,
  'fault-seconds': text,
  script: text,
  recovery: text,
  isolation: text,
  lenient: flag,
  'init-timeout': text,
  seed: text,
  out: text,
  json: flag,
}
type CliValues = ReturnType<typeof parseArguments<typeof cliOptions>>['values']

/** Leaves room for the four services on the page. */
const MAX_SERVERS_OR_CLIENTS = 60

function parseSecondsAsMs(option: string, input: string): number {
  const ms = /^\d*\.?\d+$/.test(input) ? Math.round(Number(input) * 1000) : 0
  if (ms >= 10 && ms <= 3_600_000) return ms
  throw new UsageError(`--${option}: found '${input}'; expected a number of seconds from 0.01 to 3600`)
}

async function loadScript(name: string | undefined): Promise<ReturnType<typeof parseFaultScript>> {
  if (name === undefined) return { script: [] }
  if (scenarioIds.includes(name) && !existsSync(name)) return parseFaultScript(await loadScenario(name))
  return parseFaultScript(readJsonFile(name, 'a scenario or a script', untrustedInputLimits.workFileBytes))
}

async function parseSettings(values: CliValues, command: readonly string[]): Promise<MaelstromRunSettings> {
  if (values.workload === undefined || !command[0]) throw new UsageError(`Pass --workload and a program.\n\n${usage}`)
  const workload = parseEnumOption('workload', values.workload, maelstromWorkloadNames)
  const { script, nodes: scriptNodes = 3 } = await loadScript(values.script)
  const faultKinds = [...new Set(values.faults?.split(','))].map((kind) =>
    parseEnumOption('faults', kind, randomFaultKinds),
  )
  const nodes = parseIntegerOption('nodes', values.nodes ?? `${scriptNodes}`, 1, MAX_SERVERS_OR_CLIENTS)
  const scriptSeconds = Math.ceil(Math.max(0, ...script.map(({ atMs }) => atMs)) / 1000)
  const durationMs = parseSecondsAsMs(
    'seconds',
    values.seconds ?? `${values.faults ? 30 : Math.max(10, scriptSeconds + 4)}`,
  )
  const requestsPerSecond = parseIntegerOption('rate', values.rate ?? '20', 1, 10_000)
  const maxRequests = untrustedInputLimits.listItems - MAX_SERVERS_OR_CLIENTS
  const pauses = faultKinds.includes('pause') || script.some((entry) => entry.do === 'pause')
  const conflicts = [
    values.faults && values.script && 'Pass either --faults or --script, not both.',
    values.script &&
      script.length === 0 &&
      `--script: '${values.script}' has no faults. Pass another, or use --faults.`,
    nodes < 2 && faultKinds.includes('partition') && '--faults partition needs at least 2 nodes. Raise --nodes.',
    pauses && process.platform === 'win32' && 'Windows cannot pause a process. Use another fault, or use WSL.',
    values.isolation && !workload.startsWith('txn-') && '--isolation applies only to the txn workloads. Remove it.',
    values.lenient && workload !== 'lin-kv' && '--lenient applies only to the lin-kv workload. Remove it.',
    (requestsPerSecond * durationMs) / 1000 > maxRequests &&
      `A run can have at most ${maxRequests} requests. Reduce --rate or --seconds.`,
  ]
  const conflict = conflicts.find(Boolean)
  if (conflict) throw new UsageError(conflict)
  return {
    workload,
    command,
    nodes,
    clients: parseIntegerOption('clients', values.clients ?? `${nodes}`, nodes, MAX_SERVERS_OR_CLIENTS),
    seed: parseIntegerOption('seed', values.seed ?? '1', 0, Number.MAX_SAFE_INTEGER),
    durationMs,
    requestsPerSecond,
    latencyMs: parseIntegerOption('latency', values.latency ?? '10', 0, 10_000),
    faultKinds,
    faultMs: parseSecondsAsMs('fault-seconds', values['fault-seconds'] ?? '6'),
    script,
    recoveryMs: parseSecondsAsMs('recovery', values.recovery ?? '10'),
    knobs: {
      clientTimeoutMs: parseIntegerOption(
        'timeout',
        values.timeout ?? (workload === 'lin-kv' ? '1000' : '5000'),
        1,
        60_000,
      ),
      skipsRequests: true,
      ...(values.lenient && { lenient: true }),
      ...(values.isolation !== undefined && {
        isolation: parseEnumOption('isolation', values.isolation, maelstromIsolationLevels),
      }),
    },
  }
}

/** Fails before the run and not after it. */
function assertWritable(file: string): void {
  try {
    const stats = statSync(file, { throwIfNoEntry: false })
    accessSync(stats ? file : dirname(file), constants.W_OK)
    if (file && !stats?.isDirectory()) return
  } catch {
    // Reported below.
  }
  throw new UsageError(`--out: cannot write '${file}'. Pass a file in a folder that exists and is writable.`)
}

/** Returns the error instead of throwing it, so that the verdict is still printed. */
function trySave(file: string, content: string): string | undefined {
  try {
    writeOutputFile(file, content)
    return undefined
  } catch (error) {
    return (error as Error).message
  }
}

const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const

/** Records until the run ends or a signal arrives. npm's shell does not pass signals on, so its exit counts as one. */
async function recordUntilSignal(options: RealRunOptions): Promise<[RecordedRealRun, NodeJS.Signals | undefined]> {
  const controller = new AbortController()
  const stop = (name: NodeJS.Signals) => controller.abort(name)
  const parent = process.ppid
  const watch = setInterval(
    () => process.env['npm_lifecycle_event'] === 'run' && process.ppid !== parent && stop('SIGTERM'),
    100,
  )
  for (const name of stopSignals) process.on(name, stop)
  try {
    return [await recordRun({ ...options, signal: controller.signal }), controller.signal.reason]
  } finally {
    clearInterval(watch)
    for (const name of stopSignals) process.off(name, stop)
  }
}

export async function runProgramCommand(args: readonly string[]): Promise<ExitStatus> {
  const { values, positionals } = parseArguments(usage, args, cliOptions)
  if (values.help) {
    console.log(usage)
    return 0
  }
  const settings = await parseSettings(values, positionals)
  const initTimeoutMs = parseSecondsAsMs('init-timeout', values['init-timeout'] ?? '10')
  const { out = 'run.json' } = values
  assertWritable(out)
  const options = { ...planMaelstromRun(settings), initTimeoutMs }
  if (process.stderr.isTTY) printError(`Sending requests for ${settings.durationMs / 1000} s…`)
  const [run, signal] = await recordUntilSignal(options)
  const file = `${JSON.stringify(run.scenario)}\n`
  const exceeded = explainOversizedRecording(run, Buffer.byteLength(file))
  const saveError = trySave(out, file)
  if (run.failure || signal) {
    const lines = run.failure ? formatRealRunFailure(run, run.failure) : [`The run was stopped by ${signal}.`]
    for (const line of [...lines, '', saveError ?? `The recording up to ${run.scenario.endMs} ms is in ${out}.`])
      printError(line)
    if (exceeded && !saveError) printError(exceeded)
    if (signal) process.exit(128 + osConstants.signals[signal])
    return 2
  }
  const report = buildRealRunReport(run, settings.workload)
  const warnings = [...report.warnings, ...(exceeded && !saveError ? [exceeded] : [])]
  const saved = saveError ? [] : [`The recording is in ${out}.${exceeded ? '' : ' Drop it on the page to play it.'}`]
  printEscapedLines(
    values.json
      ? [JSON.stringify({ ...report, warnings, recording: saveError ? null : out })]
      : [...formatRealRunReport(run, report), ...saved],
  )
  for (const warning of warnings) printError(`Warning: ${warning}`)
  if (saveError) printError(saveError)
  return saveError ? 2 : report.holds === null ? 3 : report.holds ? 0 : 1
}
