import type { Micros, Value } from '../engine/protocol.ts'
import type { CheckedOperations } from '../engine/optional-checks.ts'
import type { OperationRecord } from '../engine/world.ts'
import { answered, brokenWith, quoted, textOf, unlessAnswered } from './answers.ts'
import type { Checker, CheckInput } from './checker.ts'
import { lackingData } from './missing-data.ts'
import { lastTalk } from './reducers/last-message.ts'
import { isWithin, wholeIn, type StableIntervals } from './stable-intervals.ts'
import { atMs, counted, operationText } from './strings.ts'

/** Eventual consistency as clients see it: a read may be behind, but not once the servers have had their time. */

/** A request without a key is about `x`, in every protocol that keeps values. */
const keyOf = ({ op }: OperationRecord): string => op.key ?? 'x'

/** The requests of one kind, to the key of a read, that may have been done before it was answered. */
const possibleAt = (read: OperationRecord, { operations }: CheckInput, op?: string): readonly OperationRecord[] =>
  operations.filter(
    (each) =>
      each.op.op === op &&
      keyOf(each) === keyOf(read) &&
      each.outcome !== 'failed' &&
      each.callId < (read.returnId ?? Infinity),
  )

/** Those of them that were confirmed, and that all servers have had the time to learn of before the read was made. */
function dueAt(read: OperationRecord, possible: readonly OperationRecord[], calm: StableIntervals) {
  const since = read.calledAt - calm.patience
  const isCalm = wholeIn(calm).some((stretch) => isWithin(stretch, since, read.returnedAt ?? Infinity))
  return possible.filter(({ outcome, returnedAt = Infinity }) => isCalm && outcome === 'ok' && returnedAt <= since)
}

const valuesOf = (records: readonly OperationRecord[]): ReadonlySet<string> =>
  new Set(records.map(({ op }) => textOf(op.value)))

const askedIn = ({ op }: OperationRecord): string => op.to ?? 'a server'

export const listIn = ({ value }: Pick<OperationRecord, 'value'>): readonly Value[] =>
  Array.isArray(value) ? value : []

/** Maelstrom's `broadcast`: a read answers with a list of what was added. What somebody has tried to take out may be in it or not. */
export const allKnowInTheEnd = (requests: CheckedOperations, calm: StableIntervals): Checker => ({
  id: 'all-know-in-the-end',
  title: 'In the end all know',
  whyUntested: unlessAnswered(requests.read),
  judge(facts) {
    for (const read of answered(facts, requests.read)) {
      const added = possibleAt(read, facts, requests.change)
      const [said, undone] = [valuesOf(added), valuesOf(possibleAt(read, facts, requests.undo))]
      const invented = listIn(read).find((value) => !said.has(textOf(value)))
      if (invented !== undefined)
        return brokenWith(`${askedIn(read)} told ${read.client} ${quoted(invented)}, which nobody had said.`, read)
      const excused = new Set([...listIn(read).map(textOf), ...undone])
      const missing = dueAt(read, added, calm).find(({ op }) => !excused.has(textOf(op.value)))
      if (!missing) continue
      const how = Array.isArray(read.value)
        ? 'did not know it'
        : `answered with ${quoted(read.value)}, which is no list,`
      const why = `${missing.client} told ${askedIn(missing)} ${quoted(missing.op.value)}. ${askedIn(read)} ${how} when ${read.client} asked, after ${atMs(calm.patience)} or more in which all servers ran and no line was cut.`
      return brokenWith(why, read, missing)
    }
    // No value counts as an empty list.
    const other = answered(facts, requests.read).find(({ value }) => !Array.isArray(value ?? []))
    if (other)
      return lackingData(
        `${askedIn(other)} answered ${operationText(other)} with ${quoted(other.value)}. This check needs a list.`,
      )
    return { holds: true, why: 'No read lacked what its server had had the time to learn.' }
  },
})

export const sumOf = (adds: readonly OperationRecord[]): number =>
  adds.reduce((sum, { op }) => sum + Number(op.value ?? 1), 0)

/** Maelstrom's `g-counter` and `pn-counter`: a read answers with a number. A change without an answer may count or not. */
export const countsAddUp = (requests: CheckedOperations, calm: StableIntervals): Checker => ({
  id: 'counts-add-up',
  title: 'The counts add up',
  whyUntested: unlessAnswered(requests.read),
  judge(facts) {
    const long = `for ${atMs(calm.patience)} or more all servers had run and no line was cut`
    for (const read of answered(facts, requests.read)) {
      const told = `${askedIn(read)} told ${read.client} ${quoted(read.value)}`
      if (typeof read.value !== 'number') return brokenWith(`${told}, which is no number.`, read)
      const [added, taken] = [possibleAt(read, facts, requests.change), possibleAt(read, facts, requests.undo)]
      const other = [...added, ...taken].find((change) => Number.isNaN(sumOf([change])))
      if (other) return lackingData(`The amount in ${operationText(other)} is not a number. This check needs numbers.`)
      const most = sumOf(added) - sumOf(dueAt(read, taken, calm))
      const least = sumOf(dueAt(read, added, calm)) - sumOf(taken)
      const net = taken.length > 0 ? ', less what was taken away' : ''
      if (read.value > most) return brokenWith(`${told}, though no more than ${most} had been added${net}.`, read)
      if (read.value < least) return brokenWith(`${told}, though ${least} had been added${net}, and ${long}.`, read)
    }
    return {
      holds: true,
      why: 'No count was too high, and none too low once its server had had the time to learn.',
    }
  },
})

/** Among five servers, more messages than this are under way only where each brings forth several. */
export const FLOOD = 600

/** Since when nobody has asked anything, and all servers run and reach each other; now, if they do not. */
const leftAloneAt = ({ at, operations }: CheckInput, calm: StableIntervals): Micros =>
  operations.reduce(
    (latest, { calledAt }) => Math.max(latest, calledAt),
    wholeIn(calm).find((stretch) => isWithin(stretch, at, at))?.from ?? at,
  )

/** Needs the fold `lastTalk`. Without `calm` servers may talk for ever, as long as it does not become more and more. */
export const fallsSilent = (calm?: StableIntervals): Checker => ({
  id: 'falls-silent',
  title: 'The servers fall silent',
  whyUntested: (facts) =>
    calm && facts.at - leftAloneAt(facts, calm) <= calm.patience
      ? `The last request or fault was no more than ${atMs(calm.patience)} ago.`
      : undefined,
  judge(facts) {
    const { at, nodes, underWay, recall } = facts
    if (underWay.length > FLOOD * Math.max(1, (nodes.length * nodes.length) / 25))
      return {
        holds: false,
        at,
        why: `At ${atMs(at)}, ${counted(underWay.length, 'message')} are under way at once.`,
      }
    const talkedAt = recall(lastTalk).at
    const since = calm ? leftAloneAt(facts, calm) : at
    if (talkedAt <= since + (calm?.patience ?? 0))
      return { holds: true, why: 'They did not go on talking for longer than they may.' }
    return {
      holds: false,
      at: talkedAt,
      why: `${atMs(talkedAt - since)} after the last request, the servers still send each other messages.`,
    }
  },
})
