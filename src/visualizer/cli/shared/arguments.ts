import { parseArgs, type ParseArgsConfig } from 'node:util'
import { findClosestMatch } from '#engine/lib/closest-match.ts'
import { UsageError } from './command.ts'

/** Parses an integer between `min` and `max` inclusive. Throws `UsageError` otherwise. */
export function parseIntegerOption(option: string, text: string, min: number, max: number): number {
  const value = /^\d+$/.test(text) ? Number(text) : NaN
  if (value >= min && value <= max) return value
  throw new UsageError(`--${option}: found '${text}'; expected a whole number from ${min} to ${max}`)
}

/** One part of a job that is split across processes: part `nth` (from 1) of `of`. The items go round-robin. */
export interface Shard {
  readonly nth: number
  readonly of: number
}

/** Parses `I/N`. `limit` describes `maxShards` in the error. Throws `UsageError`. */
export function parseShardOption(text: string, maxShards: number, limit = String(maxShards)): Shard {
  const [nth = 0, of = 0] = /^\d+\/\d+$/.test(text) ? text.split('/').map(Number) : []
  if (nth >= 1 && nth <= of && of <= maxShards) return { nth, of }
  throw new UsageError(
    `--shard: found '${text}'; expected I/N, such as 1/16 to 16/16, with no more shards than ${limit}`,
  )
}

/** Parses arguments, adding a `--help` option. Throws a `UsageError` that includes `usage` if they are invalid. */
export function parseArguments<const Options extends NonNullable<ParseArgsConfig['options']>>(
  usage: string,
  args: readonly string[],
  options: Options,
) {
  const help = { type: 'boolean', short: 'h', default: false } as const
  try {
    return parseArgs({ args: [...args], allowPositionals: true, options: { ...options, help } })
  } catch (error) {
    const { message } = error as Error
    const unknown = /^Unknown option '([^']+)'/.exec(message)?.[1]
    const known = Object.keys(options).map((name) => `--${name}`)
    throw new UsageError(unknown ? `Unknown option '${unknown}'${formatDidYouMean(unknown, known)}` : message, usage)
  }
}

/** Returns `input` if it is one of `names`. Throws `UsageError` otherwise. */
export function parseEnumOption<Name extends string>(option: string, input: string, names: readonly Name[]): Name {
  const name = names.find((candidate) => candidate === input)
  if (name) return name
  throw new UsageError(
    `--${option}: found '${input}'; expected one of ${names.join(', ')}${formatDidYouMean(input, names)}`,
  )
}

export function formatDidYouMean(input: string, known: readonly string[]): string {
  const closest = findClosestMatch(input, known)
  return closest === undefined ? '' : `. Did you mean ${closest}?`
}
