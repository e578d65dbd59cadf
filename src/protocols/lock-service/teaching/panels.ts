import {
  getMessagesSentInStep,
  getNotesEmittedInStep,
  microsToMs,
  type Config,
  type MessageCardField,
  type Micros,
  type NodeState,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableDefinition,
  type StateTableInput,
  type StateTableRow,
} from '#kit'
import type { ClientState } from '../client.ts'
import { getClientPhase } from '../protocol.ts'
import type { ServerState } from '../server.ts'
import { EXPIRY_NOTES, formatContents, getStorageServerId, type Message, type NoteName, type On } from '../spec.ts'

const EXPIRED = EXPIRY_NOTES.map((name) => `note:${name}`).join(' | ')

/** Follows Kleppmann's "How to do distributed locking". The lock-delay is from §2.4 of the Chubby paper. */
const text = `
# Client
on an edit, request the lock                      @ client do:startEdit
on a grant, read the file                         @ client do:onGranted
  send the token with the read                    @ show:ownToken rule:reads-carry-token
on the read reply, modify the contents            @ client do:startWork
then check the lease on its own clock             @ client on:workTimeout only:checksLease
  if it is still valid, go on                     @ line:isLeaseValid
  otherwise request the lock again                @ do:reacquireLock
send the write with the token                     @ client do:sendWrite show:ownToken
on an ack or rejection, release the lock          @ client do:finishEdit | client do:onRejection

# Lock service
on a request for the lock                         @ do:onAcquire
  if it is free and no client is ahead            @ line:isFree
    token += 1, start the lease                   @ show:newToken
    set its expiry time on the wall clock         @ show:expiryTime only:leaseClock=wall
    write the grant to disk                       @ rule:grants-on-disk
    reply with the token
  otherwise queue the client                      @ send:wait
on a release with the holder’s token              @ do:onRelease show:releasedToken
  free the lock
when the lease expires, free the lock             @ ${EXPIRED} show:expired only:!lockDelayMs
when the lease and then the lock-delay expire, free the lock   @ ${EXPIRED} show:expired only:lockDelayMs
on freeing it, notify the next client             @ send:free show:notified only:wake=next
on freeing it, notify all waiting clients         @ send:free show:notified only:wake=all

# Storage
on a read or write with a token                   @ do:readWithToken | do:write
  if token ≥ maxToken                             @ check:fencing
    raise maxToken to token, on disk              @ line:raised
    return the file, or overwrite it              @ show:served
  otherwise reject the request                    @ send:refused

## Retries, timeouts and plain reads
client, when notified or on a retry timeout, request the lock again   @ client do:requestLock
client, on timeout, release any lock and give up  @ client on:requestTimeout
client, on a read, skip the lock                  @ client do:readWithoutLock
storage, on a read without a token, return the file   @ do:read
storage, acknowledge a repeated write again       @ do:acknowledge
lock service, repeat the grant to its holder      @ do:repeatGrant
lock service, free the lock if its holder requests it for a new edit   @ line:replacesGrant
lock service, skip a notified client that does not request the lock in time   @ note:missedTurn only:wake=next
lock service, on start, load the last token and the locks from disk   @ on:start do:setLeaseTimer show:loaded routine
` as const

type Step<Type = string> = PseudocodeHandledEvent<ServerState, On<Type>, NoteName>

const formatClockTime = (time: Micros): string => `${(microsToMs(time) / 1000).toFixed(2)} s`

const values = {
  ownToken: ({ after }: PseudocodeHandledEvent<ClientState>) => `token ${after.task?.token}`,
  newToken: ({ after, event }: Step) => `token ${after.disk.token}, lease ${event.config.leaseMs} ms`,
  expiryTime: ({ after, event }: Step<'acquire'>) =>
    `it is ${formatClockTime(event.wall)}, expiry at ${formatClockTime(after.disk.locks[event.message.key]?.holder?.expiresAt ?? 0)}`,
  releasedToken: ({ event }: Step<'release'>) => `token ${event.message.token}`,
  expired: (step: Step) =>
    getNotesEmittedInStep(step, ...EXPIRY_NOTES)
      .map(({ client, token }) => `${client} has not released token ${token}`)
      .join('; '),
  notified: (step: Step) =>
    getMessagesSentInStep(step, 'free')
      .map(({ to }) => to)
      .join(', '),
  loaded: ({ after }: Step) => `the last token is ${after.disk.token}`,
  served: ({ event: { from, message } }: Step<'fetch' | 'store'>) =>
    `${from} ${message.type === 'fetch' ? 'reads' : 'writes'} ${message.key} with token ${message.token}`,
}

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: ({ leaseClock }: Config) => ({
    timing: `asynchronous; a client can be paused at any point, for any length of time${leaseClock === 'wall' ? '; the wall clock can jump' : ''}`,
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery; the lock service and the storage are not replicated',
  }),
  text,
  values,
}

// State tables

const MAX_NAMED_WAITERS = 3

function getLockServerRow({ id, context: { disk } }: NodeState<ServerState>, key: string): StateTableRow {
  const { holder, waiters = [] } = disk.locks[key] ?? {}
  const queue =
    waiters.length > MAX_NAMED_WAITERS ? `${waiters.length} clients` : waiters.map(({ client }) => client).join(', ')
  const expiry = holder?.monotonicExpiresAt === undefined ? '' : ` until ${formatClockTime(holder.expiresAt)}`
  return {
    label: id,
    cells: [
      { text: String(disk.token), detail: 'last issued' },
      {
        text: holder ? `held by ${holder.client}${expiry}` : 'free',
        ...(queue !== '' && { detail: `queue: ${queue}` }),
      },
    ],
  }
}

function getClientRow(client: NodeState<ClientState>, key: string): StateTableRow {
  const { id, up, context } = client
  if (up === 'down') return { label: id, cells: [null, null] }
  if (context.task && context.task.key !== key) return { label: id, cells: [null, `using ${context.task.key}`] }
  const token = context.task?.token
  return { label: id, cells: [token ? { text: String(token), status: 'plain' } : null, getClientPhase(client)] }
}

function getStorageRow({ id, context: { disk } }: NodeState<ServerState>, key: string): StateTableRow {
  const { maxToken = 0, entries = [] } = disk.files[key] ?? {}
  return {
    label: id,
    cells: [
      { text: String(maxToken), detail: 'maxToken' },
      { text: formatContents(entries), detail: 'contents' },
    ],
  }
}

/** Shows what each node knows about one lock: the selected client's, or else the first one. */
function getTokenTable({ servers, nodes, selected }: StateTableInput<ServerState>): StateTable {
  const clients = nodes.flatMap(({ client, state }) => (client ? (state as NodeState<ClientState>) : []))
  const [lockServer] = servers
  const key =
    clients.find(({ id }) => id === selected)?.context.task?.key ??
    Object.keys(lockServer?.context.disk.locks ?? {})[0] ??
    clients.find(({ context }) => context.task)?.context.task?.key ??
    'file'
  const storageId = getStorageServerId(lockServer?.context.kind === 'lockServer' ? lockServer.context.members : [], key)
  return {
    title: `Lock on “${key}”`,
    columns: [{ label: 'token' }, { label: 'state' }],
    rows: [
      ...(lockServer ? [getLockServerRow(lockServer, key)] : []),
      ...clients.map((client) => getClientRow(client, key)),
      ...servers.filter(({ id }) => id === storageId).map((storage) => getStorageRow(storage, key)),
    ],
    footnote: 'maxToken is the highest token that the storage has seen.',
  }
}

function getMessageFields(message: Message): readonly MessageCardField[] {
  const hasToken = message.type === 'fetch' ? message.shown : message.type !== 'contents'
  const fields = {
    key: message.key,
    ...('token' in message && hasToken && { token: message.token }),
    ...('entries' in message && { contents: formatContents(message.entries) }),
    ...('place' in message && { 'queue position': message.place }),
    ...('seen' in message && { maxToken: message.seen }),
  }
  return Object.entries(fields).map(([name, value]) => [name, String(value)])
}

export const stateTables: StateTableDefinition = {
  tables: (input: StateTableInput<ServerState>) => [getTokenTable(input)],
  messageFields: getMessageFields,
}
