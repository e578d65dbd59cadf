import type { OnOffNodeFaultKind } from '#engine/simulator/faults/interventions.ts'

interface ToggleFaultLabels {
  /** The node's status, as shown on the stage, in the panel and on the timeline. */
  readonly state: string
  /** The menu items that start and end the fault, and their hints. */
  readonly start: string
  readonly startHint: string
  readonly end: string
  readonly endHint: string
  /** Labels of the intervention in the script. */
  startAction(node: string): string
  endAction(node: string): string
  /** Descriptions of the event in the trace. */
  started(node: string): string
  ended(node: string): string
}

export const toggleFaultLabels: Readonly<Record<OnOffNodeFaultKind, ToggleFaultLabels>> = {
  diskFull: {
    state: 'disk full',
    start: 'Fill the disk',
    startHint: 'The node cannot write to its disk.',
    end: 'Free disk space',
    endHint: 'The node can write to its disk again.',
    startAction: (node) => `Fill ${node}’s disk`,
    endAction: (node) => `Free space on ${node}’s disk`,
    started: (node) => `${node}’s disk is full.`,
    ended: (node) => `${node}’s disk has free space.`,
  },
  noFsync: {
    state: 'fsync off',
    start: 'Turn off fsync',
    startHint: 'A crash loses everything written since the last sync.',
    end: 'Turn on fsync',
    endHint: 'Data written to disk survives a crash.',
    startAction: (node) => `Turn off fsync on ${node}`,
    endAction: (node) => `Turn on fsync on ${node}`,
    started: (node) => `${node} stops syncing its writes to disk.`,
    ended: (node) => `${node} syncs its writes to disk.`,
  },
}
