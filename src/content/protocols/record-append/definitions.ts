import type { BootInfo, NodeId, Value } from '../../../core/engine/protocol.ts'
import type { ResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'

// ---------------------------------------------------------------- what is kept, and what servers say

/** The id is its writer's, and the same whenever the writer tries again. */
export interface Entry {
  readonly id: string
  readonly value: Value
}

/** A copy of the file, place by place. Null: nothing has come for that place. */
export type File = readonly (Entry | null)[]

/** The primary has chosen the place, for all copies. */
export interface Put {
  readonly type: 'put'
  readonly place: number
  readonly entry: Entry
}

interface Stored {
  readonly type: 'stored'
  readonly place: number
}

/** For whoever reads: one copy as it is. */
export interface Contents extends ResponseMessage {
  readonly file: File
}

export type AppendMessage = Put | Stored | Contents

// ---------------------------------------------------------------- what a server knows

/** A record that the primary has sent to the others. */
interface Pending {
  readonly place: number
  readonly id: string
  readonly client: NodeId
  /** Who has not said that it has it. */
  readonly missing: readonly NodeId[]
}

/** The first of the servers is the primary, and remains it. */
export interface Server {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: { readonly file: File }
  readonly pending: readonly Pending[]
  /** The last attempt of which the primary has told a writer that it is done. */
  readonly done: Pending | null
}

export const boot = ({ self, members, disk }: BootInfo<never>): Server => ({
  self,
  members,
  disk: (disk as Server['disk'] | undefined) ?? { file: [] },
  pending: [],
  done: null,
})

// ---------------------------------------------------------------- what can be set, and what is told

const paper = 'Ghemawat, Gobioff & Leung 2003, The Google File System'

export const recordAppend = protocolSpec({
  types: {} as { state: Server; messages: AppendMessage },
  timers: [],
  settings: {},
  safety: {
    'all-copies-first': {
      title: 'A writer is told OK only when all copies have its record at the same place',
      why: 'A reader can meet a copy that lacks an acknowledged record.',
      source: `${paper}, §3.3`,
    },
    'readers-check': {
      title: 'Readers skip gaps, and records whose id they have seen before',
      why: 'What a writer had to send twice is counted twice.',
      source: `${paper}, §2.7.2`,
    },
  },
  sentences: {
    places: '{client} wants {value} in the file, so {node} gives it the next place, {place}, in all copies.',
    leavesGap: 'Nothing has come for place {place}, so {node} leaves it empty.',
    doesNotWait: '{node} has {value} at place {place}, and does not wait for the other copies: it tells {client} OK.',
    done: 'All copies have {value} at place {place}, so {node} tells {client} OK.',
  },
})

type Event = EventOf<typeof recordAppend>
export type Config = ConfigOf<typeof recordAppend>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Server>
