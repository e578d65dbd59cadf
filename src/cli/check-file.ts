import { closeSync, openSync, readdirSync, readFileSync, readSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { inputLimits } from '../core/engine/input-limits.ts'
import type { HistoryOptions } from '../core/history-formats/build-history.ts'
import { HistoryError } from '../core/history-formats/error.ts'
import { isJsonLines, readJsonHistoryLine } from '../core/history-formats/read-json.ts'
import { readHistoryFiles, readHistories, type SkippedFile } from '../core/history-formats/read-history.ts'
import { importHistories, type ImportedHistory } from '../core/history-formats/raw-history.ts'
import { splitSourceLines, getSourceLocation, type SourceText } from '../core/history-formats/source.ts'
import { UsageError } from './command.ts'

const megabyte = 1_048_576
const usual = { charsMax: inputLimits.logFileBytes, chunkBytes: megabyte }

/**
 * The histories in the named files, or in the files of a directory. Among several files, one that cannot be read is skipped. Throws a
 * `HistoryError` or a `UsageError`.
 */
export function historiesInAll(
  given: readonly string[],
  known: HistoryOptions,
): { readonly histories: Iterable<ImportedHistory>; readonly skipped: readonly SkippedFile[] } {
  const [only = '', ...more] = given
  if (more.length === 0 && !isDirectory(only)) return { histories: historiesIn(only, known), skipped: [] }
  const names =
    more.length > 0
      ? given
      : readdirSync(only)
          .sort()
          .map((name) => join(only, name))
  const unread = names.flatMap((name): readonly SkippedFile[] => {
    if (isDirectory(name)) return [{ name, why: `${name} is a directory`, isHistory: false }]
    const why = `${name} is too large to be checked with other files. Check it separately`
    return sizeOf(name) > usual.charsMax ? [{ name, why, isHistory: true }] : []
  })
  const files = names
    .filter((name) => !unread.some((each) => each.name === name))
    .map((name) => ({ name, text: readFileSync(name, 'utf8') }))
  if (files.length === 0) throw new UsageError(unread[0]?.why ?? `${only} is empty. Pass a history file.`)
  const { histories, skipped } = readHistoryFiles(files, known)
  return { histories, skipped: [...skipped, ...unread] }
}

const isDirectory = (name: string): boolean => statSync(name, { throwIfNoEntry: false })?.isDirectory() === true

function sizeOf(name: string): number {
  const stats = statSync(name, { throwIfNoEntry: false })
  if (!stats || stats.isDirectory()) throw new UsageError(`'${name}' is no file; expected one with a history`)
  return stats.size
}

/**
 * The histories in a file; those of one that is longer than `charsMax`, line by line. Throws a `HistoryError` or a `UsageError`.
 */
export function* historiesIn(
  name: string,
  known: HistoryOptions,
  { charsMax, chunkBytes } = usual,
): Generator<ImportedHistory, void> {
  sizeOf(name)
  const file = openSync(name, 'r')
  try {
    const filled = readerOf(file, charsMax, chunkBytes)
    let rest = filled('')
    if (rest.length <= charsMax) yield* readHistories(rest, name, known)
    else if (!isJsonLines(rest)) throw tooLong({ name, text: rest, firstLine: 1 }, charsMax)
    else
      for (let firstLine = 1; rest !== '';) {
        const isLast = rest.length <= charsMax
        const end = isLast ? rest.length : rest.lastIndexOf('\n') + 1
        if (end === 0) throw tooLong({ name, text: rest, firstLine }, charsMax)
        for (const line of splitSourceLines({ name, text: rest.slice(0, end), firstLine })) {
          if (line.text.trim() !== '') yield* importHistories(readJsonHistoryLine(line), known)
          firstLine++
        }
        rest = filled(rest.slice(end))
      }
  } finally {
    closeSync(file)
  }
}

/** Reads on behind what is left, until that is longer than `charsMax` or the file ends. */
function readerOf(file: number, charsMax: number, chunkBytes: number): (rest: string) => string {
  const decoder = new TextDecoder()
  const bytes = new Uint8Array(chunkBytes)
  return (rest) => {
    const parts = [rest]
    for (let count = 1, length = rest.length; count > 0 && length <= charsMax;) {
      count = readSync(file, bytes)
      const part = decoder.decode(bytes.subarray(0, count), { stream: count > 0 })
      parts.push(part)
      length += part.length
    }
    return parts.join('')
  }
}

function tooLong(source: SourceText, charsMax: number): HistoryError {
  return new HistoryError(
    source.name,
    getSourceLocation(source, charsMax),
    'there is more than can be read at once',
    `at most ${Math.floor(charsMax / megabyte)} MB; longer files as JSON lines, one history a line, each of at most that`,
  )
}
