import { parseArgs, type ParseArgsConfig } from 'node:util'
import { findClosestMatch } from '../lib/closest-match.ts'
import { ScenarioError } from '../core/engine/errors.ts'
import { HistoryError } from '../core/history-formats/error.ts'
import { LinkError } from '../runtime/share-link/error.ts'

/** What was typed cannot be understood. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
}

/** All is as it should be · something is not · bad input · nobody can tell. */
export type ExitStatus = 0 | 1 | 2 | 3

const isBadInput = (error: unknown): error is Error =>
  [UsageError, ScenarioError, LinkError, HistoryError].some((kind) => error instanceof kind)

/** What a file or a link holds is text, whatever a terminal would make of it: commands, and letters that turn others around. */
const printable = (text: string): string =>
  text.replaceAll(
    /(?![\n\t])[\p{Cc}\u202A-\u202E\u2066-\u2069]/gu,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )

/** No text in it makes a line of its own. */
const onOneLine = (line: string): string => line.replaceAll('\n', '\\n')

/** Text of several lines in a format of its own, as JSON, on standard output. */
export const printWhole = (text: string): void => console.log(printable(text))

export const print = (lines: readonly string[]): void => printWhole(lines.map(onOneLine).join('\n'))

/** On standard error. */
export const complain = (line: string): void => console.error(printable(onOneLine(line)))

/** Runs a program with the arguments it was given. Bad input is one message on standard error, and nothing on standard output. */
export async function runProgram(main: (args: readonly string[]) => Promise<ExitStatus>): Promise<void> {
  // Whoever reads may stop early (`| head`): that is no error of ours.
  process.stdout.on('error', () => process.exit())
  try {
    process.exitCode = await main(process.argv.slice(2))
  } catch (error) {
    process.exitCode = 2
    // Our own help has several lines.
    if (error instanceof UsageError) console.error(printable(error.message))
    else if (isBadInput(error)) complain(error.message)
    else console.error(error)
  }
}

/** Whole numbers from `min` on, as people type them. */
export function wholeNumber(option: string, text: string, min: number, max: number): number {
  const value = /^\d+$/.test(text) ? Number(text) : NaN
  if (value >= min && value <= max) return value
  throw new UsageError(`--${option}: found '${text}'; expected a whole number from ${min} to ${max}`)
}

/** What was typed, with `--help` beside the options of a program. Where it is not understood, `usage` says what would be. */
export function typedIn<const Options extends NonNullable<ParseArgsConfig['options']>>(
  usage: string,
  args: readonly string[],
  options: Options,
) {
  const help = { type: 'boolean', short: 'h', default: false } as const
  try {
    return parseArgs({ args: [...args], allowPositionals: true, options: { ...options, help } })
  } catch (error) {
    throw new UsageError(`${(error as Error).message}\n\n${usage}`)
  }
}

/** One of a few names. */
export function oneNamed<Name extends string>(option: string, typed: string, names: readonly Name[]): Name {
  const name = names.find((each) => each === typed)
  if (name) return name
  throw new UsageError(`--${option}: found '${typed}'; expected one of ${names.join(', ')}${nearestText(typed, names)}`)
}

export function nearestText(typed: string, known: readonly string[]): string {
  const near = findClosestMatch(typed, known)
  return near === undefined ? '' : `. Did you mean ${near}?`
}
