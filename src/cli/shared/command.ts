import { ScenarioError } from '../../core/engine/scenario/errors.ts'
import { HistoryParseError } from '../../core/history/parse-error.ts'
import { ShareLinkError } from '../../runtime/link/error.ts'
import { escapeControlChars, printError } from './output.ts'

export class UsageError extends Error {
  override readonly name = 'UsageError'
}

/** The process exit code: 0 for success, 1 for a failed check, 2 for bad input, 3 for undecided. */
export type ExitStatus = 0 | 1 | 2 | 3

export type Command = (args: readonly string[]) => Promise<ExitStatus>

const isBadInput = (error: unknown): error is Error =>
  [UsageError, ScenarioError, ShareLinkError, HistoryParseError].some((kind) => error instanceof kind)

/** Runs a CLI command and sets the exit code. Bad input prints one message to stderr and exits with 2. */
export async function runCli(main: Command): Promise<void> {
  // Exit quietly if the reader closes the pipe early (`| head`).
  process.stdout.on('error', () => process.exit())
  try {
    process.exitCode = await main(process.argv.slice(2))
  } catch (error) {
    process.exitCode = 2
    // Keep the newlines, because usage errors include the help text.
    if (error instanceof UsageError) console.error(escapeControlChars(error.message))
    else if (isBadInput(error)) printError(error.message)
    else console.error(error)
  }
}
