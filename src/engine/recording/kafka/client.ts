import type { NodeKind, Op, OpOutcome, Value } from '#engine/simulator/protocol.ts'
import { createClientKind, MaelstromClient } from '../maelstrom-client.ts'
import { commitOffsets, kafkaOperations, type MaelstromOperation } from '../maelstrom-workloads.ts'
import { advanceOffsets, getHighestOffsets, listKeys, type KeyOffsets, type PolledMessages } from './messages.ts'

/**
 * The client of Maelstrom's kafka workload. It polls from its own offsets, and commits the offsets that it receives.
 * Like Maelstrom's client, it asks for the committed offsets when it is assigned keys, but does not use them.
 */
class KafkaClient extends MaelstromClient {
  /** The assigned keys, each with the offset of its next poll. */
  offsets: KeyOffsets = []
  /** The result of the pending poll, while the client commits its offsets. */
  uncommitted: PolledMessages | null = null

  protected override getSpec({ op }: Op): MaelstromOperation {
    return this.uncommitted ? commitOffsets : (kafkaOperations.find((spec) => spec.op === op) as MaelstromOperation)
  }

  protected override begin(op: Op) {
    if (op.op !== 'crash' && op.op !== 'close')
      return super.begin(op.op === 'poll' ? { ...op, value: op.value ?? this.offsets } : op)
    this.offsets = []
    this.end('ok')
  }

  protected override onResult(outcome: OpOutcome, value?: Value) {
    const op = this.pending as Op
    if (op.op === 'assign') return outcome === 'ok' ? this.assign(op) : this.end('failed')
    if (op.op === 'poll' && outcome === 'ok' && !this.uncommitted) return this.commit(op, value as PolledMessages)
    const result = this.uncommitted ?? value
    this.uncommitted = null
    // Maelstrom replaces a client after an unknown outcome.
    if (outcome === 'unknown') this.offsets = []
    this.end(outcome, outcome === 'ok' ? result : undefined)
  }

  private assign({ value }: Op) {
    const known = new Map(this.offsets)
    this.offsets = listKeys(value).map((key) => [key, known.get(key) ?? 0])
    this.end('ok')
  }

  /** Like Maelstrom's client, it moves on before it knows whether the commit succeeds. */
  private commit(op: Op, polled: PolledMessages) {
    const highest = getHighestOffsets(polled)
    if (highest.length === 0) return this.end('ok', polled)
    if (op.value === undefined) this.offsets = advanceOffsets(this.offsets, highest)
    this.uncommitted = polled
    super.begin({ id: op.id, op: commitOffsets.op, value: highest, to: op.to ?? this.server })
  }
}

export const createKafkaClientKind = (): NodeKind => createClientKind(KafkaClient)
