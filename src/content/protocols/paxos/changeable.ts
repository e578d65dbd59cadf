import * as v from 'valibot'
import { clientValue, list, name, number, object, perServer, servers } from '#core/code-change/schemas.ts'
import type { Changeable, FieldSchemas } from '#core/code-change/schemas.ts'
import type { State } from './protocol.ts'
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

export const changeable: Changeable = {
  source,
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
