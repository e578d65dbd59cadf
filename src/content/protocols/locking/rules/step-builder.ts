import {
  msToMicros,
  type EngineEffect,
  type Micros,
  type NodeEventBase,
  type NodeId,
} from '../../../../core/engine/protocol.ts'
import { sampleUniform } from '../../../../core/engine/random.ts'
import {
  txnLockingSpec,
  type HomeSiteTxn,
  type TxnLockingConfig,
  type TxnLockingMessage,
  type TxnLockingSiteState,
  type TxnLockingTimerName,
} from '../definitions.ts'
import { getTxnNumber, type TxnAttemptName } from '../lock-table.ts'
import { getTxnHomeSite } from '../parse-schedule-and-placement.ts'

/** Collects the changes and effects of one action. The state that it starts from is not modified. */
export class TxnLockingStepBuilder {
  site: TxnLockingSiteState
  readonly effects: EngineEffect[] = []
  readonly config: TxnLockingConfig
  readonly #event: NodeEventBase<TxnLockingConfig>

  constructor(site: TxnLockingSiteState, event: NodeEventBase<TxnLockingConfig>) {
    this.site = site
    this.config = event.config
    this.#event = event
  }

  get now(): Micros {
    return this.#event.mono
  }

  update(patch: Partial<TxnLockingSiteState>): void {
    this.site = { ...this.site, ...patch }
  }

  emit(effect: EngineEffect): void {
    this.effects.push(effect)
  }

  send(to: NodeId, message: TxnLockingMessage): void {
    if (to === this.site.self) this.update({ localMessages: [...this.site.localMessages, message] })
    else this.emit(txnLockingSpec.send(to, message))
  }

  sendToHome(txn: TxnAttemptName, message: TxnLockingMessage): void {
    this.send(getTxnHomeSite(this.site.placement, getTxnNumber(txn)), message)
  }

  /** Returns the transaction if this attempt of it is in progress. */
  findAttempt(name: TxnAttemptName): HomeSiteTxn | undefined {
    return this.site.transactions.find((txn) => txn.name === name && isAttemptInProgress(txn))
  }

  updateTxn(txn: HomeSiteTxn, patch: Partial<HomeSiteTxn>): HomeSiteTxn {
    const next = { ...txn, ...patch }
    this.update({ transactions: this.site.transactions.map((other) => (other.number === txn.number ? next : other)) })
    return next
  }

  drawRetryDelayMs({ name }: HomeSiteTxn): number {
    const [min, max] = this.config.restartMs
    return min + Math.floor((max - min) * sampleUniform(this.#event.random(), name))
  }

  addDeadline(timer: TxnLockingTimerName, txnNumber: number, afterMs: number): void {
    const deadline = { timer, txnNumber, at: this.now + msToMicros(afterMs) }
    this.#setDeadlines([...this.site.deadlines, deadline].toSorted((a, b) => a.at - b.at))
  }

  cancelDeadlines(txnNumber: number, ...timers: readonly TxnLockingTimerName[]): void {
    this.#setDeadlines(this.site.deadlines.filter((one) => one.txnNumber !== txnNumber || !timers.includes(one.timer)))
  }

  /** Removes the earliest deadline of a timer that has fired, and returns its transaction. */
  takeDueTxn(timer: TxnLockingTimerName): HomeSiteTxn | undefined {
    const due = this.site.deadlines.find((deadline) => deadline.timer === timer)
    this.#setDeadlines(this.site.deadlines.filter((deadline) => deadline !== due))
    return this.site.transactions.find(({ number }) => number === due?.txnNumber)
  }

  #setDeadlines(deadlines: TxnLockingSiteState['deadlines']): void {
    for (const timer of txnLockingSpec.definitions.timers) {
      const [before, after] = [this.site.deadlines, deadlines].map((list) => list.find((one) => one.timer === timer))
      if (before === after) continue
      this.emit(after ? txnLockingSpec.startTimerUntil(timer, after.at, this.now) : txnLockingSpec.stopTimer(timer))
    }
    this.update({ deadlines })
  }
}

const isAttemptInProgress = ({ status }: HomeSiteTxn): boolean =>
  status === 'running' || status === 'requesting' || status === 'blocked'

export const isTxnUnfinished = (txn: HomeSiteTxn): boolean => isAttemptInProgress(txn) || txn.status === 'restarting'

/** Returns the key that a requesting or blocked transaction needs. */
export const getRequestedLockKey = ({ operations, completed }: HomeSiteTxn): string => operations[completed]?.key ?? ''
