import type { Micros, NodeState, Protocol, RunStepReducer } from '../protocol.ts'
import type { OperationRecord } from '../world.ts'

/**
 * Data that checkers read from the state of a server.
 *
 * - `writes`: the write requests that the server stores.
 * - `oneLog`: the same, for a checker that treats all stored writes of a server as one log.
 * - `wholeLog`: the same, for a checker that also assumes that every acknowledged write was stored, in order and with its key and value.
 * - `commits`: how many log entries are committed.
 * - `allCommits`: the same, for a checker that also assumes that acknowledged writes are counted as committed.
 * - `roles`: whether the server is a leader.
 * - `terms`: the term of a leader.
 */
export type DataRequirement = 'writes' | 'oneLog' | 'wholeLog' | 'commits' | 'allCommits' | 'roles' | 'terms'

export interface NodesAndClientHistory {
  readonly at: Micros
  readonly nodes: readonly NodeState[]
  readonly operations: readonly OperationRecord[]
}

/** Tracks whether a user's program keeps its data in a form that the checkers can read. */
export interface CheckabilityReducer<State = unknown> extends RunStepReducer<State> {
  /** True if the program tells `track()` which field holds its number of committed log entries. */
  readonly hasCommitCount: boolean
  /** Explains why checkers cannot read `data` from the program's state. Returns `undefined` if they can. */
  whyUnreadable(state: State, data: DataRequirement, run: NodesAndClientHistory): string | undefined
}

export interface UserProgramProtocol extends Protocol {
  readonly readability: CheckabilityReducer
}

/** Returns the reducer that tests if checkers can read a program's data. Undefined for built-in protocols. */
export const getCheckabilityReducer = (protocol: Protocol): CheckabilityReducer | undefined =>
  (protocol as Partial<UserProgramProtocol>).readability
