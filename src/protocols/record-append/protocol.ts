import {
  formatFlatValue,
  counterMetric,
  createRowVisual,
  defineProtocol,
  defineSpec,
  getClientRoleDisplay,
  getOtherMembers,
  message,
  omit,
  ProtocolNode,
  serverOnlyMetric,
  setup,
  type ClientResponseMessage,
  type CollectionItem,
  type ConfigOf,
  type DefaultClientHooks,
  type DefaultClientState,
  type EventOf,
  type HandledNodeEvent,
  type Invariant,
  type InvariantViolation,
  type MessageOf,
  type Metric,
  type NodeId,
  type NodeRoleDisplay,
  type NodeState,
  type NoteNameOf,
  type ProtocolVisual,
  type ReplicaEntry,
  type StateOf,
  type Value,
} from '#kit'

/** A record in the file. `id` is chosen by the client and stays the same across retries. */
interface FileRecord {
  readonly id: string
  readonly value: Value
}

/** One replica of the file, by offset. `null` is a gap where no record has arrived. */
export type Replica = readonly (FileRecord | null)[]

/** The primary's request to write a record at the 1-based offset `place`, which is the same on all replicas. */
interface Put {
  readonly place: number
  readonly entry: FileRecord
}

export interface ReadResponse extends ClientResponseMessage {
  readonly file: Replica
}

const paper = 'Ghemawat, Gobioff & Leung 2003, The Google File System'

const spec = defineSpec({
  messages: {
    put: message<Put>('write', ({ place, entry }) => ({
      text: `${place}: ${formatFlatValue(entry.value)}`,
      routine: false,
      carries: [entry.id],
    })),
    stored: message<{ place: number }>('write ack', ({ place }) => `${place}: stored`),
  },
  timers: [],
  settings: {},
  safety: {
    'all-copies-first': {
      title: 'An append is acknowledged only after all replicas store it at the same offset',
      why: 'A client may read from a replica that is missing an acknowledged record.',
      source: `${paper}, §3.3`,
    },
    'readers-check': {
      title: 'Readers skip gaps and duplicate records',
      why: 'If a writer retries an append, readers may count the record twice.',
      source: `${paper}, §2.7.2`,
    },
  },
  sentences: {
    places: '{client} appends {value}, and {node} assigns offset {place} to the record on all replicas.',
    leavesGap: '{node} has received no record for offset {place}, so it leaves a gap there.',
    doesNotWait:
      '{node} stores {value} at offset {place} and sends {client} an OK without waiting for the other replicas.',
    done: 'All replicas have stored {value} at offset {place}, so {node} sends {client} an OK.',
  },
})

type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type On<Type> = EventOf<typeof spec, Type>
export type State = StateOf<Chunkserver>

/** Stores one replica of the file. The first member is the primary, and the others are secondaries. */
class Chunkserver extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly members = this.boot.members
  disk = (this.boot.disk as { readonly file: Replica } | undefined) ?? { file: [] }

  isRead({ message: { op } }: On<'request'>) {
    return op === 'read'
  }

  onRead({ from, message: { id } }: On<'request'>) {
    const { file } = this.disk
    const value = file.map((entry) => (entry === null ? '–' : String(entry.value))).join(' ')
    const response: ReadResponse = { type: 'response', id, outcome: 'ok', value, file }
    this.send(from, response)
  }
}

const onRead = { guard: 'isRead', actions: 'onRead' } as const

interface PendingAppend {
  readonly offset: number
  readonly id: string
  readonly client: NodeId
  /** The secondaries that have not acknowledged the record yet. */
  readonly awaiting: readonly NodeId[]
}

class Primary extends Chunkserver {
  pending: readonly PendingAppend[] = []

  /**
   * Appends a record at the next offset and forwards it to the secondaries (§3.3). The primary does not deduplicate:
   * every retry gets a new offset, and earlier attempts stay in the replicas that they reached.
   */
  onAppend({ from: client, message: { id, value = null } }: On<'request'>) {
    const entry = { id, value }
    this.disk = { file: [...this.disk.file, entry] }
    const offset = this.disk.file.length
    this.note('places', { client, value: formatFlatValue(value), place: offset })
    this.sendToOthers({ type: 'put', place: offset, entry })
    const append = { offset, id, client, awaiting: getOtherMembers(this) }
    if (this.rule('all-copies-first')) this.finishOrWait(append)
    else this.acknowledge(append)
  }

  onWriteAck({ from, message: { place } }: On<'stored'>) {
    const append = this.pending.find(({ offset }) => offset === place)
    if (append) this.finishOrWait({ ...append, awaiting: append.awaiting.filter((other) => other !== from) })
  }

  private finishOrWait(append: PendingAppend) {
    const { offset, awaiting } = append
    const isDone = this.check('allDone', awaiting.length === 0, () => {
      if (awaiting.length === 0) return `offset ${offset} is on every replica`
      return `offset ${offset}: no ack from ${awaiting.length > 5 ? `${awaiting.length} secondaries` : awaiting.join(', ')}`
    })
    if (isDone) this.acknowledge(append)
    else this.pending = [...this.pending.filter((other) => other.offset !== offset), append]
  }

  /** Acknowledges an append to its client, and drops other pending attempts for the same record. */
  private acknowledge({ offset, id, client, awaiting }: PendingAppend) {
    const value = formatFlatValue(this.disk.file[offset - 1]?.value ?? null)
    this.pending = this.pending.filter((other) => other.id !== id)
    this.note(awaiting.length === 0 ? 'done' : 'doesNotWait', { value, place: offset, client })
    this.send(client, { type: 'response', id, outcome: 'ok' })
  }

  hasPendingAppends() {
    return this.pending.length > 0
  }

  hasNoPendingAppends() {
    return !this.hasPendingAppends()
  }
}

const primary = setup(spec, Primary).createMachine({
  id: 'primary',
  initial: 'idle',
  on: { request: [onRead, { actions: 'onAppend' }] },
  states: {
    idle: { always: { guard: 'hasPendingAppends', target: 'replicating' } },
    replicating: {
      on: { stored: { actions: 'onWriteAck' } },
      always: { guard: 'hasNoPendingAppends', target: 'idle' },
    },
  },
})

class Secondary extends Chunkserver {
  /** Writes a record at the offset chosen by the primary, leaving gaps for earlier records that have not arrived. */
  onWrite({ from, message: { place, entry } }: On<'put'>) {
    const { file } = this.disk
    if (!file[place - 1]) {
      const gaps = Array.from({ length: place - 1 - file.length }, (_, i) => file.length + i + 1)
      for (const gap of gaps) this.note('leavesGap', { place: gap })
      const padded = [...file, ...gaps.map(() => null)]
      this.disk = { file: [...padded.slice(0, place - 1), entry, ...padded.slice(place)] }
    }
    this.send(from, { type: 'stored', place })
  }

  redirectToPrimary({ from, message: { id } }: On<'request'>) {
    this.send(from, { type: 'redirect', id, leader: this.members[0] ?? this.self })
  }
}

const secondary = setup(spec, Secondary).createMachine({
  id: 'secondary',
  initial: 'running',
  states: { running: { on: { put: { actions: 'onWrite' }, request: [onRead, { actions: 'redirectToPrimary' }] } } },
})

// The reader

/** A client's summary of the replica that it last read. */
export interface ReadSummary {
  readonly recordCount: number
  /** How many of the counted records were really gaps or duplicates in the file. */
  readonly invalidCount: number
  /** The record ids that the client had to remember to detect duplicates. */
  readonly seenIds: readonly string[]
}

/** A client that counts the records in a file, skipping gaps and duplicates (GFS §2.7.2). */
const reader: DefaultClientHooks<ReadSummary | null, ReadResponse, Config> = {
  memory: null,
  onResponse(memory, { op }, { file }, { config }) {
    if (op !== 'read') return memory
    const ids = new Set(file.flatMap((entry) => entry?.id ?? []))
    return config.rules['readers-check']
      ? { recordCount: ids.size, invalidCount: 0, seenIds: [...ids] }
      : { recordCount: file.length, invalidCount: file.length - ids.size, seenIds: [] }
  },
}

// Invariants and metrics

interface AckedRecord {
  readonly id: string
  readonly value: Value
  readonly writer: NodeId
}

/** The summary of a read, plus the previously acknowledged records that it missed. */
interface ReadCheck extends ReadSummary {
  readonly missed: readonly AckedRecord[]
}

interface ClientHistory {
  readonly acked: readonly AckedRecord[]
  /** The records that had been acknowledged when each client started its current operation. */
  readonly ackedAtCall: Readonly<Record<NodeId, readonly AckedRecord[]>>
  readonly lastRead: ReadCheck | null
}

const emptyHistory: ClientHistory = { acked: [], ackedAtCall: {}, lastRead: null }

const isClient = (node: NodeState): node is NodeState<DefaultClientState> => node.role === 'client'

function updateHistory(
  history: ClientHistory,
  event: HandledNodeEvent,
  before: NodeState,
  after: NodeState,
): ClientHistory {
  if (!isClient(before) || !isClient(after)) return history
  if (event.type === 'op') return { ...history, ackedAtCall: { ...history.ackedAtCall, [after.id]: history.acked } }
  const op = before.context.pending?.op
  const response = event.message as ClientResponseMessage
  if (event.type !== 'response' || response.id !== op?.id) return history
  if (op.op === 'read') {
    const ids = new Set((response as ReadResponse).file.map((entry) => entry?.id))
    const missed = (history.ackedAtCall[after.id] ?? []).filter(({ id }) => !ids.has(id))
    return { ...history, lastRead: { ...(after.context.memory as ReadSummary), missed } }
  }
  if (response.outcome !== 'ok') return history
  return { ...history, acked: [...history.acked, { id: op.id, value: op.value ?? null, writer: after.id }] }
}

const isServer = (node: NodeState): node is NodeState<State> => node.role !== 'client'

interface ReplicaState {
  readonly files: Readonly<Record<NodeId, Replica>>
  readonly history: ClientHistory
}

const hasRecord = (file: Replica | undefined, id: string): boolean => file?.some((entry) => entry?.id === id) ?? false

/** Checks that every record whose append was acknowledged is on every replica (GFS §2.7.1). */
const acknowledgedEverywhere: Invariant<ReplicaState> = {
  id: 'acknowledged-everywhere',
  title: 'At-least-once append: every acknowledged record is on every replica',
  reportsLatest: true,
  start: (nodes) => ({
    files: Object.fromEntries(nodes.filter(isServer).map(({ id, context }) => [id, context.disk.file])),
    history: emptyHistory,
  }),
  step(previous, event, before, after) {
    if (after.byzantine) return { state: { ...previous, files: omit(previous.files, after.id) } }
    const state = isServer(after)
      ? withFile(previous, after)
      : withHistory(previous, updateHistory(previous.history, event, before, after))
    const { acked } = state.history
    if (acked !== previous.history.acked) return { state, ...checkReplicas(state, acked.at(-1)) }
    if (state.files === previous.files) return { state }
    // A message only adds to a replica, but other replicas may still lack the record that it carries.
    const received = (event.message as Partial<Put> | undefined)?.entry
    const record = acked.find(({ id }) => id === received?.id)
    if (event.message !== undefined) return { state, ...checkReplicas(state, record) }
    const lost = acked.find(
      ({ id }) => hasRecord(previous.files[after.id], id) && !hasRecord(state.files[after.id], id),
    )
    return { state, ...(lost && missingRecord(lost, after.id, 'lost the record')) }
  },
  isResolved: ({ nodes: [node = ''], entries: [id = ''] = [] }, _before, _after, { files }) =>
    hasRecord(files[node], id),
}

const withHistory = (state: ReplicaState, history: ClientHistory): ReplicaState =>
  history === state.history ? state : { ...state, history }

const withFile = (state: ReplicaState, { id, context: { disk } }: NodeState<State>): ReplicaState =>
  disk.file === state.files[id] ? state : { ...state, files: { ...state.files, [id]: disk.file } }

type CheckOutcome = { readonly violation?: InvariantViolation }

function checkReplicas({ files }: ReplicaState, record: AckedRecord | undefined): CheckOutcome {
  if (record === undefined) return {}
  const node = Object.keys(files).find((id) => !hasRecord(files[id], record.id))
  return node === undefined ? {} : missingRecord(record, node, 'did not have the record')
}

const missingRecord = ({ id, value, writer }: AckedRecord, node: NodeId, reason: string): CheckOutcome => ({
  violation: {
    why: `${writer}’s append of ${formatFlatValue(value)} was acknowledged, but ${node} ${reason}.`,
    nodes: [node],
    entries: [id],
    halves: [
      { node: writer, text: `got OK for ${formatFlatValue(value)}` },
      { node, text: `lacked ${formatFlatValue(value)}` },
    ],
  },
})

/** If more records than this are missing, a violation reports only their number. */
const MAX_LISTED = 3

function describeRead({ recordCount, invalidCount, missed }: ReadCheck): string {
  const names =
    missed.length > MAX_LISTED ? missed.length : missed.map(({ value }) => formatFlatValue(value)).join(', ')
  return [
    `counted ${recordCount} record${recordCount === 1 ? '' : 's'}.`,
    ...(invalidCount > 0 ? [`Gaps and duplicates counted as records: ${invalidCount}.`] : []),
    ...(missed.length > 0 ? [`Missing records: ${names}.`] : []),
  ].join(' ')
}

const countErrors = ({ invalidCount, missed }: ReadCheck): number => invalidCount + missed.length

const countedOnce: Invariant<ClientHistory> = {
  id: 'counted-once',
  title: 'Exactly-once reads: a reader counts every record exactly once',
  of: 'read',
  start: () => emptyHistory,
  step(previous, event, before, after) {
    const state = updateHistory(previous, event, before, after)
    if (state.lastRead === null || state.lastRead === previous.lastRead || countErrors(state.lastRead) === 0)
      return { state }

    const { invalidCount, missed } = state.lastRead
    const halves = [
      { node: after.id, text: 'miscounted the records', detail: `${invalidCount} extra, ${missed.length} missing` },
    ]
    return { state, violation: { why: `${after.id} ${describeRead(state.lastRead)}`, nodes: [after.id], halves } }
  },
}

const lastReadMetric = (
  id: string,
  title: string,
  unit: string,
  measure: (count: ReadCheck) => number,
): Metric<ClientHistory> => ({
  id,
  title,
  unit,
  of: 'read',
  start: () => emptyHistory,
  step: updateHistory,
  value: ({ lastRead }) => lastRead && measure(lastRead),
})

/** The highest number of occurrences of one record in one replica. */
const maxOccurrences = counterMetric<State>({
  id: 'mostOften',
  title: 'Maximum occurrences of a record on one replica',
  unit: 'times',
  step(max, _event, before, { context }) {
    const { file } = context.disk
    const last = file.at(-1)
    if (file === before.context.disk.file || !last) return max
    return Math.max(max, file.filter((entry) => entry?.id === last.id).length)
  },
})

const metrics = [
  lastReadMetric('counted', 'Records counted', 'records', ({ recordCount }) => recordCount),
  lastReadMetric('countedWrong', 'Records miscounted in the latest read', 'errors', countErrors),
  lastReadMetric('idsRemembered', 'Record IDs tracked by the reader', 'IDs', ({ seenIds }) => seenIds.length),
  serverOnlyMetric(maxOccurrences),
]

const replica = ({ context: { disk } }: NodeState<State>): readonly ReplicaEntry[] =>
  disk.file.flatMap((record, i) =>
    record ? { key: `offset ${i + 1}`, value: record.value, op: record.id, state: 'committed' } : [],
  )

// Views

const visuals = ({ context: { disk } }: NodeState<State>): readonly ProtocolVisual[] => [
  createRowVisual(
    'log',
    'File',
    disk.file.map((entry, i): CollectionItem => {
      const at = i + 1
      if (entry === null)
        return { at, text: '–', state: 'empty', description: `No record has arrived for offset ${at}.` }
      const text = formatFlatValue(entry.value)
      return { at, text, description: `Record ${text} at offset ${at}.`, op: entry.id }
    }),
  ),
]

function clientView(node: NodeState): NodeRoleDisplay {
  const summary = (node.context as DefaultClientState).memory as ReadSummary | null
  if (summary === null) return getClientRoleDisplay(node)
  return {
    ...getClientRoleDisplay(node),
    badge: `count: ${summary.recordCount}`,
    isBadgeError: summary.invalidCount > 0,
  }
}

/**
 * At-least-once record append (Ghemawat, Gobioff & Leung 2003, "The Google File System"). In GFS the primary reports
 * replica failures to the client, and the master can replace the primary. Here the client times out, and the primary is
 * fixed.
 */
export const protocol = defineProtocol(
  spec,
  { machines: [primary, secondary], select: ({ self, members }) => (self === members[0] ? primary : secondary) },
  {
    id: 'record-append',
    version: 1,
    title: 'Record append (GFS)',
    positionFields: ['place'],
    leaderTitle: null,
    operations: [
      {
        op: 'append',
        label: 'Append a record',
        by: 'client',
        takes: ['value'],
        defaults: { value: null },
        semantics: 'append',
        template: 'append {value}',
      },
      {
        op: 'read',
        label: 'Read the file',
        by: 'client',
        takes: [],
        changes: false,
        template: 'read the file',
        response: '{client} reads the file and gets {result}.',
      },
    ],
    client: reader,
    clientView,
    invariants: [acknowledgedEverywhere, countedOnce],
    progress: { needs: 'all', probe: { op: 'append', value: 'z' } },
    metrics,
    view: ({ leaf }) =>
      leaf.machine === primary ? { kind: 'leader', label: 'PRIMARY' } : { kind: 'follower', label: 'secondary' },
    label: (sent) =>
      sent.type === 'request' && sent.op === 'append'
        ? { text: `append ${formatFlatValue(sent.value)}`, routine: false, carries: [sent.id] }
        : undefined,
    visuals,
    keepsLog: true,
    replica,
    replicates: false,
    disclaimers: () => ({ 'no-duplicate-effects': 'because the primary appends a repeated request again' }),
    whenDiskIsFull: 'refuse',
  },
)
