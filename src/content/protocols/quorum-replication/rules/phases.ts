import type { Node, Task } from '../definitions.ts'

/** What a node is at, as its operations are. */

const isIn =
  (phase: Task['phase']) =>
  ({ tasks }: Node): boolean =>
    Object.values(tasks).some((task) => task.phase === phase)

export const isDelegated = isIn('delegated')
export const isGathering = isIn('gather')
export const isStoring = isIn('store')
/** What lingers has been answered. */
export const isAnswered = ({ tasks }: Node): boolean => Object.values(tasks).every(({ phase }) => phase === 'linger')

export const isIdle = ({ tasks }: Node): boolean => Object.keys(tasks).length === 0
export const isBusy = (node: Node): boolean => !isIdle(node)
