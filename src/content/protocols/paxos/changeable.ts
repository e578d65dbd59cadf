import * as v from 'valibot'
import type { Fact } from '#core/code-change/facts.ts'
import { clientValue, list, name, number, object, perServer, servers } from '#core/code-change/schemas.ts'
import type { Changeable, FieldSchemas } from '#core/code-change/schemas.ts'
import { formatFlatValue } from '#kit'
import { formatProposal, type State } from './protocol.ts'
import * as source from './protocol.ts?editable'

const proposal = object({ n: number, value: clientValue })
const accepted = v.nullable(proposal)

const paxos: FieldSchemas<State> = {
  self: name,
  members: servers,
  disk: object({ promised: number, accepted, firstNumber: v.optional(number) }),
  waitingClients: list(object({ client: name, id: name })),
  preferredValue: clientValue,
  highestSeen: number,
  proposal: v.nullable(proposal),
  promises: perServer(object({ from: name, accepted })),
  acceptedBy: servers,
  chosen: v.nullable(object({ value: clientValue })),
}

const facts: readonly Fact<State>[] = [
  (before, after) =>
    after.proposal !== null && after.proposal.n !== before.proposal?.n && `starts proposal ${after.proposal.n}`,
  (_before, after, entered) => entered === 'proposing' && `proposes ${formatProposal(after.proposal)}`,
  (before, { disk }) => disk.promised !== before.disk.promised && `sets its promise to ${disk.promised}`,
  (before, { disk }) => {
    if (formatProposal(disk.accepted) === formatProposal(before.disk.accepted)) return false
    return disk.accepted ? `accepts ${formatProposal(disk.accepted)}` : 'forgets its accepted proposal'
  },
  (before, { chosen }) =>
    chosen !== null && chosen !== before.chosen && `treats ${formatFlatValue(chosen.value)} as chosen`,
]

export const changeable: Changeable = {
  source,
  facts,
  fields: { paxos },
  messages: {
    prepare: { n: number },
    promise: { n: number, accepted },
    accept: { proposal },
    accepted: { n: number },
    refuse: { n: number, promised: number },
    chosen: { value: clientValue },
  },
}
