import { partitionPoint, groupBy } from '../../lib/lists.ts'
import { matchesOf, patternIn } from './shiviz-pattern.ts'

/**
 * A log with vector clocks (Fidge 1988, Mattern 1989), as ShiViz and GoVector write it: `host {"host":3,"other":1}`, and what happened on
 * the same line, the next or the one before. Reads what this project writes for ShiViz, and logs of other programs.
 */

type Clock = Readonly<Record<string, number>>

export interface LogEvent {
  readonly host: string
  readonly text: string
  readonly clock: Clock
  /** Where its clock stands. */
  readonly line: number
  /** Of several files that are one log: in which of them. */
  readonly file?: number
  /** Places in the list of those that sent what arrived here. */
  readonly from: readonly number[]
  /** How many must come before it, one after the other. */
  readonly depth: number
}

/** A line that should tell of an event, and why it does not. */
interface Unread {
  readonly line: number
  readonly file?: number
  readonly why: string
}

export interface ClockedLog {
  readonly hosts: readonly string[]
  /** Causes before their effects. */
  readonly events: readonly LogEvent[]
  readonly unread: readonly Unread[]
}

/** Most of what a history tells stands in braces too, but no name before a clock that counts it. */
export const isClockedLog = (text: string): boolean => {
  const lines = text.slice(0, 20_000).split(/\r?\n/)
  return patternIn(text) !== undefined || [true, false].some((isFirst) => hostsIn(lines, isFirst).size > 0)
}

/** Whether there are clocks at all, whoever they are of. */
export const hasClocks = (text: string): boolean => /\{\s*\\?"[^"{}]+"\s*:\s*\d+\s*[,}]/.test(text.slice(0, 200_000))

interface Parts {
  /** Empty where nothing stands before the clock. */
  readonly host: string
  readonly told: string
  readonly rest: string
}

/** The name, the clock and the rest of a line. `isFirst`: names begin their lines; else other words stand before all of them. */
function partsOf(line: string, isFirst: boolean): Parts | undefined {
  for (let at = line.indexOf('{'); at >= 0; at = line.indexOf('{', at + 1)) {
    const head = line.slice(0, at).trimEnd()
    const isClock =
      line
        .slice(at + 1)
        .trimStart()
        .startsWith('"') &&
      (at === 0 || head.length < at)
    const begins = Math.max(head.lastIndexOf(' '), head.lastIndexOf('\t')) + 1
    if (isClock && (isFirst ? begins === 0 : begins > 0 || head === '')) {
      const [inner = ''] = line.slice(at + 1).split(/[{}]/, 1)
      const end = at + 1 + inner.length
      const told = line.slice(at, line[end] === '}' ? end + 1 : end)
      return { host: hostIn(head.slice(begins), told), told, rest: line.slice(at + told.length).trim() }
    }
    if (isFirst) return undefined
  }
  return undefined
}

/** Programs put names into brackets, and behind paths: `[akka://cart/user/a]`. */
function hostIn(word: string, told: string): string {
  let end = word.length
  while (end > 0 && '])'.includes(word[end - 1] ?? '')) end--
  const inner =
    word
      .slice(0, end)
      .split(/[/[\]()]/)
      .at(-1) ?? ''
  const clock = clockIn(told)
  return clock?.[word] === undefined && clock?.[inner] ? inner : word
}

interface Draft {
  readonly host: string
  readonly clock: Clock
  readonly line: number
  readonly rest: string
  /** The lines between the last clock and this one, and between this one and the next. */
  readonly before: string
  after: string
}

export function readClockedLog(text: string): ClockedLog {
  const pattern = patternIn(text)
  const matches = pattern && matchesOf(text, pattern)
  return matches && matches.found.length > 0 ? readMatches(matches) : readLines(text)
}

/** Several logs of one run as one, as where each process writes its own. */
export function readClockedLogs(texts: readonly string[]): ClockedLog {
  const logs = texts.map(readClockedLog)
  if (logs.length === 1 && logs[0]) return logs[0]
  const filesOf = new Map<string, number>()
  const unread = logs.flatMap((log, file) => log.unread.map((each): Unread => ({ ...each, file })))
  const told = logs.flatMap(({ events }, file) =>
    events.flatMap((event) => {
      const { host, clock, line } = event
      const name = `${clock[host]} ${host}`
      if (filesOf.has(name)) {
        unread.push({
          line,
          file,
          why: `event ${clock[host]} of ${host} stands in another of the files already`,
        })
        return []
      }
      filesOf.set(name, file)
      return [{ ...event, file }]
    }),
  )
  return { ...linked(told), unread }
}

/** As the log itself says that it is to be read. */
function readMatches({ found, missed }: ReturnType<typeof matchesOf>): ClockedLog {
  const unread: Unread[] = missed.map((line) => ({ line, why: 'it is not as the first line says' }))
  const linesOf = new Map<string, number>()
  const told = found.flatMap(({ host, clock: written, text, line }) => {
    // Where it stood in a text itself.
    const clock = clockIn(written.replaceAll('\\"', '"'))
    const why = whyNot(host, clock, linesOf)
    if (!clock || why !== undefined) {
      unread.push({ line, why: why ?? 'its clock cannot be read' })
      return []
    }
    linesOf.set(`${clock[host]} ${host}`, line)
    return [{ host, clock, line, text }]
  })
  return { ...linked(told), unread: unread.toSorted((a, b) => a.line - b.line) }
}

function readLines(text: string): ClockedLog {
  const unread: Unread[] = []
  const linesOf = new Map<string, number>()
  const drafts: Draft[] = []
  let between: string[] = []
  const close = () => {
    const told = between.join(' ')
    between = []
    const last = drafts.at(-1)
    if (last) last.after = told
    return told
  }
  const lines = text.split(/\r?\n/)
  const isFirst = hostsIn(lines, true).size > 0
  const hosts = hostsIn(lines, isFirst)
  const counted = countedIn(lines, isFirst, hosts)
  for (const [i, content] of lines.entries()) {
    const line = i + 1
    // How ShiViz is to read the rest.
    if (/\(\?<(?:host|clock|event|trace)>/.test(content)) continue
    const parts = partsOf(content, isFirst)
    const clock = parts && clockIn(parts.told)
    // What an event tells may stand in braces too, but counts no hosts.
    const isClock =
      parts &&
      (hosts.has(parts.host) || countsItself(parts) || (clock && Object.keys(clock).some((name) => counted.has(name))))
    if (!isClock) {
      if (content.trim() !== '') between.push(content.trim())
      continue
    }
    const { host, told, rest } = parts
    const why = told.endsWith('}') ? whyNot(host, clock, linesOf) : 'its clock is cut off'
    const before = close()
    if (clock && why === undefined) {
      linesOf.set(`${clock[host]} ${host}`, line)
      drafts.push({ host, clock, line, rest, before, after: '' })
    } else unread.push({ line, why: why ?? 'its clock cannot be read' })
  }
  const isTrailing = between.length > 0
  close()
  const isLeading = drafts[0]?.before === ''
  const textOf = ({ rest, before, after }: Draft) => rest || (isLeading || isTrailing ? after : before)
  return { ...linked(drafts.map((draft) => ({ ...draft, text: textOf(draft) }))), unread }
}

/** Whether the braces give a number for the line's host, even if they are not a valid clock. */
const countsItself = ({ host, told }: Parts): boolean => /^\s*:\s*-?\d/.test(told.split(JSON.stringify(host))[1] ?? '')

/** Whoever counts itself somewhere. */
function hostsIn(lines: readonly string[], isFirst: boolean): ReadonlySet<string> {
  const found = lines.flatMap((line) => partsOf(line, isFirst) ?? [])
  return new Set(found.flatMap(({ host, told }) => (clockIn(told)?.[host] ? [host] : [])))
}

/** Whoever is counted in a clock of one of them. */
function countedIn(lines: readonly string[], isFirst: boolean, hosts: ReadonlySet<string>): ReadonlySet<string> {
  const clocks = lines.flatMap((line) => {
    const parts = partsOf(line, isFirst)
    return parts && hosts.has(parts.host) ? Object.keys(clockIn(parts.told) ?? {}) : []
  })
  return new Set(clocks)
}

function clockIn(told: string): Clock | undefined {
  try {
    const json = JSON.parse(told) as Readonly<Record<string, unknown>>
    const isClock = Object.values(json).every((count) => Number.isSafeInteger(count) && Number(count) >= 0)
    return isClock ? (json as Clock) : undefined
  } catch {
    return undefined
  }
}

function whyNot(host: string, clock: Clock | undefined, linesOf: ReadonlyMap<string, number>): string | undefined {
  if (!clock) return 'its clock cannot be read'
  if (host === '') return 'no name stands before its clock'
  const own = clock[host]
  if (!own) return `the clock does not count ${host} itself`
  const twin = linesOf.get(`${own} ${host}`)
  return twin === undefined ? undefined : `event ${own} of ${host} stands in line ${twin} already`
}

/** Several runs in one file, each below a line `=== its name ===`, or as the second line says; line numbers stay as they are. */
export function runsIn(text: string): readonly { readonly name: string; readonly text: string }[] {
  const lines = text.split(/\r?\n/)
  const header = patternIn(text) ? lines.slice(0, 2) : []
  const parting = partingIn(header[1])
  const starts = lines.flatMap((line, place) => {
    const found = place < header.length ? null : parting.exec(line)
    return found ? [{ place, name: found.groups?.['trace'] ?? line }] : []
  })
  const runs = starts.map(({ place, name }, number) => {
    const before = header.join('\n') + '\n'.repeat(place + 1 - Math.max(0, header.length - 1))
    return { name, text: before + lines.slice(place + 1, starts[number + 1]?.place).join('\n') }
  })
  const preamble = lines.slice(0, starts[0]?.place ?? 0).join('\n')
  // Every run needs its own name, because runs with the same name in different files are merged.
  const uses = new Map<string, number>()
  return [...(hasClocks(preamble) ? [{ name: 'unnamed', text: preamble }] : []), ...runs].map((run) => {
    const count = (uses.get(run.name) ?? 0) + 1
    uses.set(run.name, count)
    return count === 1 ? run : { ...run, name: `${run.name} (${count})` }
  })
}

function partingIn(told = ''): RegExp {
  const usual = /^=== (?<trace>.*) ===$/
  if (told.trim() === '') return usual
  try {
    return new RegExp(told)
  } catch {
    return usual
  }
}

/** Whether `a` can have influenced `b`: whoever has its count has heard of it. */
export const isBefore = (a: LogEvent, b: LogEvent): boolean =>
  a !== b && (b.clock[a.host] ?? 0) >= (a.clock[a.host] ?? 0)

/** How much all clocks together hold: each event has a count for every host of which it has heard. */
export const countsIn = (events: readonly Pick<LogEvent, 'clock'>[]): number =>
  events.reduce((sum, { clock }) => sum + Object.keys(clock).length, 0)

/** Who may have told whom, by their clocks. */
export function linked(told: readonly Omit<LogEvent, 'from' | 'depth'>[]): Omit<ClockedLog, 'unread'> {
  const sumOf = (clock: Clock) => Object.values(clock).reduce((total, count) => total + count, 0)
  const sorted = told
    .map((event) => ({ event, sum: sumOf(event.clock) }))
    .sort((a, b) => a.sum - b.sum || a.event.line - b.event.line)
    .map(({ event }) => event)
  const latest = latestIn(sorted)
  const lasts = new Map<string, number>()
  const events: LogEvent[] = []
  for (const [i, { host, clock, line, text, file }] of sorted.entries()) {
    const last = lasts.get(host)
    const known = last === undefined ? {} : (events[last]?.clock ?? {})
    const news = Object.keys(clock).flatMap((other) => {
      const place = other === host ? undefined : latest(other, clock[other] ?? 0, known[other] ?? 0)
      return place === undefined ? [] : [place]
    })
    // What came by way of another that is news too did not come by itself.
    const from = news.filter((place) => {
      const event = events[place]
      return event && !news.some((other) => other !== place && events[other] && isBefore(event, events[other]))
    })
    const causes = last === undefined ? from : [last, ...from]
    const depth = Math.max(-1, ...causes.map((place) => events[place]?.depth ?? -1)) + 1
    events.push({ host, text, clock, line, ...(file !== undefined && { file }), from, depth })
    lasts.set(host, i)
  }
  return { hosts: [...new Set(told.map(({ host }) => host))], events }
}

/** Finds the last event of a host of which a clock has heard, up to a count and past one: the very last may not have been logged. */
export function latestIn(events: readonly Pick<LogEvent, 'host' | 'clock'>[]) {
  const own = groupBy(
    events.map(({ host, clock }, place) => ({ host, count: clock[host] ?? 0, place })),
    ({ host }) => host,
  )
  for (const all of own.values()) all.sort((a, b) => a.count - b.count)
  return (host: string, upTo: number, past: number): number | undefined => {
    const all = own.get(host) ?? []
    const last = all[partitionPoint(all, ({ count }) => count <= upTo) - 1]
    return last && last.count > past ? last.place : undefined
  }
}
