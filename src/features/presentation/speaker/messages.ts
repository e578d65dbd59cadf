import * as v from 'valibot'
import { isRecord } from '../../../core/engine/errors.ts'
import { integerRangeSchema } from '../../../core/engine/schema.ts'
import type { PlayerPosition } from '../../../runtime/player/sync.ts'
import { lecturePositionSchema } from '../../lecture/playback/position-schema.ts'

/**
 * What the windows of one lecture say to each other. The order of what happens in them is that of a Lamport clock: every act takes
 * the next turn, and of two acts in one turn that of the later name counts.
 */

const name = v.pipe(v.string(), v.regex(/^[\w-]{1,40}$/))
const head = { v: v.literal(3), from: name, role: v.picklist(['audience', 'speaker']) }
const messageSchema = v.variant('type', [
  /** A window has come, or come back, and wants to know how things stand. */
  v.strictObject({ ...head, type: v.literal('ask') }),
  v.strictObject({ ...head, type: v.literal('leave') }),
  v.strictObject({
    ...head,
    type: v.literal('state'),
    turn: integerRangeSchema(1, Number.MAX_SAFE_INTEGER),
    by: name,
    /** The name of the runs that are open, and for those who have not got them the whole work, in the format in which it is saved. */
    piece: name,
    work: v.optional(v.unknown()),
    isPlaying: v.boolean(),
    isDark: v.boolean(),
    going: v.optional(lecturePositionSchema),
    standing: v.custom<PlayerPosition>(isRecord),
  }),
])

export type Message = v.InferOutput<typeof messageSchema>
export type State = Extract<Message, { type: 'state' }>
export type Role = Message['role']

/** Undefined: not a message of ours, or of a later version. */
export function readMessage(data: unknown): Message | undefined {
  const read = v.safeParse(messageSchema, data)
  return read.success ? read.output : undefined
}

/** Between the windows of one lecture. */
export interface Channel {
  send(message: Message): void
  close(): void
}

/** Between windows of this browser; `hear` is called with whatever comes. */
export function broadcast(lecture: string, hear: (data: unknown) => void): Channel {
  const channel = new BroadcastChannel(`faultline.lecture.${lecture}`)
  channel.addEventListener('message', ({ data }) => hear(data))
  return {
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel never leaves its origin
    send: (message) => channel.postMessage(message),
    close: () => channel.close(),
  }
}
