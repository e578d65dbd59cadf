import type { QuorumNode, QuorumTask } from '../definitions.ts'

/** Guards that derive a node's statechart state from the phases of its tasks. */

const hasTaskIn =
  (phase: QuorumTask['phase']) =>
  ({ tasks }: QuorumNode): boolean =>
    Object.values(tasks).some((task) => task.phase === phase)

export const isDelegated = hasTaskIn('delegated')
export const isInReadPhase = hasTaskIn('gather')
export const isInWritePhase = hasTaskIn('store')
/** Returns true if every task has produced its result. Lingering tasks only collect late replies. */
export const isComplete = ({ tasks }: QuorumNode): boolean =>
  Object.values(tasks).every(({ phase }) => phase === 'linger')

export const isIdle = ({ tasks }: QuorumNode): boolean => Object.keys(tasks).length === 0
export const isBusy = (node: QuorumNode): boolean => !isIdle(node)
