import { writeDurabilityLabels } from '../../../lib/acknowledged-write-status.ts'
import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('evidence', {
  writes: { one: '{count} write', other: '{count} writes' },
  reads: { one: '{count} read', other: '{count} reads' },
  transactions: { one: '{count} transaction', other: '{count} transactions' },
  requests: { one: '{count} request', other: '{count} requests' },
  showLoss: `Show how {write} was ${writeDurabilityLabels.lost} at {time}`,
  lostAt: `${writeDurabilityLabels.lost} at {time}`,

  lacksWrite: '{node} does not have {what}',
  hasWrite: '{node} has {what}',
  hasAtRiskWrite: `{node} has {what}, which was acknowledged but is ${writeDurabilityLabels.atRisk}`,
  hasWriteOnDisk: '{node} has {what} on disk',
  setAside: '{node} still stores {what} but does not use it',

  fatalCombination: '{servers}: a shard loses all its replicas',
  harmlessCombination: '{servers}: every shard still has a replica',

  undecided: 'not decided yet',
  neverDecided: 'cannot be decided',

  leaderless: 'Time without a leader',
})
