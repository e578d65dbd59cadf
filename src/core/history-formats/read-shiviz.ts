import { binarySearchPartitionPoint, groupBy } from '../../lib/lists.ts'
import { matchShivizEvents, parseShivizPattern } from './shiviz-pattern.ts'

/**
 * Parses logs with vector clocks (Fidge 1988, Mattern 1989) in the ShiViz and GoVector format: `host
 * {"host":3,"other":1}`, with the event's text on the same, next or previous line.
 */

type Clock = Readonly<Record<string, number>>

export interface ShivizEvent {
  readonly host: string
  readonly text: string
  readonly clock: Clock
  /** The line number of the event's clock. */
  readonly line: number
  /** The index of the source file, if the log was merged from several files. */
  readonly file?: number
  /** The indexes of the events that sent the messages received by this event. */
  readonly from: readonly number[]
  /** The length of the longest causal chain before this event. */
  readonly depth: number
}

interface SkippedLine {
  readonly line: number
  readonly file?: number
  readonly why: string
}

export interface ShivizLog {
  readonly hosts: readonly string[]
  /** The events in causal order. */
  readonly events: readonly ShivizEvent[]
  readonly skipped: readonly SkippedLine[]
}

/** Whether the text has a ShiViz pattern, or a host name followed by a clock with an entry for that host. */
export const isShivizLog = (text: string): boolean => {
  const lines = text.slice(0, 20_000).split(/\r?\n/)
  return (
    parseShivizPattern(text) !== undefined ||
    [true, false].some((isHostFirst) => findHosts(lines, isHostFirst).size > 0)
  )
}

export const textContainsVectorClocks = (text: string): boolean =>
  /\{\s*\\?"[^"{}]+"\s*:\s*\d+\s*[,}]/.test(text.slice(0, 200_000))

interface LineParts {
  /** The host name before the vector clock, or `''` if nothing precedes the clock. */
  readonly host: string
  readonly clockText: string
  readonly rest: string
}

/** Splits a log line into host, vector clock and the rest. `isHostFirst`: the host is the line's first word. */
function splitLine(line: string, isHostFirst: boolean): LineParts | undefined {
  for (let at = line.indexOf('{'); at >= 0; at = line.indexOf('{', at + 1)) {
    const head = line.slice(0, at).trimEnd()
    const tail = line.slice(at + 1)
    const isClock = tail.trimStart().startsWith('"') && (at === 0 || head.length < at)
    const hostStart = Math.max(head.lastIndexOf(' '), head.lastIndexOf('\t')) + 1
    if (isClock && (isHostFirst ? hostStart === 0 : hostStart > 0 || head === '')) {
      const [inner = ''] = tail.split(/[{}]/, 1)
      const end = at + 1 + inner.length
      const clockText = line.slice(at, line[end] === '}' ? end + 1 : end)
      const rest = line.slice(at + clockText.length).trim()
      return { host: parseHost(head.slice(hostStart), clockText), clockText, rest }
    }
    if (isHostFirst) return undefined
  }
  return undefined
}

/** Shortens a host such as `[akka://cart/user/a]` to `a` if its vector clock uses the short name. */
function parseHost(word: string, clockText: string): string {
  let end = word.length
  while (end > 0 && '])'.includes(word[end - 1] ?? '')) end--
  const segments = word.slice(0, end).split(/[/[\]()]/)
  const inner = segments.at(-1) ?? ''
  const clock = parseClock(clockText)
  return clock?.[word] === undefined && clock?.[inner] ? inner : word
}

interface DraftEvent {
  readonly host: string
  readonly clock: Clock
  readonly line: number
  readonly rest: string
  /** The log text before this event's vector clock, back to the previous clock. `after` extends to the next clock. */
  readonly before: string
  after: string
}

export function readShivizLog(text: string): ShivizLog {
  const pattern = parseShivizPattern(text)
  const matches = pattern && matchShivizEvents(text, pattern)
  return matches && matches.found.length > 0 ? readMatches(matches) : readLines(text)
}

/** Parses several logs of one run, such as one per process, into a single log. */
export function mergeShivizLogs(texts: readonly string[]): ShivizLog {
  const logs = texts.map(readShivizLog)
  if (logs.length === 1 && logs[0]) return logs[0]
  const fileByEvent = new Map<string, number>()
  const skipped = logs.flatMap((log, file) => log.skipped.map((entry): SkippedLine => ({ ...entry, file })))
  const merged = logs.flatMap(({ events }, file) =>
    events.flatMap((event) => {
      const { host, clock, line } = event
      const name = `${clock[host]} ${host}`
      if (fileByEvent.has(name)) {
        skipped.push({ line, file, why: `event ${clock[host]} of ${host} already appears in another file` })
        return []
      }
      fileByEvent.set(name, file)
      return [{ ...event, file }]
    }),
  )
  return { ...inferShivizMessages(merged), skipped }
}

function readMatches({ found, missed }: ReturnType<typeof matchShivizEvents>): ShivizLog {
  const skipped = missed.map((line) => ({ line, why: 'it does not match the pattern on the first line' }))
  const lineByEvent = new Map<string, number>()
  const parsed = found.flatMap(({ host, clock: clockText, text, line }) => {
    // Unescape the quotes of a clock that was logged inside a string.
    const clock = parseClock(clockText.replaceAll('\\"', '"'))
    const why = validateEvent(host, clock, lineByEvent)
    if (!clock || why !== undefined) {
      skipped.push({ line, why: why ?? 'its vector clock is invalid' })
      return []
    }
    lineByEvent.set(`${clock[host]} ${host}`, line)
    return [{ host, clock, line, text }]
  })
  return { ...inferShivizMessages(parsed), skipped: skipped.toSorted((a, b) => a.line - b.line) }
}

function readLines(text: string): ShivizLog {
  const skipped: SkippedLine[] = []
  const lineByEvent = new Map<string, number>()
  const drafts: DraftEvent[] = []
  let between: string[] = []
  const flushText = () => {
    const joined = between.join(' ')
    between = []
    const last = drafts.at(-1)
    if (last) last.after = joined
    return joined
  }
  const lines = text.split(/\r?\n/)
  const isHostFirst = findHosts(lines, true).size > 0
  const hosts = findHosts(lines, isHostFirst)
  const split = lines.map((content) => splitLine(content, isHostFirst))
  const hostLines = split.flatMap((parts) => (parts && hosts.has(parts.host) ? [parts] : []))
  const clockKeys = new Set(hostLines.flatMap(({ clockText }) => Object.keys(parseClock(clockText) ?? {})))
  for (const [i, content] of lines.entries()) {
    const line = i + 1
    // Skip ShiViz's pattern and delimiter lines.
    if (/\(\?<(?:host|clock|event|trace)>/.test(content)) continue
    const parts = split[i]
    const clock = parts && parseClock(parts.clockText)
    // An event's text may contain JSON too, but its keys are not hosts.
    const isClock =
      parts &&
      (hosts.has(parts.host) || hasOwnEntry(parts) || (clock && Object.keys(clock).some((name) => clockKeys.has(name))))
    if (!isClock) {
      if (content.trim() !== '') between.push(content.trim())
      continue
    }
    const { host, clockText, rest } = parts
    const why = clockText.endsWith('}') ? validateEvent(host, clock, lineByEvent) : 'its vector clock is truncated'
    const before = flushText()
    if (clock && why === undefined) {
      lineByEvent.set(`${clock[host]} ${host}`, line)
      drafts.push({ host, clock, line, rest, before, after: '' })
    } else skipped.push({ line, why: why ?? 'its vector clock is invalid' })
  }
  const isTrailing = between.length > 0
  flushText()
  const isLeading = drafts[0]?.before === ''
  const textOf = ({ rest, before, after }: DraftEvent) => rest || (isLeading || isTrailing ? after : before)
  return { ...inferShivizMessages(drafts.map((draft) => ({ ...draft, text: textOf(draft) }))), skipped }
}

/** Whether the clock has a numeric entry for the line's host, even if the clock is otherwise invalid. */
const hasOwnEntry = ({ host, clockText }: LineParts): boolean =>
  /^\s*:\s*-?\d/.test(clockText.split(JSON.stringify(host))[1] ?? '')

/** Returns the hosts that have an entry in their own clock on some line. */
function findHosts(lines: readonly string[], isHostFirst: boolean): ReadonlySet<string> {
  const found = lines.flatMap((line) => splitLine(line, isHostFirst) ?? [])
  return new Set(found.flatMap(({ host, clockText }) => (parseClock(clockText)?.[host] ? [host] : [])))
}

function parseClock(clockText: string): Clock | undefined {
  try {
    const json = JSON.parse(clockText) as Readonly<Record<string, unknown>>
    const isClock = Object.values(json).every((count) => Number.isSafeInteger(count) && Number(count) >= 0)
    return isClock ? (json as Clock) : undefined
  } catch {
    return undefined
  }
}

function validateEvent(host: string, clock: Clock | undefined, lineByEvent: ReadonlyMap<string, number>) {
  if (!clock) return 'its vector clock is invalid'
  if (host === '') return 'there is no host name before its vector clock'
  const own = clock[host]
  if (!own) return `its vector clock has no entry for ${host} itself`
  const duplicateLine = lineByEvent.get(`${own} ${host}`)
  return duplicateLine === undefined ? undefined : `event ${own} of ${host} already appears on line ${duplicateLine}`
}

/** Splits a log into runs at each `=== name ===`, or at the delimiter that line 2 defines. Preserves line numbers. */
export function splitShivizRuns(text: string): readonly { readonly name: string; readonly text: string }[] {
  const lines = text.split(/\r?\n/)
  const header = parseShivizPattern(text) ? lines.slice(0, 2) : []
  const delimiter = parseDelimiter(header[1])
  const starts = lines.flatMap((line, index) => {
    const found = index < header.length ? null : delimiter.exec(line)
    return found ? [{ index, name: found.groups?.['trace'] ?? line }] : []
  })
  const runs = starts.map(({ index, name }, i) => {
    const before = header.join('\n') + '\n'.repeat(index + 1 - Math.max(0, header.length - 1))
    return { name, text: before + lines.slice(index + 1, starts[i + 1]?.index).join('\n') }
  })
  const preamble = lines.slice(0, starts[0]?.index ?? 0).join('\n')
  // Every run needs its own name, because runs with the same name in different files are merged.
  const uses = new Map<string, number>()
  return [...(textContainsVectorClocks(preamble) ? [{ name: 'unnamed', text: preamble }] : []), ...runs].map((run) => {
    const count = (uses.get(run.name) ?? 0) + 1
    uses.set(run.name, count)
    return count === 1 ? run : { ...run, name: `${run.name} (${count})` }
  })
}

function parseDelimiter(pattern = ''): RegExp {
  const fallback = /^=== (?<trace>.*) ===$/
  if (pattern.trim() === '') return fallback
  try {
    return new RegExp(pattern)
  } catch {
    return fallback
  }
}

export const shivizEventHappensBefore = (a: ShivizEvent, b: ShivizEvent): boolean =>
  a !== b && (b.clock[a.host] ?? 0) >= (a.clock[a.host] ?? 0)

export const countVectorClockEntries = (events: readonly Pick<ShivizEvent, 'clock'>[]): number =>
  events.reduce((sum, { clock }) => sum + Object.keys(clock).length, 0)

/** Sorts events in causal order and infers the messages between them from their vector clocks. */
export function inferShivizMessages(
  unlinked: readonly Omit<ShivizEvent, 'from' | 'depth'>[],
): Omit<ShivizLog, 'skipped'> {
  const sumOf = (clock: Clock) => Object.values(clock).reduce((total, count) => total + count, 0)
  const sorted = unlinked
    .map((event) => ({ event, sum: sumOf(event.clock) }))
    .sort((a, b) => a.sum - b.sum || a.event.line - b.event.line)
    .map(({ event }) => event)
  const findLatest = createShivizEventFinder(sorted)
  const lastByHost = new Map<string, number>()
  const events: ShivizEvent[] = []
  for (const [i, { host, clock, line, text, file }] of sorted.entries()) {
    const last = lastByHost.get(host)
    const known = last === undefined ? {} : (events[last]?.clock ?? {})
    const learned = Object.keys(clock).flatMap((other) => {
      const index = other === host ? undefined : findLatest(other, clock[other] ?? 0, known[other] ?? 0)
      return index === undefined ? [] : [index]
    })
    // Drop transitive edges: an event that precedes another newly learned event is not a direct sender.
    const from = learned.filter((index) => {
      const event = events[index]
      return (
        event &&
        !learned.some((other) => other !== index && events[other] && shivizEventHappensBefore(event, events[other]))
      )
    })
    const causes = last === undefined ? from : [last, ...from]
    const depth = Math.max(-1, ...causes.map((index) => events[index]?.depth ?? -1)) + 1
    events.push({ host, text, clock, line, ...(file !== undefined && { file }), from, depth })
    lastByHost.set(host, i)
  }
  return { hosts: [...new Set(unlinked.map(({ host }) => host))], events }
}

/**
 * Returns a function that finds the index of a host's latest logged event whose own vector clock entry is greater than
 * `after` and at most `upTo`.
 */
export function createShivizEventFinder(events: readonly Pick<ShivizEvent, 'host' | 'clock'>[]) {
  const byHost = groupBy(
    events.map(({ host, clock }, index) => ({ host, count: clock[host] ?? 0, index })),
    ({ host }) => host,
  )
  for (const entries of byHost.values()) entries.sort((a, b) => a.count - b.count)
  return (host: string, upTo: number, after: number): number | undefined => {
    const entries = byHost.get(host) ?? []
    const last = entries[binarySearchPartitionPoint(entries, ({ count }) => count <= upTo) - 1]
    return last && last.count > after ? last.index : undefined
  }
}
