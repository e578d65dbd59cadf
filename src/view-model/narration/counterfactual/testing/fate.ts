import type { Micros } from '../../../../core/engine/protocol.ts'
import type { Claim } from '../claims.ts'
import type { Witness } from './witness.ts'

type Writes = Extract<Claim, { is: 'writes' }>

/** That this became of them, and of no other; true, or what is so instead. */
export function writesTruth(claim: Writes, run: Witness, at: Micros): unknown {
  const { fate, whose, writes } = claim
  const calls = run.callsAt(at)
  const becameOf = (id: string) => {
    const call = calls.find(({ op }) => op.id === id)
    return call?.outcome === 'open' ? 'waits' : call && becameIn(run, id, at)
  }
  const ids = writes.map(({ op }) => op.id).toSorted()
  const clientOf = (id: string) => calls.find(({ op }) => op.id === id)?.client
  // Who loses some must be the only one who does. One alone is told of by its name.
  const are =
    ids.length === 1
      ? ids.filter((id) => becameOf(id) === fate)
      : [...run.writesAt(at).keys()]
          .filter((id) => fate === 'lost' || whose === undefined || clientOf(id) === whose)
          .filter((id) => becameOf(id) === fate)
          .toSorted()
  const areOfOne = whose === undefined || ids.every((id) => clientOf(id) === whose)
  return (are.join() === ids.join() && areOfOne && isOnDisks(claim, run, at)) || { are, is: ids.map(becameOf) }
}

function isOnDisks({ writes, on = [] }: Writes, run: Witness, at: Micros): boolean {
  if (on.length === 0) return true
  const disks = run
    .serversAt(at)
    .filter(({ up }) => up === 'down')
    .filter((node) =>
      run.plan.protocol
        .replica(node)
        .some(({ op, state: fate }) => fate !== 'undone' && writes.some((write) => write.op.id === op)),
    )
  return (
    disks
      .map(({ id }) => id)
      .toSorted()
      .join() === on.join()
  )
}

function becameIn(run: Witness, id: string, at: Micros): Writes['fate'] {
  const found = run.writesAt(at).get(id)
  if (found === undefined) return 'unacknowledged'
  if (run.lostAt(at).includes(id)) return 'lost'
  if (found === 'onDeadDisk' || found === 'gone') return 'outOfReach'
  return run.atRiskAt(at).includes(id) ? 'atRisk' : found
}
