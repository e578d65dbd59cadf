import { describeCompletionTime } from '../../history/call-text.ts'
import type { HistoryCall } from '../../history/history.ts'
import { formatKey } from '../../history/labels.ts'
import { describeCall, formatMessage, type KafkaAnomaly } from './anomaly.ts'
import { listEntries, type LogEntry, type ObservedLog } from './log.ts'

/** Follows the calls of one process: its polls must move through each log without gaps, and its sends must move up. */
export class ClientOrder {
  readonly anomalies: KafkaAnomaly[] = []
  /** For each key, the last entry that the process polled, and the last that it sent. */
  private readonly polled = new Map<string, LogEntry>()
  private readonly sent = new Map<string, LogEntry>()
  /** Maelstrom forgets the last poll of a key after an empty list for it, and the last send after an assign without it. */
  private readonly comparedPolls = new Set<string>()
  private readonly comparedSends = new Set<string>()
  private failedPoll: HistoryCall | undefined
  private readonly logs: ReadonlyMap<string, ObservedLog>
  private readonly mayRebalance: boolean

  /** With `mayRebalance`, the servers may move a client's position between two polls, as in a consumer group. */
  constructor(logs: ReadonlyMap<string, ObservedLog>, mayRebalance: boolean) {
    this.logs = logs
    this.mayRebalance = mayRebalance
  }

  add(call: HistoryCall): void {
    const { kind, outcome, input, isFinal } = call
    if (outcome === 'failed') {
      if (kind === 'poll') this.failedPoll = call
    } else if (kind === 'send') this.addSend(call)
    else if (kind === 'poll') this.addPoll(call)
    else this.keepPositions(new Set(kind === 'crash' || isFinal ? [] : (input as readonly string[])))
  }

  private keepPositions(keys: ReadonlySet<string>): void {
    for (const positions of [this.polled, this.comparedSends])
      for (const key of positions.keys()) if (!keys.has(key)) positions.delete(key)
  }

  private addSend(send: HistoryCall): void {
    const { key } = send
    const previous = this.sent.get(key)
    const entry = this.logs.get(key)?.findEntry(send)
    if (!entry) return
    if (previous && entry.offset < previous.offset)
      this.anomalies.push({
        name: 'nonmonotonic send',
        why: `${describeCall(previous.call)} got offset ${previous.offset}, but the same client’s later send of ${formatMessage(send.input)} got the lower offset ${entry.offset}.`,
        calls: [send, previous.call, entry.call],
        isOverlooked: !this.comparedSends.has(key),
      })
    this.sent.set(key, { ...entry, call: send })
    this.comparedSends.add(key)
  }

  private addPoll(poll: HistoryCall): void {
    const { key } = poll
    const entries = listEntries(poll)
    if (this.mayRebalance) this.polled.delete(key)
    if (entries.length === 0) this.comparedPolls.delete(key)
    for (const entry of entries) {
      const previous = this.polled.get(key)
      const anomaly = previous && this.compare(previous, entry)
      if (anomaly) this.anomalies.push({ ...anomaly, isOverlooked: !this.comparedPolls.has(key) })
      this.polled.set(key, entry)
      this.comparedPolls.add(key)
    }
  }

  private compare(previous: LogEntry, entry: LogEntry): KafkaAnomaly | undefined {
    const poll = entry.call
    const expected = this.logs.get(poll.key)?.getSuccessor(previous)
    if (expected?.offset === entry.offset) return undefined
    const from = `offset ${previous.offset} of ${formatKey(poll.key)}`
    const to = `offset ${entry.offset}${entry.offset === previous.offset ? ' again' : ''}`
    const move =
      previous.call === poll
        ? `${describeCall(poll)} returned ${from} and then ${to}`
        : `${describeCall(previous.call)} ended with ${from}, and the same client’s poll ${describeCompletionTime(poll)} continued with ${to}`
    if (!expected || entry.offset <= previous.offset)
      return { name: 'nonmonotonic poll', why: `${move}, but offsets must increase.`, calls: [poll, previous.call] }
    const why = `${move}, skipping message ${formatMessage(expected.message)} at offset ${expected.offset}.`
    const calls = [poll, previous.call, expected.call] as const
    const { failedPoll } = this
    if (!failedPoll || failedPoll.start < previous.call.start) return { name: 'poll skip', why, calls }
    const hint = `In between, ${describeCall(failedPoll)} failed. If a poll’s commit_offsets fails, Maelstrom’s client discards the messages and moves on.`
    return { name: 'poll skip', why: `${why} ${hint}`, calls: [...calls, failedPoll] }
  }
}
