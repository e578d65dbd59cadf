import {
  defineMessageCards,
  getNotesEmittedInStep,
  listLogIndexes,
  type DefaultClientState,
  type MessageCardField,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableCell,
  type StateTableDefinition,
  type StateTableInput,
} from '#kit'
import type { Message, NoteName, On, ReadResponse, ReadSummary, Replica, State } from '../protocol.ts'

/** Follows §3.3 and §2.7.2 of the GFS paper, for one chunk with a fixed primary. */
const text = `
# Writer
to append a record                                @ client op:append show:record
  give it a unique ID, send append(record)
on timeout without an OK                          @ client on:requestTimeout pending:append
  if retries are left, send it again              @ holds:if:hasRetries show:retries
  otherwise give up                               @ do:handleTimeout

# Primary
on start, the first server is the primary         @ on:start routine
on append(record), even if it is a retry          @ do:onAppend
  offset := the end of the file + 1               @ show:offset
  write the record at offset
  send write(offset, record) to all secondaries   @ send:put
on a write ack, mark its sender as done           @ do:onWriteAck set:pending show:acked
to complete an append                             @ do:onAppend | do:onWriteAck set:pending
  wait until all secondaries are done             @ line:allDone rule:all-copies-first
    send OK to the writer                         @ send:response

# Secondary
on write(offset, record)                          @ on:put
  pad the file up to offset                       @ note:leavesGap show:padded
  write the record at offset, unless it is already there   @ set:disk show:written
  send a write ack to the primary                 @ send:stored
on append, redirect to the primary                @ do:redirectToPrimary

# Reading
on read, any replica returns its file             @ do:onRead
on receiving the file, as reader                  @ client do:handleResponse pending:read
  skip padding and duplicate record IDs           @ show:skipped rule:readers-check
  count the records                               @ show:counted
`

type Step<Type> = PseudocodeHandledEvent<State, On<Type>, NoteName>
type ClientStep = PseudocodeHandledEvent<DefaultClientState, { readonly message: ReadResponse }>

const values = {
  record: ({ after }: ClientStep) => `record ${String(after.pending?.op.value ?? null)}`,
  retries: ({ before }: ClientStep) => `retries left: ${before.pending?.retriesLeft ?? 0}`,
  offset: ({ after, event }: Step<'request'>) => `${String(event.message.value)} gets offset ${after.disk.file.length}`,
  acked: ({ event }: Step<'stored'>) => `${event.from} has stored offset ${event.message.place}`,
  padded: (step: Step<'put'>) =>
    `no record for offset ${getNotesEmittedInStep(step, 'leavesGap')
      .map(({ place }) => String(place))
      .join(', ')}`,
  written: ({ event: { message } }: Step<'put'>) => `${String(message.entry.value)} at offset ${message.place}`,
  skipped({ after, event }: ClientStep) {
    const { file } = event.message
    const padding = file.filter((record) => record === null).length
    return `padding: ${padding}, duplicates: ${file.length - padding - (after.memory as ReadSummary).recordCount}`
  },
  counted: ({ after }: ClientStep) => `the count is ${(after.memory as ReadSummary).recordCount}`,
}

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: () => ({
    timing: 'asynchronous; the writer retries on a timeout (in GFS, the primary also reports errors)',
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery; an append needs all replicas, and unlike in GFS, the primary is never replaced',
  }),
  text,
  values,
}

/** A duplicate is recognized if its first copy is at most this far back, which bounds the cost. */
const MAX_DUPLICATE_DISTANCE = 100

function getFileCell(file: Replica, offset: number): StateTableCell | null {
  const record = file[offset - 1]
  if (record === undefined) return null
  if (record === null) return { text: 'gap', status: 'empty' }
  const earlier = file.slice(Math.max(0, offset - 1 - MAX_DUPLICATE_DISTANCE), offset - 1)
  const value = String(record.value)
  return earlier.some((other) => other?.id === record.id)
    ? { text: value, detail: 'duplicate', status: 'out' }
    : { text: value, status: 'plain' }
}

function getFileTable({ servers }: StateTableInput<State>): StateTable {
  const offsets = listLogIndexes(servers.map(({ context }) => context.disk.file.length))
  return {
    title: 'Replicas of the file, by offset',
    isLog: true,
    columns: offsets.map((offset) => ({ label: String(offset), isSeries: true })),
    rows: servers.map(({ id, context }) => ({
      label: id,
      cells: offsets.map((offset) => getFileCell(context.disk.file, offset)),
    })),
    legend: { plain: 'record', out: 'duplicate', empty: 'gap (padding)' },
  }
}

const getServerMessageCard = defineMessageCards<Message>({
  put: ({ place, entry }) => ({ offset: place, record: entry.value, 'record ID': entry.id }),
  stored: ({ place }) => ({ offset: place }),
})

export const stateTables: StateTableDefinition = {
  tables: (input: StateTableInput<State>) => [getFileTable(input)],
  messageFields: (message: Message | ReadResponse): readonly MessageCardField[] | undefined =>
    'file' in message ? [['file', String(message.value) || 'empty']] : getServerMessageCard(message),
}
