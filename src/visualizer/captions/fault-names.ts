import { isFaultKind, type FaultKind } from '#engine/simulator/faults/interventions.ts'

const faultNames: Readonly<Record<FaultKind, string>> = {
  crash: 'crash',
  wipe: 'disk wipe',
  pause: 'pause',
  slow: 'slow node',
  skew: 'clock skew',
  drift: 'clock drift',
  timeout: 'early timeout',
  diskFull: 'full disk',
  noFsync: 'disabled fsync',
  byzantine: 'Byzantine node',
  partition: 'partition',
  cut: 'cut link',
  lossy: 'message loss',
  slowLink: 'slow link',
  bandwidth: 'bandwidth limit',
  drop: 'dropped message',
  replay: 'late message',
  duplicate: 'duplicated message',
  hold: 'delayed message',
  tamper: 'tampered message',
}

/** Returns the display names of the faults in `kinds`, such as "disk wipe" for `wipe`. Skips non-faults. */
export const getFaultDisplayNames = (kinds: readonly string[]): readonly string[] =>
  kinds.filter(isFaultKind).map((kind) => faultNames[kind])

const actionNames: Readonly<Record<string, string>> = {
  ...faultNames,
  send: 'traitor’s message',
  release: 'message delivery',
  add: 'new node',
  remove: 'node removal',
}

/** Returns a noun for any kind of intervention. */
export const getActionName = (kind: string): string => (Object.hasOwn(actionNames, kind) && actionNames[kind]) || kind
