import * as v from 'valibot'
import type { Fact } from '#core/code-change/facts.ts'
import { chunkedList, counter, flag, list, name, number, object, oneOf } from '#core/code-change/schemas.ts'
import { perServer, record, servers, type Changeable, type FieldSchemas } from '#core/code-change/schemas.ts'
import { chunkedListAt, chunkedListSharedLength, type ChunkedList, type StateOf } from '#kit'
import type { Coordinator, Participant } from './two-phase.ts'
import * as source from './two-phase.ts?editable'

const txn = counter
const onlyThreePhase = v.optional(v.never('missing in two-phase commit'))

const disk = object({
  lastTxn: txn,
  commits: chunkedList(object({ txn, id: name })),
  unackedCommits: list(object({ txn, banks: servers })),
  committedSerials: record(counter),
  preCommitted: onlyThreePhase,
  balance: number,
  prepared: v.nullable(object({ txn, change: number, others: servers, since: number, state: onlyThreePhase })),
  outcomes: chunkedList(object({ txn, change: number, committed: flag })),
})

const legs = perServer(object({ bank: name, change: number }))
const transfer = { id: name, client: name, session: name, serial: counter, legs }

const coordinator: FieldSchemas<StateOf<Coordinator>> = {
  kind: oneOf('coordinator'),
  self: name,
  banks: servers,
  disk,
  voting: v.nullable(object({ ...transfer, txn, yesVoters: servers })),
  queue: list(object(transfer)),
}

const participant: FieldSchemas<StateOf<Participant>> = {
  kind: oneOf('participant'),
  self: name,
  members: servers,
  coordinator: name,
  disk,
  blockedReaders: list(object({ id: name, client: name })),
}

type State = StateOf<Coordinator> | StateOf<Participant>

const getVotingTxn = (state: State) => (state.kind === 'coordinator' ? state.voting?.txn : undefined)

/** Returns the record that a step has added or replaced. */
const findNewRecord = <Item>(before: ChunkedList<Item>, after: ChunkedList<Item>): Item | undefined =>
  after.length < before.length ? undefined : chunkedListAt(after, chunkedListSharedLength(before, after))

const facts: readonly Fact<State>[] = [
  (before, after) => {
    const commit = findNewRecord(before.disk.commits, after.disk.commits)
    if (commit) return `records T${commit.txn} as committed`

    const ended = getVotingTxn(before)
    return ended !== undefined && ended !== getVotingTxn(after) && `ends the vote on T${ended}`
  },
  (before, after) => {
    const started = getVotingTxn(after)
    return started !== undefined && started !== getVotingTxn(before) && `starts the vote on T${started}`
  },
  (before, { disk: { prepared } }) =>
    prepared !== null && prepared.txn !== before.disk.prepared?.txn && `prepares T${prepared.txn}`,
  (before, after) => {
    const outcome = findNewRecord(before.disk.outcomes, after.disk.outcomes)
    return outcome !== undefined && `${outcome.committed ? 'commits' : 'aborts'} T${outcome.txn}`
  },
]

export const changeable: Changeable = {
  source,
  facts,
  settings: { algorithm: 'two-phase' },
  fields: { coordinator, participant },
  messages: {
    prepare: { txn, change: number, banks: servers },
    vote: { txn, yes: flag },
    verdict: { txn, commit: flag },
    done: { txn },
    inquiry: { txn },
  },
}
