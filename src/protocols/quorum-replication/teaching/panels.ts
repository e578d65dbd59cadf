import {
  defineMessageCards,
  getNotesEmittedInStep,
  type MessageComplexity,
  type NodeState,
  type Notation,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableCell,
  type StateTableDefinition,
  type StateTableInput,
} from '#kit'
import type { State } from '../coordinator.ts'
import { DEFAULT_KEY, getTimestampSource, type Config, type Message, type NoteName, type On } from '../spec.ts'
import {
  findNewest,
  formatCopy,
  formatValue,
  formatVersion,
  isSameVersion,
  type VersionedValue,
} from '../versioned-values.ts'

const TIMESTAMPS = 'versionsFrom=client-clock,coordinator-clock'
const GAVE_UP = 'note:refuses | note:leavesOpen'
const WENT_ON = 'note:goesOnAlone | note:acknowledgesAlone'

/** Returns the coordinator's handlers, which run on a client or on a server, depending on the settings. */
function createCoordinatorText(role: 'client' | 'server') {
  const where = `${role === 'client' ? 'client ' : ''}only:coordination=${role}`
  const own = role === 'client' ? '' : ', with its own'
  const duplicates = '\n  ignore a duplicate request @ note:recognises rule:serve-once'
  const core = `
on read(x) or write(x, v)                      @ ${where} on:${role === 'client' ? 'op' : 'request'} show:operation${role === 'client' ? '' : duplicates}
  send get(x) to all N replicas                @ send:get
  for a write, skip get: put v with own highest + 1 as its version   @ line:ownVersion show:ownVersion only:versionsFrom=own-count
  for a write, skip get: put v with the client’s timestamp as its version   @ line:timestamp only:versionsFrom=client-clock
  for a write, skip get: put v with own wall-clock timestamp as its version   @ line:timestamp only:versionsFrom=coordinator-clock
collect the get replies${own}                  @ ${where} line:collectReplies
  count each replica only once                 @ line:duplicate show:duplicateReply rule:count-replicas-once
  if R replicas have replied                   @ line:hasReadQuorum
    read: pick the highest version             @ line:picked rule:newest-answers only:lists=replace
    read: pick the first reply                 @ line:picked only:!newest-answers only:lists=replace
    read: take the union of the lists          @ line:picked only:lists=join
    read: if fewer than W have it, write it back (ABD always does)   @ line:needsWriteBack only:repair=before-answer
    read: return the value                     @ line:returned
    write: version := (max(highest reply, own highest) + 1, own ID); ABD uses highest reply + 1   @ line:newVersion only:!${TIMESTAMPS}
    write: send put(x, v, version) to all      @ send:put set:counter only:!${TIMESTAMPS}
collect the put acks${own}                     @ ${where} line:collectAcks
  count each replica only once                 @ line:duplicate show:duplicateAck rule:count-replicas-once
  if W replicas have acknowledged              @ line:hasWriteQuorum
    return OK, or the value that was read      @ line:result
on timeout without a quorum                    @ ${where} ${GAVE_UP} | ${WENT_ON} show:timedOut
  give up; a partial write is not undone       @ ${GAVE_UP}
  go on with the replicas that responded       @ ${WENT_ON} only:withoutQuorum=answer` as const
  const extensions = `
after a read, put the newest version on the stale replicas   @ ${where} line:repaired only:repair=after-answer
periodically resend unanswered requests        @ ${where} note:asksAgain only:askAgainMs
add(x, e) writes the list it read, plus e      @ ${where} line:add
cas(x, a, b) writes b only if it read a        @ ${where} line:isExpected
add and cas also put their value with a timestamp   @ ${where} line:updateTimestamp only:${TIMESTAMPS}` as const
  return { core, extensions }
}

const onClient = createCoordinatorText('client')
const onServer = createCoordinatorText('server')

/** Follows Gifford 1979 and Dynamo. With majorities and write-back, it is the ABD algorithm. */
const text = `
# Coordinator${onClient.core}${onServer.core}

# Replica
on get(x), reply with value and version        @ on:get show:requested
on put(x, v, version)                          @ line:put
  if own version ≥ version, skip to the ack    @ line:isNotNewer rule:newest-stays only:lists=replace
  store (v, version)                           @ set:disk show:stored only:lists=replace
  store the union of the lists, or the newer value   @ show:stored only:lists=join
  write it to disk before the ack              @ set:disk rule:stored-before-ack
  reply with an ack

## Repair, retries and other operations${onClient.extensions}${onServer.extensions}
as coordinator, keep a hint for a replica that missed a put (Dynamo uses a stand-in replica)   @ line:hints only:handoffEveryMs
periodically put the hinted values again       @ on:handoffTimeout only:handoffEveryMs routine
on the replica’s ack, delete the hint          @ note:handedOff only:handoffEveryMs
periodically put all values on all replicas    @ on:scrubTimeout only:scrubEveryMs routine
acknowledge a background put that is not new   @ line:backgroundPut routine
a late response does not change the result     @ line:late routine
on start, load the stored versions             @ on:start routine
` as const

type Step<Type = string> = PseudocodeHandledEvent<State, On<Type>, NoteName>

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: (config: Config) => ({
    timing: getTimestampSource(config)
      ? `asynchronous, but writes keep their order only if the ${getTimestampSource(config)}s’ clocks agree`
      : 'asynchronous',
    links: 'may lose, duplicate and reorder messages',
    failures: `crash-recovery; a quorum needs R = ${config.readQuorum} or W = ${config.writeQuorum} replicas`,
  }),
  text,
  values: {
    operation({ event }: Step<'op' | 'request'>) {
      const { op, key = DEFAULT_KEY, value } = event.type === 'op' ? event.op : event.message
      return op === 'read' ? `read(${key})` : `${op}(${key}, ${String(value)})`
    },
    ownVersion: ({ after }: Step) => `version ${formatVersion({ number: after.counter, by: after.incarnation })}`,
    duplicateReply: ({ event }: Step<'got'>) => `${event.from} has already replied`,
    duplicateAck: ({ event }: Step<'kept'>) => `${event.from} has already acknowledged`,
    timedOut(step: Step) {
      const [note] = getNotesEmittedInStep(step, 'refuses', 'leavesOpen', 'goesOnAlone', 'acknowledgesAlone')
      return note && `${note['count']} of ${note['needed']} responses after ${note['waitedMs']} ms`
    },
    requested: ({ before, event }: Step<'get'>) => formatCopy(before.disk?.copies[event.message.key]),
    stored: ({ after, event }: Step<'put'>) => formatCopy(after.disk?.copies[event.message.key]),
  },
}

type Input = StateTableInput<State, Config>

const MAX_KEYS = 40
const MAX_COORDINATORS = 3

function getCopyCell(copy: VersionedValue | undefined, newest: VersionedValue | null): StateTableCell | null {
  if (!copy) return null
  const status = isSameVersion(copy.version, newest?.version) ? 'confirmed' : 'plain'
  return { text: formatValue(copy.value), detail: formatVersion(copy.version), status }
}

function getReplicaTable({ servers, nodes, config }: Input): StateTable {
  const stores = servers.map(({ context }) => context.disk?.copies ?? {})
  const stored = [...new Set(stores.flatMap((store) => Object.keys(store)))].toSorted().slice(-MAX_KEYS)
  const [task] = nodes.flatMap(({ state }) => Object.values((state.context as Partial<State>).tasks ?? {}))
  const keys = stored.length > 0 ? stored : [task?.key ?? DEFAULT_KEY]
  const newest = keys.map((key) => findNewest(stores.map((store) => store[key] ?? null)))
  const n = servers[0]?.context.members.length ?? 0
  return {
    title: `Replicas: N = ${n}, R = ${Math.min(n, config.readQuorum)}, W = ${Math.min(n, config.writeQuorum)}`,
    columns: keys.map((label) => ({ label, isSeries: true })),
    rows: servers.map(({ id }, row) => ({
      label: id,
      cells: keys.map((key, i) => getCopyCell(stores[row]?.[key], newest[i] ?? null)),
    })),
    legend: {
      confirmed: 'highest (version, writer) of all replicas',
      plain: getTimestampSource(config) ? 'lower version' : 'stale',
    },
  }
}

const formatResponders = (ids: readonly string[]): string =>
  ids.length > 3 ? `${ids.length} replicas` : ids.join(', ') || '–'

/** Lists the operations that are waiting for a quorum. Clients that coordinate keep their row while they are idle. */
function getOperationTable({ nodes, config }: Input): StateTable {
  const isByClient = config.coordination === 'client'
  const rows = nodes.flatMap(({ client, state }) => {
    if (client !== isByClient || state.role === 'newcomer') return []
    const { id, context } = state as NodeState<State>
    const active = Object.values(context.tasks).filter(({ phase }) => phase === 'gather' || phase === 'store')
    if (active.length === 0) return isByClient ? [{ label: id, cells: ['–', '–', '–'] }] : []
    return active.slice(0, 1).map(({ op, key, replies, acks }) => ({
      label: id,
      cells: [`${op} ${key}`, formatResponders(replies.map(({ from }) => from)), formatResponders(acks)],
    }))
  })
  const columns = ['operation', 'get replies', 'put acks'].map((label) => ({ label }))
  const title = rows.length > MAX_COORDINATORS ? `Coordinators: ${MAX_COORDINATORS} of ${rows.length}` : 'Coordinators'
  return { title, columns, rows: rows.slice(0, MAX_COORDINATORS) }
}

const getCopyFields = ({ key, stored }: { readonly key: string; readonly stored: VersionedValue | null }) => ({
  key,
  value: formatValue(stored?.value),
  version: stored ? formatVersion(stored.version) : 'none',
})

function getMessageCost({ servers: { length: n }, config }: Input, { formula }: Notation): MessageComplexity {
  const isByClient = config.coordination === 'client'
  const [term, remote] = isByClient ? ['N', n] : ['(N − 1)', n - 1]
  const each = formula(isByClient ? 'N' : 'N − 1', remote)
  const countPhases = (phases: number) => formula(`${2 * phases}${term}`, 2 * phases * remote)
  const readsVersion = config.versionsFrom === 'quorum'
  const writeBack = config.repair === 'before-answer' ? `, and up to ${countPhases(2)} if it writes back` : ''
  return {
    per: 'per write',
    byType: { ...(readsVersion && { get: each, got: each }), put: each, kept: each },
    total: countPhases(readsVersion ? 2 : 1),
    footnote: `Without faults, if ${isByClient ? 'the client' : 'a replica'} sends each phase to all replicas. A read takes ${countPhases(1)}${writeBack}.`,
  }
}

export const stateTables: StateTableDefinition = {
  messageCost: getMessageCost,
  tables: (input: Input) => [getReplicaTable(input), getOperationTable(input)].filter(({ rows }) => rows.length > 0),
  messageFields: defineMessageCards<Message>({
    get: ({ key }) => ({ key }),
    got: getCopyFields,
    put: getCopyFields,
    kept: ({ key, version }) => ({ key, version: formatVersion(version) }),
    response: ({ outcome, value, version }) => ({
      outcome,
      ...(value !== undefined && { value: formatValue(value) }),
      ...(version && { version: formatVersion(version) }),
    }),
  }),
}
