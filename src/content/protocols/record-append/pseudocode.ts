import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import type { DefaultClientState } from '../../../core/protocol-kit/default-client.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type { ChunkserverState, GfsEventOf, GfsReadResponse } from './definitions.ts'
import type { GfsReadSummary } from './record-counting-client.ts'

/** Follows §3.3 and §2.7.2 of the GFS paper, for one chunk with a fixed primary. */
const text = `
# Writer
to append a record                                @ client on:op eval:startsAppend
  give it a unique ID, send append(record)
on timeout without an OK                          @ client on:requestTimeout eval:isAppendPending
  if retries are left, send it again              @ eval:hasRetries
  otherwise give up                               @ do:handleTimeout

# Primary
on start, the first server is the primary         @ on:start routine
on append(record), even if it is a retry          @ do:handleRecordAppend
  offset := the end of the file + 1               @ eval:offset
  write the record at offset
  send write(offset, record) to all secondaries   @ send:put
on a write ack, mark its sender as done           @ do:handleSecondaryAck set:pending eval:acked
to complete an append                             @ do:handleRecordAppend | do:handleSecondaryAck set:pending
  wait until all secondaries are done             @ eval:allDone rule:all-copies-first
    send OK to the writer                         @ send:response

# Secondary
on write(offset, record)                          @ on:put
  pad the file up to offset                       @ note:leavesGap eval:padded
  write the record at offset                      @ set:disk eval:written
  send a write ack to the primary                 @ send:stored
on append, redirect to the primary                @ do:redirectToGfsPrimary

# Reading
on read, any replica returns its file             @ do:serveGfsFileRead
on receiving the file, as reader                  @ client do:handleResponse eval:isReadPending
  skip padding and duplicate record IDs           @ eval:skipped rule:readers-check
  count the records                               @ eval:counted
`

type Step<Type extends 'request' | 'put' | 'stored'> = PseudocodeHandledEvent<ChunkserverState, GfsEventOf<Type>>
type ClientStep = PseudocodeHandledEvent<DefaultClientState, { readonly message: GfsReadResponse }>

const serverEvaluators = {
  offset: ({ after, event }: Step<'request'>) => `${String(event.message.value)} gets offset ${after.disk.file.length}`,
  acked: ({ event }: Step<'stored'>) => `${event.from} has stored offset ${event.message.place}`,
  allDone({ after, event }: Step<'request' | 'stored'>): PseudocodeLineEvaluation {
    const offset = event.type === 'stored' ? event.message.place : after.disk.file.length
    const awaiting = after.pending.find((append) => append.offset === offset)?.awaiting ?? []
    if (awaiting.length === 0) return [true, `offset ${offset} is on every replica`]
    return [
      false,
      `offset ${offset}: no ack from ${awaiting.length > 5 ? `${awaiting.length} secondaries` : awaiting.join(', ')}`,
    ]
  },
  padded: (step: Step<'put'>) =>
    `no record for offset ${getNotesEmittedInStep(step, 'leavesGap')
      .map(({ place }) => String(place))
      .join(', ')}`,
  written: ({ event: { message } }: Step<'put'>) => `${String(message.entry.value)} at offset ${message.place}`,
}

const clientEvaluators = {
  startsAppend: ({ after: { pending } }: ClientStep) =>
    pending?.op.op === 'append' && `record ${String(pending.op.value ?? null)}`,
  isAppendPending: ({ before }: ClientStep) => before.pending?.op.op === 'append',
  isReadPending: ({ before }: ClientStep) => before.pending?.op.op === 'read',
  hasRetries: ({ before, has }: ClientStep): PseudocodeLineEvaluation => [
    has('do:retry'),
    `retries left: ${before.pending?.retriesLeft ?? 0}`,
  ],
  skipped({
    after,
    event: {
      message: { file },
    },
  }: ClientStep) {
    const padding = file.filter((record) => record === null).length
    return `padding: ${padding}, duplicates: ${file.length - padding - (after.memory as GfsReadSummary).recordCount}`
  },
  counted: ({ after }: ClientStep) => `the count is ${(after.memory as GfsReadSummary).recordCount}`,
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'asynchronous; the writer retries on a timeout (in GFS, the primary also reports errors)',
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery; an append needs all replicas, and unlike in GFS, the primary is never replaced',
  }),
  text,
  evaluators: { ...serverEvaluators, ...clientEvaluators },
}
