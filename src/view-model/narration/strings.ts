import { writeDurabilityLabels } from '../../lib/write-status.ts'
import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('tell', {
  nothingYet: 'Nothing has happened yet.',
  brokenAt: '{promise} · broken at {time}',
  lost: `{client} was told OK for {write}. It is ${writeDurabilityLabels.lost}.`,
  lostMany: {
    one: `{clients} was told OK for {number} writes that are ${writeDurabilityLabels.lost}.`,
    other: `{clients} were told OK for {number} writes that are ${writeDurabilityLabels.lost}.`,
  },

  // The response that a client got, and where its write is stored.
  waiting: 'waits for an answer',
  ok: 'OK',
  refused: 'refused',
  noEffect: 'no effect',
  unknown: 'no answer',
  unknownHint: '{who} cannot know whether it was done',
  noLongerStored: 'no longer on any server',
  otherClientsRow: 'shown a row of {client}',
  committed: 'committed',
  rolledBack: 'rolled back',
  thenLost: `OK, then ${writeDurabilityLabels.lost}`,
  atRisk: `OK, ${writeDurabilityLabels.atRisk}`,
  outOfReach: `OK, ${writeDurabilityLabels.outOfReach}`,
  overwritten: 'replaced by another write',
  replacedButStored: 'replaced since, still {where}',
  removed: 'removed since',
  on: 'on {node}',
  onOnly: 'on {node} only',
  onSome: 'on {copies} of {of}',
  onDisks: { one: 'on the disk of {nodes}', other: 'on the disks of {nodes}' },
  andOnDisks: {
    one: '{running}, and on the disk of {nodes}',
    other: '{running}, and on the disks of {nodes}',
  },
  discardedOn: 'set aside on {nodes}',
  onNone: 'on no server',

  inMs: '{measure}, ms',
})

/** Names of the common metrics, by their ids in `core/checkers/checkers-and-metrics.ts`. Protocols name their own. */
export const metricNames = defineStrings('measures', {
  ok: 'Requests answered',
  failed: 'Requests failed',
  unknown: 'No answer in time',
  ackLatencyMs: 'Median time until a write is OK',
  ackLatencyP99Ms: '99 of 100 writes are OK within',
  longestWaitMs: 'Longest wait',
  ackedLost: 'Acknowledged writes lost',
  lostWindowMs: 'How far back the losses reach',
  availability: 'Share of requests answered OK',
  goodput: 'Requests answered OK a second',
  timeToRestoreMs: 'Longest time that a client went unserved',
  messagesSent: 'Messages sent',
  bytesSent: 'Bytes sent',
  leaderlessMs: 'Leaderless',
  idsOwnedTwice: 'Ids owned twice',
  crossUserViews: 'Cross user views',
  aborts: 'Transactions rolled back',
  commits: 'Transactions committed',
})
