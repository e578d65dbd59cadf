import * as v from 'valibot'
import { chunkedList, counter, flag, list, name, number, object, oneOf } from '#core/code-change/schemas.ts'
import { perServer, record, servers, type Changeable, type FieldSchemas } from '#core/code-change/schemas.ts'
import type { StateOf } from '#kit'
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

export const changeable: Changeable = {
  source,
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
