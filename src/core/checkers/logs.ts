import { chunkedSlice } from '../engine/chunked-list.ts'
import type { Reducer, NodeId } from '../engine/protocol.ts'
import { isSameList } from '../../lib/lists.ts'
import type { OperationRecord } from '../engine/world.ts'
import { answered, brokenWith, textOf } from './answers.ts'
import type { Checker, CheckInput } from './checker.ts'
import { lackingData } from './missing-data.ts'
import { opsIn, type Held, type Logs } from './reducers/logs.ts'
import { unlessCalm, wholeIn, type StableIntervals } from './stable-intervals.ts'
import { nothingAcknowledged, nothingRead } from './vacuity.ts'
import { atMs, operationText } from './strings.ts'

/** Promises of servers that copy one log. The first two need the fold `logsOf` the protocol. */

function named(id: string | undefined, { operations }: CheckInput): string {
  const record = operations.find(({ op }) => op.id === id)
  return record ? operationText(record) : 'an entry that nobody asked for'
}

/** State Machine Safety (Raft, Figure 3). */
export const sureEntriesAgree = (logs: Reducer<Logs>): Checker => ({
  id: 'sure-entries-agree',
  title: 'What is sure stays as it is',
  whyUntested: ({ recall }) =>
    chunkedSlice(recall(logs).changes).some(({ sure }) => sure.length > 0)
      ? undefined
      : 'No server has taken a write for sure.',
  judge(facts) {
    const firsts: Held[] = []
    for (const held of chunkedSlice(facts.recall(logs).changes)) {
      for (const [place, op] of held.sure.entries()) {
        const first = (firsts[place] ??= held)
        const other = first.sure[place] ?? op
        if (other === op) continue
        const why = `At ${atMs(first.at)} ${first.node} took ${named(other, facts)} for sure as write number ${place + 1} of the log. At ${atMs(held.at)} ${held.node} took ${named(op, facts)} for sure in that place.`
        return {
          holds: false,
          at: held.at,
          why,
          evidence: { operations: [other, op], nodes: [first.node, held.node], trace: held.trace },
        }
      }
    }
    return { holds: true, why: 'No two different writes were taken for sure in the same place.' }
  },
})

/** Of each log only these writes: what was never confirmed may lie at the end of one until something takes its place. */
export const confirmedIn = (logs: readonly (readonly string[])[], confirmed: readonly OperationRecord[]) =>
  logs.map((log) => log.filter((id) => confirmed.some(({ op }) => op.id === id)))

/** Once they have had their time, all servers that keep copies hold the confirmed writes that any of them holds, in one order. */
export const copiesCatchUp = (logs: Reducer<Logs>, calm: StableIntervals): Checker => ({
  id: 'copies-catch-up',
  title: 'Every log catches up',
  whyUntested: (facts) => nothingAcknowledged(facts) ?? unlessCalm(wholeIn(calm), calm.patience, facts.at),
  judge(facts) {
    const changes = chunkedSlice(facts.recall(logs).changes)
    const keepers = facts.nodes.map(({ id }) => id).filter((id) => calm.servers.includes(id))
    for (const { from, to } of wholeIn(calm)) {
      const at = Math.min(to - 1, facts.at)
      if (at - calm.patience < from) continue
      const due = facts.operations.filter(
        ({ outcome, returnedAt = at }) => outcome === 'ok' && returnedAt <= at - calm.patience,
      )
      const heldBy = (node: NodeId) => changes.findLast((each) => each.node === node && each.at <= at)?.all ?? []
      const held = confirmedIn(keepers.map(heldBy), due)
      const why = differenceIn(held, keepers, facts)
      if (why !== undefined)
        return {
          holds: false,
          at,
          why: `${why}, after ${atMs(calm.patience)} or more in which all servers ran and no line was cut.`,
        }
    }
    return { holds: true, why: 'No log lacked a confirmed write that it had had the time to get.' }
  },
})

function differenceIn(
  [first = [], ...others]: readonly (readonly string[])[],
  servers: readonly NodeId[],
  facts: CheckInput,
): string | undefined {
  const place = others.findIndex((log) => !isSameList(log, first))
  const other = others[place]
  if (!other) return undefined
  const [one, two] = [servers[0], servers[place + 1]]
  const lacking = first.find((op) => !other.includes(op))
  if (lacking !== undefined) return `${two} lacks ${named(lacking, facts)}, which ${one} holds`
  const more = other.find((op) => !first.includes(op))
  if (more !== undefined) return `${one} lacks ${named(more, facts)}, which ${two} holds`
  return `${one} and ${two} hold the same writes, but ${first.length === other.length ? 'in different orders' : 'one of them holds some more often'}`
}

/** Whoever has read a write relies on it as its writer does. For logs from which nothing is thrown away. */
export const seenWritesSurvive: Checker = {
  id: 'seen-writes-survive',
  title: 'What somebody has read survives',
  whyUntested: nothingRead,
  judge(facts) {
    const held = new Set(facts.nodes.flatMap((node) => opsIn(facts.protocol.replica(node))))
    const writes = facts.operations.filter(({ op }) => op.op === 'write')
    for (const read of answered(facts, 'read')) {
      const shown = writes.filter(({ op }) => op.key === read.op.key && textOf(op.value) === textOf(read.value))
      const [write] = shown
      if (!write || shown.some(({ op }) => held.has(op.id))) continue
      const why = `${read.client} has read ${operationText(write)}, and in the end no server’s log holds that request.`
      return { ...brokenWith(why, read, write), at: facts.at }
    }
    const [other] = ['append', 'add', 'broadcast'].flatMap((op) => answered(facts, op))
    if (other && writes.length === 0)
      return lackingData(`This run has “${other.op.op}” requests, and this check needs “write” requests.`)
    return { holds: true, why: 'Every write that was read is in a log.' }
  },
}
