import * as v from 'valibot'
import { stopSchema } from '../../../core/engine/scenario.ts'
import { countSchema, shortListSchema, numberSchema, type DeepReadonly } from '../../../core/engine/schema.ts'
import type { LecturerState } from '../../../runtime/classroom/lecturer.ts'
import { parseJsonMessage } from '../../../runtime/classroom/messages.ts'
import { lecturePartSchema } from '../../../runtime/lecture/lecture.ts'
import { inputLimits } from '../../../core/engine/input-limits.ts'
import { webStorageItem } from '../../../ui/browser/web-storage.ts'
import type { Login } from '../connection.ts'

/** What the lecturer's tab keeps for a reload: phones that sleep or have gone state nothing again. */

const byPhone = <Value extends v.GenericSchema>(value: Value) =>
  v.array(v.tuple([numberSchema, v.array(v.tuple([v.string(), value]))]))

const keptSchema = v.strictObject({
  isCountingHands: v.boolean(),
  asked: v.array(
    v.strictObject({
      id: numberSchema,
      /** The fingerprint of the lecture that it was asked in, and the place of the part. */
      lecture: v.optional(numberSchema),
      part: countSchema,
      stop: stopSchema,
      hands: shortListSchema(countSchema),
      /** The hall has seen the answer: going back to the question does not open the vote again. */
      isClosed: v.boolean(),
    }),
  ),
  exercises: v.array(v.strictObject({ id: numberSchema, part: lecturePartSchema })),
  votes: byPhone(countSchema),
  handIns: byPhone(v.strictObject({ link: v.string(), receipt: numberSchema })),
  /** Left out: no room is open. */
  room: v.optional(
    v.strictObject({ secret: v.pipe(v.string(), v.regex(/^[\w-]{43}$/)), turn: numberSchema, isOwn: v.boolean() }),
  ),
})

export type Kept = DeepReadonly<v.InferOutput<typeof keptSchema>>
export type Asked = Kept['asked'][number]

export const readKept = (text: string | null): Kept | undefined =>
  parseJsonMessage(keptSchema, text ?? '', inputLimits.workFileBytes)

export const entriesOf = <Value>(all: ReadonlyMap<number, ReadonlyMap<string, Value>>) =>
  [...all].map(([id, phones]): [number, [string, Value][]] => [id, [...phones]])

export const boxOf = ({ votes = [], handIns = [] }: Partial<Kept>): LecturerState['inbox'] => ({
  connected: new Set(),
  votes: mapsOf(votes),
  submissions: mapsOf(handIns),
})

const mapsOf = <Value>(all: readonly (readonly [number, readonly (readonly [string, Value])[]])[]) =>
  new Map(all.map(([id, phones]) => [id, new Map(phones)]))

const loginSchema = v.strictObject({ url: v.string(), username: v.string(), password: v.string() })
const forTab = webStorageItem('sessionStorage', 'faultline.broker')
const forGood = webStorageItem('localStorage', 'faultline.broker')

/** Never that of another broker: a copy of the page on the same host may name one. */
export function loginAt(broker: string): Login | undefined {
  const kept = parseJsonMessage(loginSchema, forTab.read() ?? forGood.read() ?? '', inputLimits.paragraphChars)
  return kept?.url === broker ? { username: kept.username, password: kept.password } : undefined
}

export function keepLogin(url: string, login: Login | undefined, isForGood: boolean): void {
  const text = login && JSON.stringify({ url, ...login })
  forTab.write(text)
  forGood.write(isForGood ? text : undefined)
}
