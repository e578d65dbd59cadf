import { accessSync, constants, statSync } from 'node:fs'
import { constants as osConstants } from 'node:os'
import { dirname } from 'node:path'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { UsageError, type ExitStatus } from '#visualizer/cli/shared/command.ts'
import { writeOutputFile } from '#visualizer/cli/shared/output-file.ts'
import { printError, printEscapedLines } from '#visualizer/cli/shared/output.ts'
import { formatRealRunFailure } from './failure.ts'
import { parseRunOptions } from './options.ts'
import { planMaelstromRun } from './plan.ts'
import { recordRun, type RecordedRealRun, type RealRunOptions } from './recorder.ts'
import { sealRecording } from './recording.ts'
import { buildRealRunReport, checkRealRun, describeRecordingFile, formatRealRunReport } from './report.ts'
import { usage } from './usage.ts'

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
function trySave(file: string, recording: Scenario): string | undefined {
  try {
    writeOutputFile(file, `${JSON.stringify(recording)}\n`)
    return undefined
  } catch (error) {
    return (error as Error).message
  }
}

/** Returns the lines to print. A run without any output does not replace an earlier recording. */
function savePartialRecording(file: string, run: RecordedRealRun): readonly string[] {
  if (run.lines.length === 0) return []
  const recording = sealRecording(run)
  const saveError = trySave(file, recording)
  return ['', ...(saveError ? [saveError] : describeRecordingFile(file, recording))]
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

const printLog = (node: string, text: string): void => printError(`${node}: ${text}`)

type RunOptions = NonNullable<Awaited<ReturnType<typeof parseRunOptions>>>

async function runTest(options: RunOptions): Promise<ExitStatus> {
  const { settings, initTimeoutMs, maxLagMs, out, printsLogs } = options
  const plan = { ...planMaelstromRun(settings), initTimeoutMs, maxLagMs, ...(printsLogs && { onLog: printLog }) }
  if (process.stderr.isTTY) printError(`Sending requests for ${settings.durationMs / 1000} s…`)

  const [run, signal] = await recordUntilSignal(plan)
  return run.failure || signal ? reportAbortedRun(run, signal, out) : reportFinishedRun(run, options)
}

function reportAbortedRun(run: RecordedRealRun, signal: NodeJS.Signals | undefined, out: string): ExitStatus {
  const lines = run.failure ? formatRealRunFailure(run, run.failure) : [`The run was stopped by ${signal}.`]
  for (const line of [...lines, ...savePartialRecording(out, run)]) printError(line)

  if (signal) process.exit(128 + osConstants.signals[signal])
  return 2
}

function reportFinishedRun(run: RecordedRealRun, { out, printsJson, warnings }: RunOptions): ExitStatus {
  const result = checkRealRun(run)
  const report = buildRealRunReport(run, result)
  const recording = sealRecording(run, result.verdicts, result.violation)
  const saveError = trySave(out, recording)

  if (printsJson) {
    const json = { ...report, warnings: [...warnings, ...report.warnings], recording: saveError ? null : out }
    printEscapedLines([JSON.stringify(json)])
  } else {
    printEscapedLines([
      ...formatRealRunReport(run, report),
      ...(saveError ? [] : describeRecordingFile(out, recording, result.violation)),
    ])
  }
  for (const warning of report.warnings) printError(`Warning: ${warning}`)

  if (saveError) {
    printError(saveError)
    return 2
  }
  if (report.holds === null) return 3
  return report.holds ? 0 : 1
}

export async function runProgramCommand(args: readonly string[]): Promise<ExitStatus> {
  const options = await parseRunOptions(args)
  if (!options) {
    console.log(usage)
    return 0
  }

  const { settings, testCount, printsJson } = options
  assertWritable(options.out)
  for (const warning of options.warnings) printError(`Warning: ${warning}`)

  // As in Maelstrom, the first test that does not pass is the last, so its recording is the one that stays.
  for (let i = 0; i < testCount; i++) {
    if (testCount > 1 && !printsJson) console.log(`${i > 0 ? '\n' : ''}Test ${i + 1} of ${testCount}`)
    const seed = (settings.seed + i) % 2 ** 53
    const status = await runTest({ ...options, settings: { ...settings, seed } })
    if (status !== 0) return status
  }
  return 0
}
