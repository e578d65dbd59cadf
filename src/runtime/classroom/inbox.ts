import { memoizeWeak } from '../../lib/memoize.ts'
import { numberOf } from './room-code.ts'
import { limits, type Shown, type StudentMessage } from './messages.ts'

/** What the phones have stated, as the lecturer keeps it. Each map within is by phone. */
export interface Inbox {
  readonly here: ReadonlySet<string>
  /** By question: the place of the option. */
  readonly votes: ReadonlyMap<number, ReadonlyMap<string, number>>
  /** By exercise: the last link. An exercise is in here from when it was set. */
  readonly handIns: ReadonlyMap<number, ReadonlyMap<string, Received>>
}

interface Received {
  readonly link: string
  readonly receipt: number
}

export const emptyBox: Inbox = { here: new Set(), votes: new Map(), handIns: new Map() }

/** The vote of a phone that has gone stays: a phone that sleeps is gone, too. */
export function without(box: Inbox, phone: string): Inbox {
  const here = new Set(box.here)
  return here.delete(phone) ? { ...box, here } : box
}

/**
 * The box after a statement. A vote counts while its question is open, and one that comes late changes nothing. Undefined: no phone of ours
 * states that, or the room is full.
 */
export function withStatement(box: Inbox, phone: string, stated: StudentMessage, shown: Shown): Inbox | undefined {
  const there = withPhone(box, phone)
  if ('link' in stated) {
    const links = box.handIns.get(stated.exercise)
    if (!links || !hasRoom(links, phone)) return undefined
    if (links.get(phone)?.link === stated.link) return there
    const received = { link: stated.link, receipt: receiptOf(phone, stated.link) }
    return {
      ...there,
      handIns: new Map(box.handIns).set(stated.exercise, new Map(links).set(phone, received)),
    }
  }
  const { question } = shown
  if (!('choice' in stated) || question?.id !== stated.question || question.votes) return there
  const choices = box.votes.get(question.id) ?? new Map<string, number>()
  if (stated.choice >= question.options || !hasRoom(choices, phone)) return undefined
  return { ...there, votes: new Map(box.votes).set(question.id, new Map(choices).set(phone, stated.choice)) }
}

/** Where there are too many, the one that came first is forgotten: made-up phones that never say goodbye keep nobody out. */
function withPhone(box: Inbox, phone: string): Inbox {
  if (box.here.has(phone)) return box
  return { ...box, here: new Set([...box.here, phone].slice(-limits.phones)) }
}

/** No hall is as large: a script has stated something under many names. `id`: of a question or an exercise. */
export const isFull = ({ votes, handIns }: Inbox, id: number): boolean =>
  ((votes.get(id) ?? handIns.get(id))?.size ?? 0) >= limits.phones

/** Without what was stated to a question or an exercise. */
export function cleared(box: Inbox, id: number): Inbox {
  if (box.handIns.has(id)) return { ...box, handIns: new Map(box.handIns).set(id, new Map()) }
  return { ...box, votes: new Map(box.votes).set(id, new Map()) }
}

const hasRoom = (phones: Pick<ReadonlySet<string>, 'has' | 'size'>, phone: string): boolean =>
  phones.has(phone) || phones.size < limits.phones

export const withExercise = (box: Inbox, exercise: number): Inbox =>
  box.handIns.has(exercise) ? box : { ...box, handIns: new Map(box.handIns).set(exercise, new Map()) }

/** How many have chosen each option. */
export function countsOf({ votes }: Inbox, question: number, options: number): readonly number[] {
  const choices = [...(votes.get(question)?.values() ?? [])]
  return Array.from({ length: options }, (_, option) => choices.filter((each) => each === option).length)
}

/** Those that are here, and those that have voted and gone. */
export const phonesAt = ({ here, votes }: Inbox, question: number): number =>
  new Set([...here, ...(votes.get(question)?.keys() ?? [])]).size

/** By it a phone knows that the lecturer has that very link or vote. Others learn nothing from it: they do not know the phone's id. */
export const receiptOf = (phone: string, what: string): number => numberOf(`${phone} ${what}`)

export const voteReceipt = (phone: string, question: number, choice: number): number =>
  receiptOf(phone, `${question} ${choice}`)

/** In the order of their numbers, which tells nothing of who was first. */
export const voteReceipts = memoizeWeak((choices: ReadonlyMap<string, number>, question: number) =>
  [...choices].map(([phone, choice]) => voteReceipt(phone, question, choice)).toSorted((a, b) => a - b),
)

/** Those of the last exercises, where there are too many. */
export const receiptsOf = ({ handIns }: Inbox): readonly number[] =>
  [...handIns.values()].flatMap((links) => [...links.values()].map(({ receipt }) => receipt)).slice(-limits.phones)
