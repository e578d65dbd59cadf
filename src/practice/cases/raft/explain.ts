import { joinWithAnd } from '../../../lib/format-text.ts'
import { groupBy } from '../../../lib/lists.ts'
import type { WorksheetAnswer, WorksheetAnswerSection, WorksheetViewState } from '../case-kind.ts'
import { getMajoritySize } from '../quorums.ts'
import { findRaftSelection } from './draw.ts'
import {
  compareLogRecency,
  formatRaftLogTerms,
  getLastLogTerm,
  hasLogPrefix,
  isValidRaftLog,
  MISSING_RAFT_ENTRY,
} from './logs.ts'
import type { RaftLogDefect, RaftLogTerms } from './logs.ts'
import { getRaftTermLimit, type RaftCase, type RaftCaseServer } from './notation.ts'
import { getVoters, type RaftEntryOverwrite, type RaftSolution } from './solve.ts'
import type { RaftExecutionTerm } from './state-space.ts'

const listServers = (servers: readonly RaftCaseServer[]): string => joinWithAnd(servers.map(({ name }) => name))
const listPositions = ({ servers }: RaftCase, positions: readonly number[]): string =>
  listServers(positions.flatMap((position) => servers[position] ?? []))
const pickForm = (list: readonly unknown[], one: string, several: string): string => (list.length === 1 ? one : several)
const countVotes = (count: number): string => `${count} ${count === 1 ? 'vote' : 'votes'}`
const getHolders = ({ servers }: RaftCase, prefix: RaftLogTerms) =>
  servers.filter(({ log }) => hasLogPrefix(log, prefix))
const describeLog = (log: RaftLogTerms): string =>
  log.length === 0 ? 'an empty log' : `the log [${formatRaftLogTerms(log)}]`

export const describeLastLogEntry = (prefix: RaftLogTerms): string =>
  `the term ${getLastLogTerm(prefix)} entry at index ${prefix.length}`

export function explainElectability(parsed: RaftCase, candidate: RaftCaseServer): WorksheetAnswer {
  const { name, log, isDown } = candidate
  if (isDown)
    return {
      statement: `${name} cannot win`,
      verdict: 'no',
      reason: `${name} is down, so it neither starts an election nor votes.`,
    }
  const majority = getMajoritySize(parsed.servers.length)
  const voters = getVoters(parsed, candidate)
  const refusers = parsed.servers.filter((server) => !server.isDown && !voters.includes(server))
  const higher = refusers.filter((server) => getLastLogTerm(server.log) > getLastLogTerm(log))
  const longer = refusers.filter((server) => !higher.includes(server))
  const down = parsed.servers.filter((server) => server.isDown)
  const sources = joinWithAnd(['itself', ...voters.filter((voter) => voter !== candidate).map((voter) => voter.name)])
  const sentences = [
    log.length === 0 ? 'Its log is empty.' : `Its last entry has term ${getLastLogTerm(log)} and index ${log.length}.`,
    `It needs ${countVotes(majority)} and gets ${voters.length}, from ${sources}.`,
    higher.length > 0 &&
      `${listServers(higher)} ${pickForm(higher, 'refuses: its last term is', 'refuse: their last terms are')} higher.`,
    longer.length > 0 &&
      `${listServers(longer)} ${pickForm(longer, 'refuses: it has', 'refuse: they have')} the same last term and a longer log.`,
    down.length > 0 && `${listServers(down)} ${pickForm(down, 'is', 'are')} down.`,
  ]
  const canWin = voters.length >= majority
  return {
    statement: `${name} ${canWin ? 'can' : 'cannot'} win`,
    verdict: canWin ? 'yes' : 'no',
    reason: sentences.filter(Boolean).join(' '),
  }
}

function describeWin(parsed: RaftCase, { leader, voters }: RaftExecutionTerm): string {
  const support =
    voters.length === 0
      ? 'its own vote'
      : `the ${pickForm(voters, 'vote', 'votes')} of ${listPositions(parsed, voters)}`
  return `${listPositions(parsed, [leader])} wins with ${support}`
}

const describeCopies = (parsed: RaftCase, { copies }: RaftExecutionTerm): string =>
  joinWithAnd(
    Array.from(
      groupBy(copies, ({ length }) => length),
      ([length, group]) =>
        `up to index ${length} to ${listPositions(
          parsed,
          group.map(({ server }) => server),
        )}`,
    ),
  )

export function explainOverwrite(parsed: RaftCase, { prefix, elections }: RaftEntryOverwrite): string {
  const holders = getHolders(parsed, prefix)
  const steps = elections.map((election, position) => {
    const win = `${position === 0 ? 'Suppose that' : 'Then'} ${describeWin(parsed, election)}`
    if (position === elections.length - 1) return `${win}. This leader does not have the entry and can overwrite it.`
    const results = election.copies.map(
      ({ server, length }) =>
        `${listPositions(parsed, [server])} has [${formatRaftLogTerms(election.log.slice(0, length))}]`,
    )
    return `${win}, replicates its log ${describeCopies(parsed, election)}, and crashes. Now ${joinWithAnd(results)}.`
  })
  return [
    `${listServers(holders)} ${pickForm(holders, 'has', 'have')} ${describeLastLogEntry(prefix)}.`,
    ...steps,
  ].join(' ')
}

export function explainSafePrefix(parsed: RaftCase, safe: RaftLogTerms): string {
  if (safe.length === 0) return 'No entry is in the log of every possible future leader.'
  const holders = getHolders(parsed, safe)
  const entry = describeLastLogEntry(safe)
  if (holders.length === parsed.servers.length)
    return `Every server has ${entry} and all entries before it, so every future leader has them too.`
  const rivals = parsed.servers.filter(
    (server) => !holders.includes(server) && compareLogRecency(server.log, safe) >= 0,
  )
  const start = `${listServers(holders)} ${pickForm(holders, 'has', 'have')} ${entry}, so every majority includes a server with that entry.`
  return rivals.length === 0
    ? `${start} Every log without the entry is less up to date, so a server with the entry votes only for a candidate that also has it.`
    : `${start} ${listServers(rivals)} ${pickForm(rivals, 'lacks', 'lack')} the entry, but too many other logs are more up to date, and no sequence of elections and partial replications changes that.`
}

function explainDefect({ servers }: RaftCase, { rule, entries }: RaftLogDefect): string {
  const [a, b, c] = entries.map(([server, at]) => ({
    name: servers[server]?.name,
    index: at + 1,
    term: servers[server]?.log[at],
  }))
  switch (rule) {
    case 'hole':
      return `${a?.name} has no entry at index ${a?.index}, but has a later one. A follower accepts an entry only if it has the preceding entry.`
    case 'decreasing-terms':
      return `In ${a?.name}’s log, term ${b?.term} at index ${b?.index} follows term ${a?.term}. Terms in a log never decrease.`
    case 'log-matching':
      return `${a?.name} and ${b?.name} both have term ${a?.term} at index ${a?.index}, but differ at index ${c?.index}. By Log Matching, two logs with the same entry are identical up to it.`
    case 'two-starts':
      return `Term ${a?.term} starts at index ${a?.index} in ${a?.name}’s log and at index ${b?.index} in ${b?.name}’s log. A term has one leader, so its first entry has the same index in every log.`
  }
}

function explainPossibility(
  parsed: RaftCase,
  { fields, evidence: { defect, history } }: RaftSolution,
): WorksheetAnswer[] {
  const impossible = { statement: 'These logs cannot occur together', verdict: 'no' } as const
  if (defect) return [{ ...impossible, reason: explainDefect(parsed, defect) }]
  if (!history) {
    const reason =
      'The logs have no hole or decreasing term and satisfy Log Matching, but the search for an execution gave up.'
    return [{ statement: 'It is undecided whether these logs can occur', verdict: 'undecided', reason }]
  }
  if (!history.isPossible) {
    const term = history.blockedTerm ?? 0
    const base = parsed.servers.find(({ log }) => log.includes(term))?.log.filter((other) => other < term)
    const { refusers } = history
    const obstacle = refusers
      ? `${listPositions(parsed, refusers)} ${pickForm(refusers, 'has a more up-to-date log', 'have more up-to-date logs')} from earlier terms, and there is no later term. Too few servers remain for ${countVotes(fields.majority)}.`
      : `In every execution that creates and keeps the entries of the earlier terms, no server with that log can get ${countVotes(fields.majority)}.`
    const reason = base
      ? `The leader of term ${term} must have won with ${describeLog(base)}. ${obstacle}`
      : `Each term in the logs can have a leader, but no sequence of elections and replications up to term ${getRaftTermLimit(parsed)} leaves every server with exactly its log.`
    return [{ ...impossible, reason }]
  }
  const steps = history.execution.map((step) => {
    const { term, log, added, copies } = step
    const indexes =
      added === 1 ? `an entry at index ${log.length}` : `entries at indexes ${log.length - added + 1} to ${log.length}`
    const replication = copies.length === 0 ? '' : ` It replicates its log ${describeCopies(parsed, step)}.`
    return `In term ${term}, ${describeWin(parsed, step)}${added === 0 ? '' : ` and appends ${indexes}`}.${replication}`
  })
  return [
    {
      statement: 'These logs can occur',
      verdict: 'yes',
      reason: steps.join(' ') || 'All servers start with empty logs.',
    },
  ]
}

function explainValidity({ servers }: RaftCase): WorksheetAnswer[] {
  const invalid = servers.filter(({ log }) => !isValidRaftLog(log))
  if (invalid.length === 0)
    return [
      { statement: 'Each log is valid by itself', verdict: 'yes', reason: 'No log has a hole or a decreasing term.' },
    ]
  return servers.map(({ name, log }) => {
    if (isValidRaftLog(log))
      return {
        statement: `${name}’s log is valid by itself`,
        verdict: 'yes',
        reason: 'It has no hole and no decreasing term.',
      }
    const at = log.findIndex((term, index) => term === MISSING_RAFT_ENTRY || term < (log[index - 1] ?? 0))
    const reason =
      log[at] === MISSING_RAFT_ENTRY
        ? `It has a hole at index ${at + 1}.`
        : `Term ${log[at]} at index ${at + 1} follows term ${log[at - 1]}.`
    return { statement: `${name}’s log is not valid`, verdict: 'no', reason }
  })
}

/** The first entry after the safe prefix is not safe in any log, so these versions need no search. */
function explainOtherVersions({ servers }: RaftCase, { prefix }: RaftEntryOverwrite): string[] {
  const others = servers.filter(({ log }) => log.length >= prefix.length && !hasLogPrefix(log, prefix))
  return Array.from(
    groupBy(others, ({ log }) => log[prefix.length - 1]),
    ([term, holders]) =>
      `The term ${term} entry at index ${prefix.length} on ${listServers(holders)} can also be overwritten, because a server without it can become the leader.`,
  )
}

function explainEntries(
  parsed: RaftCase,
  onMajority: RaftLogTerms,
  { fields, evidence }: RaftSolution,
): WorksheetAnswer[] {
  const { safe, majority } = fields
  const { overwrite } = evidence
  const holders = getHolders(parsed, onMajority)
  return [
    onMajority.length === 0
      ? {
          statement: 'No entry is on a majority',
          reason: `No entry is in ${majority} of the ${parsed.servers.length} logs.`,
        }
      : {
          statement: `Entries up to index ${onMajority.length} are on a majority`,
          reason: `${listServers(holders)} ${pickForm(holders, 'has', 'have')} [${formatRaftLogTerms(onMajority)}]. A majority is ${majority} of ${parsed.servers.length}.`,
        },
    safe
      ? {
          statement: safe.length === 0 ? 'No entry is safe' : `Entries up to index ${safe.length} are safe`,
          verdict: safe.length === 0 ? 'no' : 'yes',
          reason: explainSafePrefix(parsed, safe),
        }
      : {
          statement: 'It is undecided which entries are safe',
          verdict: 'undecided',
          reason: 'The search through future elections gave up.',
        },
    ...(overwrite
      ? [
          {
            statement: `Index ${overwrite.prefix.length} can still be overwritten`,
            verdict: 'no',
            reason: [explainOverwrite(parsed, overwrite), ...explainOtherVersions(parsed, overwrite)].join(' '),
          } as const,
        ]
      : []),
  ]
}

function explainSelection(
  parsed: RaftCase,
  { fields: { safe } }: RaftSolution,
  view: WorksheetViewState,
): WorksheetAnswerSection[] {
  const { server, index } = findRaftSelection(parsed, view['selected']) ?? {}
  if (!server) return []
  if (index === undefined) return [{ title: server.name, answers: [explainElectability(parsed, server)] }]
  if (!safe) return []
  const prefix = server.log.slice(0, index)
  const isSafe = hasLogPrefix(safe, prefix)
  const answer: WorksheetAnswer = {
    statement: `${server.name}’s entry at index ${index} is ${isSafe ? 'safe' : 'not safe'}`,
    verdict: isSafe ? 'yes' : 'no',
    reason: `It is stored on ${listServers(getHolders(parsed, prefix))}. ${isSafe ? 'Every possible future leader has it.' : 'A server without it can become the leader.'}`,
  }
  return [{ title: 'Selected entry', answers: [answer] }]
}

export function explainRaftCase(
  parsed: RaftCase,
  solution: RaftSolution,
  view: WorksheetViewState,
): WorksheetAnswerSection[] {
  const { onMajority } = solution.fields
  const logs = { title: 'Logs', answers: [...explainPossibility(parsed, solution), ...explainValidity(parsed)] }
  if (!onMajority) return [logs]
  return [
    ...explainSelection(parsed, solution, view),
    logs,
    { title: 'Next election', answers: parsed.servers.map((server) => explainElectability(parsed, server)) },
    { title: 'Safe entries', answers: explainEntries(parsed, onMajority, solution) },
  ]
}
