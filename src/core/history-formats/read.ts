import type { Known } from './assemble.ts'
import { errorAt, HistoryError } from './error.ts'
import { readEvents, startsWithOperation } from './events.ts'
import { hasJepsenLines, readJepsenLog } from './jepsen-log.ts'
import { readPaired } from './json-history.ts'
import { firstFieldOf } from './json-walk.ts'
import { areOfOneRun, readPorcupine } from './porcupine-history.ts'
import { historyOf, partsOf, type NamedHistory, type Recorded } from './raw-history.ts'
import { hasClocks, isClockedLog } from './read-shiviz.ts'
import { patternFor } from './shiviz-pattern.ts'
import { foundAt, type Source } from './source.ts'

export interface NamedText {
  readonly name: string
  readonly text: string
}

/**
 * The histories in a file, one for each kind of object that it is about. Jepsen's log lines, EDN and JSON become the same events, and
 * one set of rules says what they mean. What is `known` of them goes before what the file says. Throws a `HistoryError`.
 */
export const readHistories = (text: string, name: string, known: Known = {}): readonly NamedHistory[] =>
  readFiles([{ name, text }], known).histories

/** A file that was not checked, among others that were. */
export interface SkippedFile {
  readonly name: string
  /** The error message, which names the file and the place. */
  readonly why: string
  /** The file looks like a history, so the results of the other files are incomplete. */
  readonly isHistory: boolean
}

/** The histories in several files. A file that cannot be read is skipped. Throws a `HistoryError` if all files are skipped. */
export function readFiles(
  files: readonly NamedText[],
  known: Known = {},
): { readonly histories: readonly NamedHistory[]; readonly skipped: readonly SkippedFile[] } {
  const { parts, skipped } = readParts(files, known)
  return { histories: parts.map(({ named }) => named), skipped }
}

/** One of them: the others may be about something else than what is `known` of this one. */
export function readHistory(files: readonly NamedText[], index: number, known: Known): NamedHistory | undefined {
  const part = readParts(files, {}).parts[index]
  return part && historyOf(part.recorded, known)
}

function readParts(files: readonly NamedText[], known: Known) {
  const sources = files.map(({ name, text }): Source => ({
    name,
    text: text.replace(/^\uFEFF/, ''),
    firstLine: 1,
  }))
  const failures: (SkippedFile & { readonly error: HistoryError })[] = []
  const parts = groupsOf(sources).flatMap((group) => {
    const [source] = group as [Source]
    const file = sources.indexOf(source)
    const isUnique = sources.filter((other) => idOf(other) === idOf(source)).length === 1
    const read = attempt(() =>
      (group.length > 1
        ? [readPorcupine(group, group.map(idOf).join(' + '))]
        : recordedIn(source, isUnique ? idOf(source) : source.name)
      )
        .flatMap((recorded) => (known.model === undefined ? partsOf(recorded) : [recorded]))
        .map((part) => (file === 0 ? part : { ...part, file }))
        .map((recorded) => ({ recorded, named: historyOf(recorded, known) })),
    )
    if (!(read instanceof HistoryError)) return read
    const isHistory = attempt(() => looksLikeHistory(source)) === true
    failures.push({ name: source.name, why: read.message, isHistory, error: read })
    return []
  })
  const worst = failures.find(({ isHistory }) => isHistory) ?? failures[0]
  if (worst && parts.length === 0) throw worst.error
  return { parts, skipped: failures.map(({ name, why, isHistory }) => ({ name, why, isHistory })) }
}

function attempt<T>(read: () => T): T | HistoryError {
  try {
    return read()
  } catch (error) {
    if (error instanceof HistoryError) return error
    throw error
  }
}

/** The files that make up each history. etcd's robustness tests keep the operations of each client in a separate file. */
function groupsOf(sources: readonly Source[]): readonly (readonly Source[])[] {
  const shared = sources.length < 2 ? [] : sources.filter((source) => attempt(() => formatOf(source)) === 'porcupine')
  if (shared.length < 2 || attempt(() => areOfOneRun(shared)) !== true) return sources.map((source) => [source])
  return [shared, ...sources.filter((source) => !shared.includes(source)).map((source) => [source])]
}

function looksLikeHistory(source: Source): boolean {
  const format = formatOf(source)
  if (format === 'edn') return hasJepsenLines(source) || startsWithOperation(source)
  // Many other JSON files have a field named "type", such as package.json.
  if (format === 'json') return /"type"\s*:\s*":?(?:invoke|ok|fail|info)"/.test(source.text)
  return format !== 'paired' || firstFieldOf(source.text, ['ops', 'call']) !== undefined
}

const idOf = ({ name }: Source): string => name.split(/[/\\]/).at(-1) ?? name

function recordedIn(source: Source, id: string): readonly Recorded[] {
  const format = formatOf(source)
  if (format === 'paired') return readPaired(source, id)
  if (format === 'porcupine') return [{ ...readPorcupine([source], id), isOfLines: true }]
  return [{ id, ...eventsIn(source, format), isOfLines: true }]
}

type Format = 'paired' | 'porcupine' | 'json' | 'edn' | 'log'

/** Told by how the whole file is built: a line of it may look like anything. */
function formatOf(source: Source): Format {
  const { text } = source
  // EDN begins with a brace too, but names its fields with keywords.
  if (/^\s*(?:\[\s*)?\{\s*["}]/.test(text)) return formatOfJson(text)
  const start = /^(?:[\s,]|;.*)*/.exec(text)?.[0].length ?? 0
  if ('[({#'.includes(text[start] ?? '-')) return 'edn'
  if (hasJepsenLines(source)) return 'log'
  throw errorAt(source, start, ...strangerIn(text, start))
}

const signs = { ops: 'paired', call: 'paired', type: 'json', Call: 'porcupine', Kind: 'porcupine' } as const

function formatOfJson(text: string): Format {
  const names = Object.keys(signs) as readonly (keyof typeof signs)[]
  return signs[firstFieldOf(text, names) ?? 'ops']
}

/** What it is that is no history, and what to do about it. */
function strangerIn(text: string, start: number): readonly [found: string, expected: string] {
  const histories = 'a history: Jepsen log lines, EDN or JSON'
  if (isClockedLog(text))
    return ['found a log with vector clocks', `${histories}. Such a log opens as a trace on the page: drop it there`]
  const found = `found ${foundAt(text, start)}`
  if (!hasClocks(text)) return [found, histories]
  return [
    found,
    `${histories}; or, as there are vector clocks in it, a first line with a pattern that says how to read them, and an empty second line: ${patternFor(text)} – then it opens as a trace on the page`,
  ]
}

function eventsIn(source: Source, format: Exclude<Format, 'paired' | 'porcupine'>): ReturnType<typeof readJepsenLog> {
  if (format === 'log') return readJepsenLog(source)
  try {
    return readEvents(source, format === 'json' ? 'json' : 'edn')
  } catch (error) {
    // What begins with a bracket and is no EDN may still be a log.
    if (!(error instanceof HistoryError)) throw error
    if (hasJepsenLines(source)) return readJepsenLog(source)
    throw isClockedLog(source.text) ? errorAt(source, 0, ...strangerIn(source.text, 0)) : error
  }
}
