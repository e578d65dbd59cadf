import * as v from 'valibot'
import { clientValue, counter, flag, list, name, number, object, oneOf } from '#core/code-change/schemas.ts'
import { position, record, servers, type Changeable, type FieldSchemas } from '#core/code-change/schemas.ts'
import type { ServerState, State } from './nodes.ts'
import * as source from './nodes.ts?editable'

const epoch = counter
const membership = { epoch, chain: servers, full: position }
const updates = list(object({ index: position, id: name, key: name, value: clientValue, client: name }))

const node = {
  self: name,
  members: servers,
  disk: object({
    membership: object(membership),
    hist: updates,
    ackedIndex: position,
    isCurrent: flag,
    leaseHolder: v.nullable(name),
  }),
}

const server: FieldSchemas<ServerState> = {
  ...node,
  kind: oneOf('server'),
  sent: updates,
  leaseUntil: number,
  queryCount: counter,
}

const master: FieldSchemas<Exclude<State, ServerState>> = {
  ...node,
  kind: oneOf('master'),
  hasStarted: flag,
  lastSeenAt: record(number),
  grantedAt: number,
}

export const changeable: Changeable = {
  source,
  fields: { server, master },
  messages: {
    append: { epoch, after: position, updates, stored: position },
    stored: { epoch, index: position },
    beat: { askedAt: number, epoch, isCurrent: flag },
    lineup: { ...membership, askedAt: number, isLeased: flag },
  },
}
