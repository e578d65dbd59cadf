import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('runs', {
  title: 'Tree of runs',
  shown: 'Which run is shown',
  run: 'Run {id}',
  onlyOne: 'There is one run so far. An act in the past starts another and keeps this one.',

  broken: { one: '{count} promise broken', other: '{count} promises broken' },
  noViolations: 'nothing broken so far',
  notPlayed: 'not played yet',

  rename: 'Rename',
  renameRun: 'Rename run {id}',
  nameOf: 'Name of run {id}',
  compare: 'Compare',
  compareRun: 'Compare run {id} with the shown one',
  prune: 'Prune',
  pruneRun: 'Prune run {id}',
  restore: 'Restore',
  restoreRun: 'Restore run {id}',
  pruned: { one: '{count} pruned run', other: '{count} pruned runs' },

  renamedToast: 'Run {id} is called “{name}”.',
  nameClearedToast: 'Run {id} has no name any more.',
  prunedToast: 'Run {id} is out of sight.',
  restoredToast: 'Run {id} is back.',
})
