import {
  NotationError,
  parseIntegerInRange,
  parseNotationLine,
  splitListItems,
  type NotationLine,
  type NotationSource,
} from '../notation.ts'
import { findSetting, formatSetting } from '../settings.ts'
import { formatRaftLogTerms, MISSING_RAFT_ENTRY, type RaftLogTerms } from './logs.ts'
import { formatRowLabel, MAX_TERM, parseServerDetails, splitRowLabel, type ServerDetails } from './row-label.ts'

export interface RaftCaseServer extends ServerDetails {
  readonly name: string
  readonly log: RaftLogTerms
  readonly isDown?: boolean
}

export interface RaftCase {
  readonly servers: readonly RaftCaseServer[]
  /** The highest term that any server has reached, if the case states it. */
  readonly term?: number | undefined
  /** The number of servers, if the case states it. The logs of the servers without a row are unknown. */
  readonly size?: number | undefined
}

const MAX_LOG_LENGTH = 20
/** The votes grow with the square of the number of servers, and their explanation with its cube. */
const MAX_SERVERS = 500

export const parseRaftNotationLine = (line: NotationLine) =>
  parseNotationLine(splitRowLabel(line).row, ['down', 'term', 'servers'])

export const getClusterSize = ({ servers, size }: RaftCase): number => size ?? servers.length

export const countUnknownLogs = (parsed: RaftCase): number => getClusterSize(parsed) - parsed.servers.length

export const getHighestEntryTerm = ({ servers }: RaftCase): number =>
  servers.reduce((highest, { log }) => Math.max(highest, ...log), 0)

const listCurrentTerms = ({ servers }: RaftCase): number[] => servers.flatMap(({ currentTerm }) => currentTerm ?? [])

/** Returns the highest term to consider. The default allows two more leaders that only replicated older entries. */
export function getRaftTermLimit(parsed: RaftCase): number {
  if (parsed.term !== undefined) return parsed.term

  const currentTerms = listCurrentTerms(parsed)
  const areAllKnown = currentTerms.length === getClusterSize(parsed)
  return Math.max(...currentTerms, areAllKnown ? 0 : getHighestEntryTerm(parsed) + 2)
}

/** A command starts with a letter, so it is not a term. But `t2` or `term 2` could be one. */
const COMMAND = String.raw`(?!t(?:erm)? ?[=:]? ?\d)\p{L}(?:<-|->|[^()<>[\],;@]){0,40}`
const PAIR = new RegExp(
  String.raw`(?<![\p{L}\p{N}])[(<[] ?(?:(${COMMAND}), ?(\d+)|(\d+) ?, ?(${COMMAND})) ?[)>\]]`,
  'giu',
)
const ENTRY_WITH_COMMAND = new RegExp(`^(${COMMAND})@(\\d+)$`, 'iu')

/** Splits a log into entries. An entry is a term, `x=3@2`, or a pair of a command and a term in either order. */
function splitEntries(line: NotationLine, list: string): { term: string; command: string | undefined }[] {
  const rewritten = list
    .replaceAll(/\s+/g, ' ')
    .replaceAll(
      PAIR,
      (_, ...[first, second, third, fourth]: (string | undefined)[]) =>
        ` ${(first ?? fourth)?.replaceAll(' ', '')}@${second ?? third} `,
    )
  return splitListItems(rewritten).map((item) => {
    const [, command, term = item] = ENTRY_WITH_COMMAND.exec(item) ?? []
    if (!/[()<>[\]@]/.test(term)) return { term, command }
    const remedy = "Write only the terms, or entries such as '(m1,2)' or 'x=3@2', where 2 is the term."
    throw new NotationError(line.number, 'syntax', 'It is unclear which part of an entry is its term.', remedy)
  })
}

/** `commands` has the commands of the logs so far, by index and term. The answers use only the terms. */
function readLog(line: NotationLine, list: string, commands: Map<string, string>): RaftLogTerms {
  const items = splitEntries(line, list).map(({ term, command }, i) => {
    if (term === '_') return MISSING_RAFT_ENTRY
    const value = parseIntegerInRange(line, term, 'The term of an entry', 1, MAX_TERM)
    const place = `index ${i + 1} and term ${value}`
    const other = commands.get(place)
    if (command !== undefined && other !== undefined && command !== other) {
      const message = `These logs cannot occur in Raft: ${other} and ${command} both have ${place}, which violates Log Matching.`
      throw new NotationError(line.number, 'range', message, 'If that is a typo, correct the command or its term.')
    }
    if (command !== undefined) commands.set(place, command)
    return value
  })
  const log = items.slice(0, items.findLastIndex((term) => term !== MISSING_RAFT_ENTRY) + 1)
  if (log.length <= MAX_LOG_LENGTH) return log
  const message = `A log can have at most ${MAX_LOG_LENGTH} entries.`
  throw new NotationError(line.number, 'range', message, 'Leave out the first entries if all logs have them.')
}

function readServer(line: NotationLine, name: string, log: RaftLogTerms): RaftCaseServer {
  const details = parseServerDetails(line)
  const highest = Math.max(0, ...log)
  if (details.currentTerm === undefined || details.currentTerm >= highest) return { name, log, ...details }

  const message = `${name} has an entry of term ${highest}, so its current term cannot be lower.`
  throw new NotationError(line.number, 'range', message, `Use at least term ${highest}.`)
}

export function parseRaftCase({ kindLine, lines }: NotationSource): RaftCase {
  const logs = new Map<string, RaftCaseServer>()
  const down = new Map<string, number>()
  const commands = new Map<string, string>()
  for (const line of lines) {
    const { number } = line
    const statement = parseRaftNotationLine(line)
    if (statement.type === 'other')
      throw new NotationError(
        number,
        'syntax',
        'This line is not a log or a setting.',
        "Write a log as 'S1: 1 1 2', or use 'servers 5', 'down S1' or 'term 4'.",
      )
    if (statement.type === 'row') {
      if (logs.has(statement.name))
        throw new NotationError(
          number,
          'duplicate',
          `${statement.name} has two logs.`,
          'Put its whole log on one line, or rename the server.',
        )
      if (logs.size === MAX_SERVERS)
        throw new NotationError(number, 'range', 'The cluster is too large.', `Use at most ${MAX_SERVERS} servers.`)
      logs.set(statement.name, readServer(line, statement.name, readLog(line, statement.rest, commands)))
    } else if (statement.keyword === 'down') {
      for (const name of splitListItems(statement.rest)) down.set(name, down.get(name) ?? number)
    }
  }
  if (logs.size === 0)
    throw new NotationError(kindLine.number, 'missing', 'There is no server.', "Add a line such as 'S1: 1 1 2'.")
  for (const [name, line] of down) {
    if (!logs.has(name))
      throw new NotationError(line, 'unknown-name', `There is no server ${name}.`, 'Add its log, or correct the name.')
  }
  const servers = Array.from(logs, ([name, server]) => ({ ...server, isDown: down.has(name) }))
  const readAtLeast = (keyword: string, subject: string, min: number, max: number, problem: string) => {
    const setting = findSetting(lines, keyword)
    if (!setting) return undefined
    const value = parseIntegerInRange(setting.line, setting.item, subject, 0, max)
    if (value < min) throw new NotationError(setting.line.number, 'range', problem, `Use at least ${min}.`)
    return value
  }
  const entryTerm = getHighestEntryTerm({ servers })
  const highest = Math.max(entryTerm, ...listCurrentTerms({ servers }))
  const whyHigher = highest > entryTerm ? `A server is in term ${highest}.` : `A log has an entry of term ${highest}.`
  return {
    servers,
    term: readAtLeast('term', 'The highest term', highest, MAX_TERM, whyHigher),
    size: readAtLeast('servers', 'The number of servers', logs.size, MAX_SERVERS, 'There are more logs than servers.'),
  }
}

/** Returns the names of a cluster's servers: those of the rows, and then new ones. */
export function getServerNames({ servers }: RaftCase, size: number): string[] {
  const names = new Set(servers.map(({ name }) => name))
  for (let number = servers.length + 1; names.size < size; number++) names.add(`S${number}`)
  return [...names]
}

export const serializeServerLog = (server: RaftCaseServer): string =>
  `${formatRowLabel(server)}: ${formatRaftLogTerms(server.log)}`.trim()

export function serializeRaftCase({ servers, term, size }: RaftCase): string {
  const down = servers.flatMap(({ name, isDown }) => (isDown ? [name] : []))
  return [
    'raft',
    ...servers.map(serializeServerLog),
    ...(down.length > 0 ? [`down ${down.join(' ')}`] : []),
    ...formatSetting('term', term),
    ...formatSetting('servers', size),
    '',
  ].join('\n')
}
