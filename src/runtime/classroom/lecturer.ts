import {
  cleared,
  emptyBox,
  receiptsOf,
  voteReceipts,
  withExercise,
  without,
  withStatement,
  type Inbox,
} from './inbox.ts'
import { readTopic, typedOf } from './room-code.ts'
import { readSaid, readStatement, writeSaid, type Shown } from './messages.ts'
import { codeFor, type Secret } from './signed.ts'

/** The lecturer's side of a room. An event goes in, effects come out, and whoever called carries them out. */

export interface Lecturer {
  readonly secret: Secret
  readonly code: string
  /**
   * - `away`: not connected. `opening`: connected, and its own words have not come back yet.
   * - `taken`: another lecturer had the code first. `moved`: another tab with the same key has taken over.
   */
  readonly status: 'away' | 'opening' | 'open' | 'taken' | 'moved' | 'over'
  /** It has been open, so the code is on the wall and is never given up. */
  readonly isOwn: boolean
  readonly shown: Shown
  readonly box: Inbox
  /** Messages that were damaged, forged, sent again by somebody else, or too many. */
  readonly dropped: number
  readonly turn: number
  /** Null: the next turn. */
  readonly since: number | null
  readonly saidAtMs: number
  readonly dueAtMs: number
  /** Since when it waits for what it has said to come back. */
  readonly unheardAtMs: number
  readonly second: { readonly fromMs: number; readonly counts: ReadonlyMap<string, number> }
  /** Meanwhile it listens only to the other phones that it knows. */
  readonly flood: {
    readonly by: ReadonlySet<string>
    readonly atMs: number
    readonly isMended: boolean
  } | null
}

export interface Message {
  readonly topic: string
  readonly text: string
  /** The broker had kept it from before. */
  readonly isRetained: boolean
}

export type LecturerEvent =
  /** `up`: connected, and subscribed to its own topic and to those of all phones. */
  | { readonly type: 'up' | 'down' | 'tick' | 'close' }
  | { readonly type: 'show'; readonly shown: Shown }
  /** What was stated to a question or an exercise is thrown away, and the phones that are here state it again. */
  | { readonly type: 'recount'; readonly id: number }
  | { readonly type: 'heard'; readonly messages: readonly Message[] }

export type LecturerEffect =
  /** Retained. */
  | { readonly do: 'say'; readonly text: string }
  | { readonly do: 'listen'; readonly phones: readonly string[] | 'all' }
  /** What it says does not come back: the connection is dead, or the broker does not let it speak. */
  | { readonly do: 'reconnect' }

/** For the retained message of another lecturer with the same code. */
const LOOK_MS = 400
/** Between two things that are said: what is shown, what somebody has written over, and receipts. */
const gapMs = { shown: 150, mended: 1000, receipts: 2000 } as const
const ECHO_MS = 8000
/** Messages of one phone in a second. No thumb is as quick. */
const FLOOD = 40
/** After a flood: until phones are asked again for what it may have pushed out of the broker's queue, and until new ones are heard. */
const calmMs = { mended: 1000, over: 5000 } as const

/** `before`: what the page had when it was loaded again. */
export const lecturerOf = (secret: Secret, before?: Pick<Lecturer, 'turn' | 'box' | 'isOwn'>): Lecturer => ({
  secret,
  code: codeFor(secret),
  status: 'away',
  isOwn: false,
  shown: {},
  box: emptyBox,
  dropped: 0,
  turn: 0,
  since: null,
  saidAtMs: -Infinity,
  dueAtMs: Infinity,
  unheardAtMs: Infinity,
  second: { fromMs: -Infinity, counts: new Map() },
  flood: null,
  ...before,
})

export const isEnded = ({ status }: Lecturer): boolean => ['taken', 'moved', 'over'].includes(status)
const isConnected = ({ status }: Lecturer): boolean => status === 'opening' || status === 'open'

type Step = readonly [Lecturer, readonly LecturerEffect[]]

/** `nowMs`: since 1970, so that turns grow across a reload even where the browser keeps nothing. */
export function lecturerAfter(before: Lecturer, event: LecturerEvent, nowMs: number): Step {
  if (isEnded(before)) return [before, []]
  if (event.type === 'close') return close(before, nowMs)
  const now = changed(before, event, nowMs)
  if (!isConnected(now)) return [now, []]
  if (event.type === 'tick' && nowMs - now.unheardAtMs > ECHO_MS) {
    return [changed(now, { type: 'down' }, nowMs), [{ do: 'reconnect' }]]
  }
  const listening: readonly LecturerEffect[] =
    now.flood?.by === before.flood?.by ? [] : [{ do: 'listen', phones: listenedTo(now) }]
  if (now.dueAtMs > nowMs) return [now, listening]
  const [after, text] = say(now, nowMs)
  return [after, [...listening, { do: 'say', text }]]
}

function changed(state: Lecturer, event: LecturerEvent, nowMs: number): Lecturer {
  switch (event.type) {
    case 'up': {
      const box = { ...state.box, here: new Set<string>() }
      return { ...state, status: 'opening', box, since: null, dueAtMs: nowMs + (state.isOwn ? 0 : LOOK_MS) }
    }
    case 'down':
      return { ...state, status: 'away', unheardAtMs: Infinity, flood: null }
    case 'show': {
      const { shown } = event
      if (JSON.stringify(shown) === JSON.stringify(state.shown)) return state
      const box = shown.exercise ? withExercise(state.box, shown.exercise.id) : state.box
      return due({ ...state, shown, box }, gapMs.shown)
    }
    case 'recount':
      return due({ ...state, box: cleared(state.box, event.id), since: null }, gapMs.shown)
    case 'heard':
      return heard(state, event.messages, nowMs)
    default:
      return calmed(state, nowMs)
  }
}

/** Before its first word it only looks. */
const due = (state: Lecturer, afterMs: number): Lecturer =>
  state.turn === 0 ? state : { ...state, dueAtMs: Math.min(state.dueAtMs, state.saidAtMs + afterMs) }

function say(state: Lecturer, nowMs: number): readonly [Lecturer, string] {
  const turn = Math.max(state.turn + 1, Math.floor(nowMs))
  const since = state.since ?? turn
  const receipts = receiptsOf(state.box)
  const said = {
    v: 1,
    turn,
    since,
    ...withReceipts(state),
    ...(receipts.length > 0 && { receipts }),
  } as const
  const unheardAtMs = Math.min(state.unheardAtMs, nowMs)
  return [{ ...state, turn, since, saidAtMs: nowMs, dueAtMs: Infinity, unheardAtMs }, writeSaid(state.secret, said)]
}

function withReceipts({ shown, box }: Lecturer): Shown {
  const { question } = shown
  const choices = question?.votes && box.votes.get(question.id)
  return choices ? { ...shown, question: { ...question, receipts: voteReceipts(choices, question.id) } } : shown
}

/** Anybody may forge an empty message on an open broker, so the end is signed; then nothing is left with the broker. */
function close(state: Lecturer, nowMs: number): Step {
  const turn = Math.max(state.turn + 1, Math.floor(nowMs))
  const last = writeSaid(state.secret, {
    v: 1,
    turn,
    since: turn,
    receipts: receiptsOf(state.box),
    isOver: true,
  })
  const texts = isConnected(state) && state.turn > 0 ? [last, ''] : []
  const box = { ...state.box, here: new Set<string>() }
  return [{ ...state, status: 'over', turn, box }, texts.map((text) => ({ do: 'say', text }))]
}

function heard(before: Lecturer, messages: readonly Message[], nowMs: number): Lecturer {
  const isSameSecond = nowMs - before.second.fromMs < 1000
  const counts = new Map(isSameSecond ? before.second.counts : [])
  let state: Lecturer = { ...before, second: { fromMs: isSameSecond ? before.second.fromMs : nowMs, counts } }
  for (const message of messages) {
    if (isEnded(state)) break
    const { room, phone } = readTopic(message.topic) ?? {}
    const sender = phone ?? message.topic
    const count = (counts.get(sender) ?? 0) + 1
    counts.set(sender, count)
    if (room !== typedOf(state.code)) state = dropped(count > FLOOD ? flooded(state, sender, nowMs) : state)
    else if (phone === undefined) state = count > FLOOD ? overwritten(state) : heardSaid(state, message.text)
    else if (count > FLOOD || state.flood?.by.has(phone)) state = dropped(flooded(state, phone, nowMs))
    else state = heardPhone(state, phone, message)
  }
  return state
}

const dropped = (state: Lecturer): Lecturer => ({ ...state, dropped: state.dropped + 1 })
const overwritten = (state: Lecturer): Lecturer => due(dropped(state), gapMs.mended)

/** On its own topic: whatever is not its last word is written over again. */
function heardSaid(state: Lecturer, text: string): Lecturer {
  // The will of its own last connection, or somebody's forgery of it.
  if (text === '') return due(state, gapMs.mended)
  const found = readSaid(text, state.isOwn ? state.code : typedOf(state.code))
  if (!found) return overwritten(state)
  if (found.code !== state.code) return { ...state, status: 'taken' }
  const { turn } = found.said
  if (turn > state.turn) return state.status === 'open' ? { ...state, status: 'moved' } : due({ ...state, turn }, 0)
  if (state.since === null) return state
  // While its last word is on its way, that will take the place of this one.
  if (turn < state.turn) return state.unheardAtMs < Infinity ? state : overwritten(state)
  return isConnected(state) ? { ...state, status: 'open', isOwn: true, unheardAtMs: Infinity } : state
}

function heardPhone(state: Lecturer, phone: string, { text, isRetained }: Message): Lecturer {
  // Phones of ours leave nothing with the broker.
  if (isRetained) return dropped(state)
  if (text === '') return { ...state, box: without(state.box, phone) }
  const stated = readStatement(text)
  const box = stated && withStatement(state.box, phone, stated, state.shown)
  if (!box) return dropped(state)
  return box.handIns === state.box.handIns ? { ...state, box } : due({ ...state, box }, gapMs.receipts)
}

/** Mosquitto has no limit on how fast a client publishes, but it sends nothing that nobody has subscribed to. */
function flooded(state: Lecturer, sender: string, atMs: number): Lecturer {
  const by = state.flood?.by.has(sender) ? state.flood.by : new Set(state.flood?.by).add(sender)
  return { ...state, flood: { by, atMs, isMended: false } }
}

const listenedTo = ({ flood, box }: Lecturer): readonly string[] | 'all' =>
  flood ? [...box.here].filter((phone) => !flood.by.has(phone)) : 'all'

function calmed(state: Lecturer, nowMs: number): Lecturer {
  const { flood } = state
  if (!flood || nowMs - flood.atMs < (flood.isMended ? calmMs.over : calmMs.mended)) return state
  return due({ ...state, since: null, flood: flood.isMended ? null : { ...flood, isMended: true } }, 0)
}
