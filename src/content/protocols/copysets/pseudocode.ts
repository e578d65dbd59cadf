import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { formatCopysetMachineList, getLastPowerOutage, type CopysetsState } from './definitions.ts'

/** Follows §2 and §4 of the Copysets paper, with N machines, R replicas and the scatter width S. */
const text = `
# Replica placement
when the cluster is created                  @ on:start !note:survives !note:loses eval:parameters
  any R machines form a copyset              @ only:scheme=anywhere
  a machine and any R − 1 of the next S machines form a copyset   @ only:scheme=window
  P := ⌈S / (R − 1)⌉                         @ eval:permutations only:scheme=copysets
  create P random permutations of the N machines   @ only:scheme=copysets
  split each into groups of R: the copysets  @ only:scheme=copysets
  store each chunk on one copyset
  (every copyset holds some chunk)

# Correlated failure
on a power outage                            @ note:survives | note:loses
  some random machines do not restart        @ eval:failed
  if all machines of a copyset failed        @ eval:isCopysetDead
    its chunks are lost
  otherwise every chunk has a replica        @ note:survives
  replace the failed machines

## Requests
on a client request, count the losses        @ on:request
`

type Step = PseudocodeHandledEvent<CopysetsState>

const evaluators = {
  parameters({ after: { disk } }: Step): PseudocodeLineEvaluation {
    if (!disk) return undefined
    const { machines, replicas, scatterWidth, scheme } = disk.placement
    return `N = ${machines}, R = ${replicas}${scheme === 'anywhere' ? '' : `, S = ${scatterWidth}`}`
  },
  permutations({ after: { disk } }: Step) {
    const { scatterWidth = 0, replicas = 2 } = disk?.placement ?? {}
    return `P = ${Math.ceil(scatterWidth / (replicas - 1))}`
  },
  failed({ after }: Step) {
    const { dead, failed = [] } = getLastPowerOutage(after) ?? {}
    return failed.length > 1
      ? `machines ${formatCopysetMachineList(failed)}`
      : `${dead} of ${after.disk?.placement.machines}`
  },
  isCopysetDead({ after }: Step): PseudocodeLineEvaluation {
    const lost = getLastPowerOutage(after)?.lost
    return lost
      ? [true, `${formatCopysetMachineList(lost)} form a copyset`]
      : [false, 'every copyset has a running machine']
  },
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'not modeled; an outage ends before the next one starts',
    links: 'not modeled; one node stands for a whole cluster',
    failures: 'correlated: a power outage permanently destroys random machines',
  }),
  text,
  evaluators,
}
