import type { OnOffNodeFaultKind } from '../../core/engine/interventions.ts'
import { defineStrings } from '../../lib/i18n.ts'

interface ToggleFaultStrings {
  /** The node's status, as shown on the stage, in the panel and on the timeline. */
  state(): string
  /** The menu items that start and end the fault, and their hints. */
  start(): string
  startHint(): string
  end(): string
  endHint(): string
  /** Labels of the intervention in the script. */
  startAction(params: { readonly node: string }): string
  endAction(params: { readonly node: string }): string
  /** Descriptions of the event in the trace. */
  started(params: { readonly node: string }): string
  ended(params: { readonly node: string }): string
}

export const onOffNodeFaultStrings: Readonly<Record<OnOffNodeFaultKind, ToggleFaultStrings>> = {
  diskFull: defineStrings('disk-full', {
    state: 'disk full',
    start: 'Fill the disk',
    startHint: 'The node cannot write to its disk.',
    end: 'Free disk space',
    endHint: 'The node can write to its disk again.',
    startAction: 'Fill {node}’s disk',
    endAction: 'Free space on {node}’s disk',
    started: '{node}’s disk is full.',
    ended: '{node}’s disk has free space.',
  }),
  noFsync: defineStrings('no-fsync', {
    state: 'fsync off',
    start: 'Turn off fsync',
    startHint: 'A crash loses everything written since the last sync.',
    end: 'Turn on fsync',
    endHint: 'Data written to disk survives a crash.',
    startAction: 'Turn off fsync on {node}',
    endAction: 'Turn on fsync on {node}',
    started: '{node} stops syncing its writes to disk.',
    ended: '{node} syncs its writes to disk.',
  }),
}
