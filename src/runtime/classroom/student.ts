import * as v from 'valibot'
import { inputLimits } from '../../core/engine/input-limits.ts'
import { shortListSchema, integerRangeSchema, type DeepReadonly } from '../../core/engine/schema.ts'
import { receiptOf, voteReceipt } from './inbox.ts'
import { readCode } from './room-code.ts'
import {
  handInSchema,
  parsed,
  readSaid,
  voteSchema,
  type HandIn,
  type Broadcast,
  type StudentMessage,
} from './messages.ts'

/** A phone's side of a room. An event goes in, statements come out, and whoever called sends them. */

const seatSchema = v.strictObject({
  /** All sixteen letters from the first word on that it has believed: it believes nobody else. */
  code: v.pipe(
    v.string(),
    v.check((code) => readCode(code) === code),
  ),
  turn: integerRangeSchema(0, Number.MAX_SAFE_INTEGER),
  votes: shortListSchema(voteSchema),
  handIns: shortListSchema(handInSchema),
})

/** What a browser keeps of a room across a reload. */
type Seat = DeepReadonly<v.InferOutput<typeof seatSchema>>

export interface Phone {
  readonly id: string
  readonly seat: Seat
  /**
   * - `connecting`, `unreachable`: no broker yet, or none any more. `looking`: for the lecturer's retained message.
   * - `nobody`: there is none, and this phone has never heard one. `away`: it has.
   */
  readonly status: 'connecting' | 'unreachable' | 'looking' | 'nobody' | 'in' | 'away' | 'over'
  readonly said: Broadcast | null
  /** Messages that were damaged, forged, or older than what it had heard. */
  readonly dropped: number
}

export type PhoneEvent =
  /** `up`: connected and subscribed. `waited`: long enough since then for a retained message. */
  | { readonly type: 'up' | 'down' | 'waited' }
  | { readonly type: 'heard'; readonly text: string }
  | { readonly type: 'choose'; readonly choice: number }
  | { readonly type: 'handIn'; readonly handIn: HandIn }

/** `kept`: a seat as JSON. One of another room, or of another lecturer than the scanned code names, counts for nothing. */
export function phoneOf(id: string, code: string, kept = ''): Phone {
  const before = parsed(seatSchema, kept, inputLimits.workFileBytes)
  const seat = before?.code.startsWith(code) ? before : { code, turn: 0, votes: [], handIns: [] }
  return { id, seat, status: 'connecting', said: null, dropped: 0 }
}

export const choiceOf = ({ seat, said }: Phone): number | undefined =>
  seat.votes.find(({ question }) => question === said?.question?.id)?.choice

/** The lecturer has signed that it has arrived. */
export const isReceived = ({ id, said }: Phone, { link }: HandIn): boolean =>
  said?.receipts?.includes(receiptOf(id, link)) === true

/** Of a vote that is closed: the lecturer has signed that this phone's last choice is among those counted. */
export function isCounted(phone: Phone): boolean {
  const [question, choice] = [phone.said?.question, choiceOf(phone)]
  if (!question?.receipts || choice === undefined) return false
  return question.receipts.includes(voteReceipt(phone.id, question.id, choice))
}

type Step = readonly [Phone, readonly StudentMessage[]]

export function phoneAfter(phone: Phone, event: PhoneEvent): Step {
  const { status, seat, said } = phone
  if (status === 'over') return [phone, []]
  switch (event.type) {
    case 'up':
      return [status === 'in' ? phone : { ...phone, status: 'looking' }, []]
    case 'down':
      return [{ ...phone, status: 'unreachable' }, []]
    case 'waited':
      return [status === 'looking' ? alone(phone) : phone, []]
    case 'heard':
      return heard(phone, event.text)
    case 'choose': {
      const question = said?.question
      if (!question || question.votes || event.choice >= question.options) return [phone, []]
      const vote = { question: question.id, choice: event.choice }
      const votes = lastOf([...seat.votes.filter((each) => each.question !== question.id), vote])
      return [{ ...phone, seat: { ...seat, votes } }, [vote]]
    }
    case 'handIn': {
      const { handIn } = event
      const handIns = lastOf([...seat.handIns.filter(({ exercise }) => exercise !== handIn.exercise), handIn])
      return [{ ...phone, seat: { ...seat, handIns } }, [handIn]]
    }
  }
}

const lastOf = <T>(all: readonly T[]): readonly T[] => all.slice(-inputLimits.shortListItems)
const alone = (phone: Phone): Phone => ({ ...phone, status: phone.seat.turn === 0 ? 'nobody' : 'away' })

function heard(before: Phone, text: string): Step {
  // Nobody has signed it, so it takes nothing away: the question stays, and votes are sent as before.
  if (text === '') return [alone(before), []]
  const found = readSaid(text, before.seat.code)
  if (!found || found.said.turn < before.seat.turn) return [{ ...before, dropped: before.dropped + 1 }, []]
  const { code, said } = found
  const seat = { ...before.seat, code, turn: said.turn }
  if (said.isOver) return [{ ...before, seat, said, status: 'over' }, []]
  const phone: Phone = { ...before, seat, said, status: 'in' }
  if (before.status !== 'in' || said.since !== before.said?.since) {
    const unreceived = seat.handIns.filter((handIn) => !isReceived(phone, handIn))
    return [phone, [openVote(phone) ?? { isHere: true }, ...unreceived.slice(-RESTATED)]]
  }
  // A question that is asked again: the vote may have come too late the first time.
  const vote = openVote(phone)
  return [phone, vote && vote.question !== openVote(before)?.question ? [vote] : []]
}

/** So many at once stay within what the embedded broker lets a phone send. */
const RESTATED = 3

const openVote = ({ seat, said }: Phone) =>
  said?.question?.votes ? undefined : seat.votes.find(({ question }) => question === said?.question?.id)
