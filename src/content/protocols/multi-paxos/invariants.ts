import { chunkedListAt, chunkedListSlice, emptyChunkedList } from '../../../core/engine/chunked-list.ts'
import type { ChunkedList } from '../../../core/engine/chunked-list.ts'
import type { EngineEffect, Invariant, InvariantViolation, Metric, NodeId } from '../../../core/engine/protocol.ts'
import { electionSafetyInvariant } from '../../../core/protocol-kit/election-safety.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { counterMetric } from '../../../core/protocol-kit/counter-metric.ts'
import { ONLY_PLAIN_MULTI_PAXOS } from './definitions.ts'
import { NO_OP_SLOT_VALUE, formatPaxosSlotValue } from './log.ts'
import { setSparseListItem } from './sparse-list.ts'
import { isMultiPaxosLeader, type MultiPaxosNode, type MultiPaxosServerState } from './server-state.ts'

/** A value in a slot, and the servers that accepted or executed it. */
interface SlotFact {
  readonly slot: number
  readonly id: string
  readonly value: string
  readonly by: readonly NodeId[]
}

interface Acceptance extends SlotFact {
  readonly ballot: number
}

interface SlotHistory {
  readonly ballots: readonly Acceptance[]
  readonly chosen?: Acceptance
}

/** One list for each group. */
type ListsByGroup<T> = Readonly<Record<number, ChunkedList<T | null>>>

function getListItem<T>(lists: ListsByGroup<T>, group: number, position: number): T | undefined {
  const list = lists[group]
  return (list && chunkedListAt(list, position - 1)) ?? undefined
}

const setListItem = <T>(lists: ListsByGroup<T>, group: number, position: number, item: T): ListsByGroup<T> => ({
  ...lists,
  [group]: setSparseListItem(lists[group] ?? emptyChunkedList(), position, item),
})

const nameGroup = ({ groups, group }: MultiPaxosServerState): string => (groups.length > 0 ? ` of G${group}` : '')

/** Every acceptance of the run, including those that the acceptors have since overwritten or forgotten. */
interface AcceptanceHistory {
  readonly slots: ListsByGroup<SlotHistory>
  readonly chosenCount: number
  readonly noOpCount: number
  readonly conflict?: InvariantViolation
}

function addAcceptance(
  history: AcceptanceHistory,
  server: MultiPaxosServerState,
  accepted: Omit<Acceptance, 'by'>,
  isGivenAsChosen = false,
): AcceptanceHistory {
  const { self, group, members } = server
  const { slot, ballot, id, value } = accepted
  const { ballots = [], chosen } = getListItem(history.slots, group, slot) ?? {}
  const earlier = ballots.find((other) => other.ballot === ballot && other.id === id)
  if (chosen?.id === id || earlier?.by.includes(self)) return history
  const current = { slot, ballot, id, value, by: [...(earlier?.by ?? []), self] }
  const isChosen = isGivenAsChosen || current.by.length >= majorityOf(members.length)
  if (isChosen && chosen) {
    const describe = (one: Acceptance) => `${one.value} in ballot ${one.ballot} (accepted by ${one.by.join(', ')})`
    const why = `Two values are chosen for slot ${slot}${nameGroup(server)}: ${describe(chosen)} and ${describe(current)}.`
    const nodes = [...new Set([...chosen.by, ...current.by])]
    return { ...history, conflict: history.conflict ?? { why, nodes, entries: [`slot ${slot}`] } }
  }
  const updated: SlotHistory = isChosen
    ? { ballots, chosen: current }
    : { ballots: [...ballots.filter((other) => other !== earlier), current], ...(chosen && { chosen }) }
  return {
    ...history,
    slots: setListItem(history.slots, group, slot, updated),
    chosenCount: history.chosenCount + Number(isChosen),
    noOpCount: history.noOpCount + Number(isChosen && id === NO_OP_SLOT_VALUE.id),
  }
}

function startAcceptanceHistory(nodes: readonly MultiPaxosNode[]): AcceptanceHistory {
  let history: AcceptanceHistory = { slots: {}, chosenCount: 0, noOpCount: 0 }
  for (const { context } of nodes) {
    for (const [i, entry] of chunkedListSlice(context.log).entries()) {
      if (!entry) continue
      const accepted = {
        slot: i + 1,
        ballot: entry.ballot,
        id: entry.value.id,
        value: formatPaxosSlotValue(entry.value),
      }
      history = addAcceptance(history, context, accepted, entry.status === 'chosen')
    }
  }
  return history
}

const ACCEPTANCE_NOTES = ['accepts', 'proposes', 'adopts', 'fillsGap']

function trackAcceptances(history: AcceptanceHistory, { context }: MultiPaxosNode, effects: readonly EngineEffect[]) {
  let result = history
  for (const { type, params } of effects) {
    if (type === 'note' && ACCEPTANCE_NOTES.includes(params.note))
      result = addAcceptance(result, context, params.values as unknown as Acceptance)
  }
  return result
}

/** A value is chosen once a majority has accepted it in one ballot, whether or not any server knows that (§2.2). */
const oneValuePerSlot: Invariant<AcceptanceHistory, MultiPaxosServerState> = {
  id: 'one-value-per-slot',
  title: 'Agreement: at most one value is chosen per slot',
  start: startAcceptanceHistory,
  step(history, _event, _before, after, _config, effects = []) {
    const state = trackAcceptances(history, after, effects)
    return state.conflict ? { state, violation: state.conflict } : { state }
  },
}

const executedPrefixesAgree: Invariant<ListsByGroup<SlotFact>, MultiPaxosServerState> = {
  id: 'executed-prefixes-agree',
  title: 'All replicas execute the same values in the same order',
  start: () => ({}),
  step(sequences, _event, before, { id: self, context }, _config, effects = []) {
    if (context.executedCount === before.context.executedCount) return { state: sequences }
    let state = sequences
    for (const [i, values] of getNotesEmittedInStep({ effects }, 'executes', 'executesEarly').entries()) {
      const { slot, id, value } = values as unknown as SlotFact
      const position = before.context.executedCount + i + 1
      const first = getListItem(state, context.group, position)
      if (!first) state = setListItem(state, context.group, position, { slot, id, value, by: [self] })
      else if (first.id !== id) {
        const why = `As command number ${position}${nameGroup(context)}, ${first.by.join()} executed ${first.value} (slot ${first.slot}), but ${self} later executed ${value} (slot ${slot}).`
        return { state, violation: { why, nodes: [...new Set([...first.by, self])], entries: [`slot ${slot}`] } }
      }
    }
    return { state }
  },
}

/** The last slot that any server has seen chosen, and the longest prefix that any server has executed. */
interface ExecutionProgress {
  readonly chosen: number
  readonly by: NodeId
  readonly executed: number
}

/** Heartbeats keep a run from becoming idle, so a leader that has stopped at a gap counts as a violation. */
const chosenCommandsAreExecuted: Invariant<ExecutionProgress, MultiPaxosServerState> = {
  ...ONLY_PLAIN_MULTI_PAXOS,
  id: 'chosen-commands-execute',
  title: 'Liveness: every chosen command is executed',
  start: () => ({ chosen: 0, by: '', executed: 0 }),
  step(progress, _event, before, after, _config, effects = []) {
    const { log, firstUnchosen, nextSlot, proposals, executedCount } = after.context
    if (log === before.context.log && after.leaf === before.leaf) return { state: progress }
    const chosen = Math.max(
      progress.chosen,
      ...getNotesEmittedInStep({ effects }, 'chosen').map(({ slot }) => Number(slot)),
    )
    const by = chosen > progress.chosen ? after.id : progress.by
    const state = { chosen, by, executed: Math.max(progress.executed, firstUnchosen - 1) }
    const hasLaterCommand = firstUnchosen < nextSlot && executedCount < nextSlot - 1
    if (!isMultiPaxosLeader(after) || proposals.length > 0 || !hasLaterCommand) return { state }
    const why = `The leader, ${after.id}, proposes nothing for slot ${firstUnchosen}, so it cannot execute any later slot.`
    return { state, violation: { why, nodes: [after.id], entries: [`slot ${firstUnchosen}`] } }
  },
  findWaiting: ({ chosen, by, executed }) =>
    chosen > executed
      ? { why: `Slot ${chosen} is chosen, but no server has executed slot ${executed + 1} yet.`, nodes: [by] }
      : undefined,
}

/** Each group numbers its ballots separately. */
const oneLeaderPerBallot = electionSafetyInvariant<MultiPaxosServerState>({
  id: 'one-leader-per-ballot',
  title: 'At most one leader per ballot',
  verbPhrase: 'led ballot',
  prefix: 'ballot ',
  getClaimedTerm: (before, after) =>
    before.leaf !== after.leaf && isMultiPaxosLeader(after) && !isMultiPaxosLeader(before)
      ? `${after.context.promised}${nameGroup(after.context)}`
      : undefined,
})

export const multiPaxosLogInvariants = [
  oneValuePerSlot,
  executedPrefixesAgree,
  chosenCommandsAreExecuted,
  oneLeaderPerBallot,
]

const chosenSlotMetric = (
  id: string,
  title: string,
  count: 'chosenCount' | 'noOpCount',
): Metric<AcceptanceHistory, MultiPaxosServerState> => ({
  id,
  title,
  unit: 'slots',
  start: startAcceptanceHistory,
  step: (history, _event, _before, after, _config, effects = []) => trackAcceptances(history, after, effects),
  value: (history) => history[count],
})

const phase1Rounds = counterMetric<MultiPaxosServerState>({
  id: 'phase1Rounds',
  title: 'Rounds of phase 1',
  unit: 'rounds',
  step: (count, _event, before, after, _config, effects = []) =>
    before.context.promises === after.context.promises
      ? count
      : count + getNotesEmittedInStep({ effects }, 'prepares', 'preparesAgain').length,
})

export const multiPaxosLogMetrics = [
  chosenSlotMetric('slotsChosen', 'Slots chosen', 'chosenCount'),
  { ...chosenSlotMetric('noOps', 'No-ops chosen', 'noOpCount'), ...ONLY_PLAIN_MULTI_PAXOS },
  phase1Rounds,
]
