import type { EngineEffect, Micros, NodeId, NoteSignificance } from '../../../../core/engine/protocol.ts'
import type { HandlerResult } from '../../../../core/protocol-kit/protocol-spec.ts'
import { multiPaxosSpec } from '../definitions.ts'
import type { MultiPaxosConfig, MultiPaxosEvent, MultiPaxosEventOf, MultiPaxosMessage } from '../definitions.ts'
import type { PaxosSlotEntry } from '../log.ts'
import { setSparseListItem } from '../sparse-list.ts'
import type { MultiPaxosServerState } from '../server-state.ts'

/** Collects the changes and effects of one action, so that each rule sees the result of the rules before it. */
export class MultiPaxosStepBuilder {
  server: MultiPaxosServerState
  patch: Partial<MultiPaxosServerState> | undefined
  readonly effects: EngineEffect[] = []
  readonly config: MultiPaxosConfig
  readonly now: Micros
  /** The tier of notes about single slots. In a run with transactions, they are background. */
  readonly slotTier: NoteSignificance

  constructor(server: MultiPaxosServerState, { config, mono }: MultiPaxosEvent) {
    this.server = server
    this.config = config
    this.now = mono
    this.slotTier = config.algorithm === 'multi-paxos' ? 'significant' : 'routine'
  }

  update(patch: Partial<MultiPaxosServerState>): void {
    if (!this.patch) this.server = { ...this.server }
    this.patch = Object.assign(this.patch ?? {}, patch)
    Object.assign(this.server, patch)
  }

  setSlot(slot: number, entry: PaxosSlotEntry): void {
    this.update({ log: setSparseListItem(this.server.log, slot, entry) })
  }

  emit(...effects: readonly EngineEffect[]): void {
    this.effects.push(...effects)
  }

  /** Sends a message to every member except those in `skipped`, which must include this server. */
  sendToMembers(message: MultiPaxosMessage, skipped: readonly NodeId[] = [this.server.self]): void {
    for (const id of this.server.members) if (!skipped.includes(id)) this.emit(multiPaxosSpec.send(id, message))
  }
}

/** Turns a rule that works on a `MultiPaxosStepBuilder` into a pure statechart action. */
export const defineMultiPaxosAction =
  <Type extends MultiPaxosEvent['type'] = MultiPaxosEvent['type']>(
    rule: (step: MultiPaxosStepBuilder, event: MultiPaxosEventOf<Type>) => void,
  ) =>
  (server: MultiPaxosServerState, event: MultiPaxosEventOf<Type>): HandlerResult<MultiPaxosServerState> => {
    const step = new MultiPaxosStepBuilder(server, event)
    rule(step, event)
    const { patch, effects } = step
    return patch ? { patch, effects } : { effects }
  }
