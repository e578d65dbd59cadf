import type { Value } from '../engine/protocol.ts'
import { groupBy } from '../../lib/lists.ts'
import type { OperationRecord } from '../engine/world.ts'
import { valueText } from './operation-strings.ts'
import type { Checker, CheckInput, Finding } from './checker.ts'
import { lackingData } from './missing-data.ts'
import { isWithin, majorityIn, type StableIntervals, type StableInterval } from './stable-intervals.ts'
import { atMs, counted, operationText } from './strings.ts'

/** Promises about single answers. They look at nothing but what clients asked and heard. */

/** The requests of one kind that were answered OK. */
export const answered = ({ operations }: Pick<CheckInput, 'operations'>, op: string): readonly OperationRecord[] =>
  operations.filter((record) => record.op.op === op && record.outcome === 'ok')

/** Why a promise about the answers to these requests has not been put to the test. */
export const unlessAnswered =
  (op: string) =>
  (facts: CheckInput): string | undefined =>
    answered(facts, op).length > 0 ? undefined : `No “${op}” has been answered.`

/** Broken by the answer to `culprit`, or by the lack of one. */
export const brokenWith = (why: string, culprit: OperationRecord, ...others: readonly OperationRecord[]): Finding => ({
  holds: false,
  at: culprit.returnedAt ?? culprit.calledAt,
  why,
  evidence: { operations: [culprit, ...others].map(({ op }) => op.id), trace: culprit.returnId ?? culprit.callId },
})

export const quoted = (value: Value | undefined = null): string =>
  typeof value === 'string' ? `“${value}”` : valueText(value)

export const textOf = (value: Value | undefined): string => JSON.stringify(value ?? null)

/** Maelstrom's `echo`. */
export const answersSayWhatWasAsked: Checker = {
  id: 'answers-say-what-was-asked',
  title: 'Everybody hears their own words',
  whyUntested: unlessAnswered('echo'),
  judge(facts) {
    const all = answered(facts, 'echo')
    const wrong = all.find(({ op, value }) => textOf(value) !== textOf(op.value))
    if (!wrong) return { holds: true, why: `Of ${counted(all.length, 'answer')} none said anything else.` }
    return brokenWith(`${wrong.client} said ${quoted(wrong.op.value)} and heard ${quoted(wrong.value)}.`, wrong)
  },
}

/** Maelstrom's `unique-ids`. `op`: the request that asks for one. */
export const answersDiffer = (op: string): Checker => ({
  id: 'answers-differ',
  title: 'No answer is given twice',
  whyUntested: unlessAnswered(op),
  judge(facts) {
    const all = answered(facts, op)
    const [first, second] =
      [...groupBy(all, ({ value }) => textOf(value)).values()].find(({ length }) => length > 1) ?? []
    if (!first || !second) {
      const empty = all.find(({ value = null }) => value === null)
      return empty
        ? lackingData(
            `${operationText(empty)} was answered without a value. This check needs an id in every answer, as in reply(request, id).`,
          )
        : { holds: true, why: `Of ${counted(all.length, 'answer')} no two are the same.` }
    }
    const what = quoted(first.value)
    const why =
      first.client === second.client
        ? `${first.client} got ${what} twice.`
        : `${first.client} and ${second.client} both got ${what}.`
    return brokenWith(why, second, first)
  },
})

export interface Owing {
  /** The requests that must be answered: others may be refused for good reasons. */
  readonly ops: readonly string[]
  /** Which servers must run and reach each other, the one that is asked among them: all, most, or most with the first. */
  readonly needs: 'all' | 'most' | 'first'
  /** So many requests of one kind, one after the other, must go unanswered: a single one may have had bad luck. */
  readonly inARow: number
}

/** A service that answers nobody keeps every other promise. A refusal is no answer, nor is one that comes late. */
export const enoughAnswered = (calm: StableIntervals, owing: Owing): Checker => ({
  id: 'enough-answered',
  title: 'People get answers',
  whyUntested: ({ operations }) =>
    calm.stretches.some((stretch) => operations.some((record) => isOwed(record, stretch, calm, owing)))
      ? undefined
      : `No request has come after the servers had been left alone for ${atMs(calm.patience)}.`,
  judge({ operations }) {
    const { needs, inARow } = owing
    for (const stretch of calm.stretches) {
      const owed = operations.filter((record) => isOwed(record, stretch, calm, owing))
      const queues = [groupBy(owed, ({ op }) => op.op), groupBy(owed, ({ op }) => `${op.op} ${op.to}`)]
      const missed = queues.flatMap((each) => [...each.values()]).map((queue) => unansweredIn(queue, inARow))
      const [last, ...before] = missed.find(({ length }) => length > 0)?.toReversed() ?? []
      if (!last) continue
      const who =
        needs === 'all'
          ? 'every server had been running and within reach'
          : 'most servers had been running and reaching each other'
      const more = before.length > 0 ? `, like ${counted(before.length, 'request')} before it` : ''
      const how = last.outcome === 'failed' ? 'was refused' : 'got no answer in time'
      const since = stretch.from === 0 ? 'from the start' : `since ${atMs(stretch.from)}`
      return brokenWith(`${operationText(last)} ${how}${more}, though ${who} ${since}.`, last, ...before)
    }
    const asked = operations.filter(({ op }) => owing.ops.includes(op.op))
    const count = asked.filter(isAnswered).length
    return {
      holds: true,
      why: `${count} of ${counted(asked.length, 'request')} got an answer; faults or bad luck explain any others.`,
    }
  },
})

/** An answer that comes after its client has given up is judged by no other check, so it counts for nothing here. */
const isAnswered = ({ outcome }: OperationRecord): boolean => outcome === 'ok'

function isOwed(
  { op, calledAt, returnedAt }: OperationRecord,
  stretch: StableInterval,
  calm: StableIntervals,
  { ops, needs }: Owing,
): boolean {
  if (!ops.includes(op.op)) return false
  if (returnedAt === undefined || !isWithin(stretch, calledAt - calm.patience, returnedAt)) return false
  const group = majorityIn(stretch, calm) ?? []
  const needed =
    needs === 'all' || op.to === undefined
      ? calm.servers
      : [op.to, ...(needs === 'first' ? calm.servers.slice(0, 1) : [])]
  return needed.every((id) => group.includes(id))
}

/** The first so many in a row; none if there are not. Requests that wait at the same time share their luck, and count as one. */
function unansweredIn(queue: readonly OperationRecord[], inARow: number): readonly OperationRecord[] {
  let row: readonly OperationRecord[] = []
  for (const record of queue) {
    if (isAnswered(record)) row = []
    else if (record.calledAt >= (row.at(-1)?.returnedAt ?? 0)) row = [...row, record]
    if (row.length === inARow) return row
  }
  return []
}
