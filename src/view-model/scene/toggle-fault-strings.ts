import type { OnOffNodeFaultKind } from '../../core/engine/interventions.ts'
import { defineStrings } from '../../lib/i18n.ts'

interface ToggleFaultStrings {
  /** The node's status, as shown on the stage, in the panel and on the timeline. */
  state(): string
  /** Items and hints in the node's menu. */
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

/** UI strings for each on/off node fault. */
export const toggleFaultStrings: Readonly<Record<OnOffNodeFaultKind, ToggleFaultStrings>> = {
  diskFull: defineStrings('disk-full', {
    state: 'disk full',
    start: 'Fill the disk',
    startHint: 'It cannot store anything.',
    end: 'Free the disk',
    endHint: 'It can store again.',
    startAction: 'Fill the disk of {node}',
    endAction: 'Free the disk of {node}',
    started: 'The disk of {node} is full.',
    ended: 'The disk of {node} has room.',
  }),
  noFsync: defineStrings('no-fsync', {
    state: 'disk not synced',
    start: 'Stop syncing the disk',
    startHint: 'A crash goes back to what was synced last.',
    end: 'Sync the disk again',
    endHint: 'What is stored survives a crash.',
    startAction: '{node} stops waiting for its disk',
    endAction: '{node} waits for its disk again',
    started: '{node} stops waiting for its disk.',
    ended: '{node} waits for its disk.',
  }),
}
