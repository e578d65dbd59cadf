import type { QuorumNodeState, InFlightQuorumOp } from '../definitions.ts'

/** Guards that derive a node's statechart state from the phases of its tasks. */

const hasTaskIn =
  (phase: InFlightQuorumOp['phase']) =>
  ({ tasks }: QuorumNodeState): boolean =>
    Object.values(tasks).some((task) => task.phase === phase)

export const hasDelegatedOp = hasTaskIn('delegated')
export const isInReadPhase = hasTaskIn('gather')
export const isInWritePhase = hasTaskIn('store')
/** Returns true if every task has produced its result. Lingering tasks only collect late replies. */
export const isComplete = ({ tasks }: QuorumNodeState): boolean =>
  Object.values(tasks).every(({ phase }) => phase === 'linger')

export const hasNoQuorumOps = ({ tasks }: QuorumNodeState): boolean => Object.keys(tasks).length === 0
export const hasOpenQuorumOps = (node: QuorumNodeState): boolean => !hasNoQuorumOps(node)
