import { microsToMs } from '../../../../core/engine/protocol.ts'
import { txnLockingSpec, type HomeSiteTxn, type TxnLockingMessageOf } from '../definitions.ts'
import { formatTxnCycle, getYoungestTxn } from '../lock-table.ts'
import { isDeadlockProbeInitiator } from '../parse-schedule-and-placement.ts'
import type { TxnLockingStepBuilder } from './step-builder.ts'

/** Chandy, Misra & Haas 1983, for the AND model. A probe also records its path, which determines the victim. */

const { note } = txnLockingSpec

type Probe = TxnLockingMessageOf<'probe'>

function sendProbes(step: TxnLockingStepBuilder, txn: HomeSiteTxn, probe: Omit<Probe, 'type' | 'to'>): void {
  const path = [...probe.path, txn.name]
  const hasBranched = probe.hasBranched || txn.waitsFor.length > 1
  for (const to of txn.waitsFor) step.sendToHome(to, { type: 'probe', path, to, round: probe.round, hasBranched })
}

export function startDeadlockProbe(step: TxnLockingStepBuilder, txn: HomeSiteTxn): void {
  const round = txn.probeRound + 1
  step.emit(note('startsProbe', { txn: txn.name, blockers: txn.waitsFor.join(', ') }))
  sendProbes(step, step.updateTxn(txn, { probeRound: round }), { path: [], round, hasBranched: false })
}

/** Starts a probe after the probe delay. If `initiators` is set, it also waits for the schedule's last access. */
export function scheduleDeadlockProbe(step: TxnLockingStepBuilder, txn: HomeSiteTxn): void {
  const { initiators, probeDelayMs } = step.config
  if (!isDeadlockProbeInitiator(initiators, txn.number)) return
  const delayMs = Math.max(probeDelayMs, initiators.trim() ? microsToMs(step.site.lastAccessEndsAt - step.now) : 0)
  step.cancelDeadlines(txn.number, 'probe')
  if (delayMs === 0) startDeadlockProbe(step, txn)
  else step.addDeadline('probe', txn.number, delayMs)
}

export function startManualDeadlockProbes(step: TxnLockingStepBuilder): void {
  const blocked = step.site.transactions.filter(({ status }) => status === 'blocked')
  if (step.config.algorithm !== 'edge-chasing') step.emit(note('rejects', { reason: 'only edge chasing uses probes' }))
  else if (blocked.length === 0) step.emit(note('rejects', { reason: 'none of its transactions is blocked' }))
  else for (const txn of blocked) startDeadlockProbe(step, txn)
}

export function receiveDeadlockProbe(step: TxnLockingStepBuilder, probe: Probe): void {
  const { path, to, round } = probe
  const [initiator = to] = path
  const discard = (reason: string) => step.emit(note('discardsProbe', { initiator, txn: to, reason }))
  const txn = step.findAttempt(to)
  if (!txn) return discard('has ended')
  if (txn.status !== 'blocked') return discard('is not known to be blocked')
  if (to === initiator)
    return round === txn.probeRound ? declareDeadlock(step, txn, probe) : discard('has finished that search')
  const search = `${initiator}/${round}`
  if (txn.forwardedProbes.includes(search)) return discard('has already forwarded it')
  step.emit(note('forwardsProbe', { initiator, txn: to, blockers: txn.waitsFor.join(', ') }))
  sendProbes(step, step.updateTxn(txn, { forwardedProbes: [...txn.forwardedProbes, search] }), probe)
}

function declareDeadlock(step: TxnLockingStepBuilder, initiator: HomeSiteTxn, { path, hasBranched }: Probe): void {
  const isYoungest = step.config.rules['one-victim']
  const txn = isYoungest ? getYoungestTxn(path) : initiator.name
  const choice = isYoungest ? 'the youngest in the cycle' : 'the initiator'
  step.updateTxn(initiator, { probeRound: initiator.probeRound + 1 })
  step.emit(note('detects', { cycle: formatTxnCycle(path), txn, choice }))
  step.sendToHome(txn, { type: 'abort', txn, cause: 'victim' })
  // A search reports one cycle, but the initiator may also be in another one that does not contain the victim.
  // A named initiator searches only once, as in an exercise.
  if (hasBranched && txn !== initiator.name && step.config.initiators.trim() === '')
    step.addDeadline('probe', initiator.number, step.drawRetryDelayMs(initiator))
}
