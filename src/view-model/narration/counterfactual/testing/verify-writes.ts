import type { Micros } from '../../../../core/engine/protocol.ts'
import type { CounterfactualClaim } from '../claim-types.ts'
import type { RunReplayTestOracle } from './run-oracle.ts'

type WritesClaim = Extract<CounterfactualClaim, { is: 'writes' }>

/** Verifies that exactly the claimed writes have the outcome. Returns `true` or the actual outcomes. */
export function verifyWritesClaim(claim: WritesClaim, run: RunReplayTestOracle, at: Micros): unknown {
  const { fate, whose, writes } = claim
  const calls = run.callsAt(at)
  const outcomeOf = (id: string) => {
    const call = calls.find(({ op }) => op.id === id)
    return call?.outcome === 'open' ? 'waits' : call && getOutcome(run, id, at)
  }
  const ids = writes.map(({ op }) => op.id).toSorted()
  const clientOf = (id: string) => calls.find(({ op }) => op.id === id)?.client
  // A claim that one client lost writes must cover all lost writes. A single write is checked alone.
  const actual =
    ids.length === 1
      ? ids.filter((id) => outcomeOf(id) === fate)
      : [...run.writesAt(at).keys()]
          .filter((id) => fate === 'lost' || whose === undefined || clientOf(id) === whose)
          .filter((id) => outcomeOf(id) === fate)
          .toSorted()
  const areFromOneClient = whose === undefined || ids.every((id) => clientOf(id) === whose)
  return (
    (actual.join() === ids.join() && areFromOneClient && isOnDisks(claim, run, at)) || {
      actual,
      is: ids.map(outcomeOf),
    }
  )
}

function isOnDisks({ writes, on = [] }: WritesClaim, run: RunReplayTestOracle, at: Micros): boolean {
  if (on.length === 0) return true
  const disks = run
    .serversAt(at)
    .filter(({ up }) => up === 'down')
    .filter((node) =>
      run.plan.protocol
        .replica(node)
        .some(({ op, state }) => state !== 'undone' && writes.some((write) => write.op.id === op)),
    )
  return (
    disks
      .map(({ id }) => id)
      .toSorted()
      .join() === on.join()
  )
}

function getOutcome(run: RunReplayTestOracle, id: string, at: Micros): WritesClaim['fate'] {
  const status = run.writesAt(at).get(id)
  if (status === undefined) return 'unacknowledged'
  if (run.lostAt(at).includes(id)) return 'lost'
  if (status === 'onDeadDisk' || status === 'gone') return 'outOfReach'
  return run.atRiskAt(at).includes(id) ? 'atRisk' : status
}
