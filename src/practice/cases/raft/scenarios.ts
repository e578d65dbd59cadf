import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { getMajoritySize } from '../quorums.ts'
import { serverIndexToNodeId } from '../servers.ts'
import { createPracticeScenario } from '../practice-scenario.ts'
import { describeLastLogEntry } from './explain.ts'
import { getCommonPrefixLength } from './logs.ts'
import { getHighestEntryTerm, type RaftCase, type RaftCaseServer } from './notation.ts'
import { getVoters, type RaftEntryOverwrite } from './solve.ts'

const START_MS = 5
const DELAY_MS = 10
const ROUND_TRIP_MS = 2 * DELAY_MS

/** The timeouts are longer than the run, so the script decides which servers start elections. */
const createLogScenario = (parsed: RaftCase) =>
  ({
    protocol: 'raft',
    nodes: parsed.servers.map(({ name, log }, position) => ({
      id: serverIndexToNodeId(position),
      name,
      // The stage draws only entries with a command, so each entry writes its term.
      disk: {
        term: parsed.term ?? getHighestEntryTerm(parsed),
        log: log.map((term) => ({ term, key: 'x', value: term })),
      },
    })),
    knobs: { electionTimeoutMs: [20_000, 30_000], heartbeatMs: 10_000 },
    network: { delayMs: [DELAY_MS, DELAY_MS] },
    stage: { table: 'wide', wraps: true },
  }) as const

const startElection = (atMs: number, server: number): Intervention => ({
  atMs,
  do: 'timeout',
  node: serverIndexToNodeId(server),
  timer: 'election',
})

/** The time for the votes, and for the leader to step back through its whole log and replicate it. */
const getTermDurationMs = (logLength: number): number => (logLength + 3) * ROUND_TRIP_MS

export function toElectionScenario(parsed: RaftCase, candidate: RaftCaseServer): Scenario {
  const { servers } = parsed
  const { name, log } = candidate
  const votes = getVoters(parsed, candidate).length
  const majority = getMajoritySize(servers.length)
  const result =
    votes >= majority
      ? 'It becomes the leader, appends a no-op entry and replicates its log.'
      : 'It does not become the leader.'
  return createPracticeScenario({
    ...createLogScenario(parsed),
    title: `Raft: ${name} starts an election`,
    question: `Can ${name} become the leader?`,
    endMs: START_MS + getTermDurationMs(votes >= majority ? log.length : 0),
    script: [
      ...servers.flatMap(({ isDown }, server): Intervention[] =>
        isDown ? [{ atMs: 0, do: 'crash', node: serverIndexToNodeId(server) }] : [],
      ),
      startElection(START_MS, servers.indexOf(candidate)),
    ],
    beats: [
      {
        atMs: 0,
        say: `Each entry sets x to its term. ${name} starts an election. A server with a more up-to-date log refuses.`,
      },
      {
        atMs: START_MS + ROUND_TRIP_MS,
        say: `${name} gets ${votes} of ${servers.length} votes and needs ${majority}. ${result}`,
      },
    ],
  })
}

/**
 * Plays the elections of an overwrite. Before the last one, each leader appends no no-op and sends one entry per
 * message, and its link to a follower is cut when the follower has the planned prefix.
 */
export function toOverwriteScenario(parsed: RaftCase, { prefix, elections }: RaftEntryOverwrite): Scenario {
  const base = createLogScenario(parsed)
  const entry = describeLastLogEntry(prefix)
  const script: Intervention[] = []
  const beats: { atMs: number; say: string }[] = []
  let atMs = START_MS
  let name = ''
  for (const [position, { leader, log, copies }] of elections.entries()) {
    const from = serverIndexToNodeId(leader)
    name = parsed.servers[leader]?.name ?? ''
    if (position === elections.length - 1) {
      if (position > 0)
        script.push(
          { atMs, do: 'set', rule: 'noop-on-election', on: true },
          { atMs, do: 'set', knob: 'maxEntriesPerMessage', value: 64 },
        )
      script.push(startElection(atMs, leader))
      beats.push({ atMs: position === 0 ? 0 : atMs, say: `${name} starts an election. It does not have ${entry}.` })
      beats.push({
        atMs: atMs + ROUND_TRIP_MS,
        say: `${name} is the leader. Watch index ${prefix.length} in the other logs.`,
      })
      atMs += getTermDurationMs(log.length)
      break
    }
    script.push(startElection(atMs, leader))
    beats.push({
      atMs: position === 0 ? 0 : atMs,
      say: `${name} wins an election, replicates entries to some followers and crashes. Watch how their last terms change.`,
    })
    const cuts = parsed.servers.flatMap((_, server) => {
      if (server === leader) return []
      const copy = copies.find((candidate) => candidate.server === server)
      // After the votes, the leader steps back to the common prefix and then sends the entries, with a round trip for each.
      const roundTrips = copy ? log.length + copy.length - 2 * getCommonPrefixLength(log, copy.before) : 0
      const to = serverIndexToNodeId(server)
      return { atMs: atMs + roundTrips * ROUND_TRIP_MS + 1.5 * DELAY_MS, do: 'cut', from, to, oneWay: true } as const
    })
    const crashMs = Math.max(atMs + ROUND_TRIP_MS, ...cuts.map((cut) => cut.atMs)) + DELAY_MS
    script.push(...cuts.toSorted((a, b) => a.atMs - b.atMs), { atMs: crashMs, do: 'crash', node: from })
    script.push({ atMs: crashMs + ROUND_TRIP_MS, do: 'heal', all: true })
    atMs = crashMs + ROUND_TRIP_MS + DELAY_MS
  }
  return createPracticeScenario({
    ...base,
    ...(elections.length > 1 && { knobs: { ...base.knobs, maxEntriesPerMessage: 1 }, rulesOff: ['noop-on-election'] }),
    title: `Raft: ${name} overwrites ${entry}`,
    question: `Is ${entry} safe?`,
    endMs: atMs,
    script,
    beats,
  })
}
