import type { EngineEffect, Micros } from '../../../../core/engine/protocol.ts'
import { highestReachedByMajority } from '../../../../core/protocol-kit/quorum.ts'
import { termAt } from '../log.ts'
import type { Log } from '../log.ts'
import { raft } from '../definitions.ts'
import type { Config, Server } from '../definitions.ts'
import { respond } from './reads.ts'
import { broadcast } from './replication.ts'
import { applyUpTo } from './servers.ts'
import type { Applied } from './servers.ts'

/** Figure 2, Rules for Servers: what a leader counts as committed. */

const { note, startTimer } = raft

/**
 * If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term == currentTerm: set commitIndex = N
 * (§5.3, §5.4). `log` and `matchIndex` are as they are by now.
 */
export function advanceCommitIndex(
  server: Server,
  log: Log,
  matchIndex: readonly number[],
  config: Config,
): Omit<Applied, 'answers'> {
  const { commitIndex, store, currentTerm, members } = server
  const needsMajority = config.rules['majority-to-commit']
  const index = needsMajority ? highestReachedByMajority(matchIndex) : log.length
  const term = termAt(log, index)
  if (index <= commitIndex || (config.rules['count-only-current-term'] && term !== currentTerm)) {
    return { commitIndex, store, effects: [] }
  }
  const applied = applyUpTo(server, log, index, config)
  const copies = matchIndex.filter((match) => match >= index).length
  const why = !needsMajority ? 'committedAlone' : term === currentTerm ? 'committed' : 'committedOlder'
  const told = note(why, { index, term, copies, size: members.length })
  return {
    commitIndex: index,
    store: applied.store,
    effects: [told, ...applied.effects, ...lastAnswers(applied.answers)],
  }
}

/** A client waits for one operation at a time, so of several answers only its last can matter. */
function lastAnswers(answers: Applied['answers']): readonly EngineEffect[] {
  if (answers.length < 2) return answers.map(tellClient)
  const lastOf = new Map(answers.map((told) => [told.client, told]))
  return [...lastOf.values()].map(tellClient)
}

const tellClient = ({ client, id, answer }: Applied['answers'][number]): EngineEffect => respond(client, id, answer)

// ------------------------------------------------------------- alone

export const isAlone = ({ members }: Server): boolean => members.length === 1

/**
 * A leader counts its own copy along with the others’, whose answers come later. One that is alone waits for nothing but its own
 * disk: it counts the copy in a step of its own, which never comes if the disk takes no more.
 */
export const withOwn = (server: Server, matchIndex: readonly number[], index: number): readonly number[] =>
  isAlone(server) ? matchIndex : matchIndex.with(server.place, index)

/** Sends what there is to send; alone, it brings the heartbeat forward to count what it has just stored. */
export const replicate = (server: Server, mono: Micros): readonly EngineEffect[] =>
  isAlone(server) ? [startTimer('heartbeat', 0)] : broadcast(server, mono)
