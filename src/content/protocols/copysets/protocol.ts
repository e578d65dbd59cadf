import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { measures } from './invariants.ts'
import * as rules from './rules.ts'
import { boot, copysets } from './definitions.ts'
import { marks, view } from './view.ts'

/** Cidon and others, "Copysets: Reducing the Frequency of Data Loss in Cloud Storage", 2013. */
export const protocol = defineProtocol(copysets, rules, {
  id: 'copysets',
  version: 1,
  title: 'Copysets and power outages',
  operations: [
    {
      op: 'losses',
      label: 'Ask how often data was lost',
      by: 'client',
      takes: [],
      changes: false,
      template: 'tell how often data was lost',
    },
    { op: 'outage', label: 'Cut the power for a moment', by: 'operator', takes: [], template: 'cut the power' },
  ],
  invariants: [],
  metrics: measures,
  view,
  visuals: marks,
  label: () => undefined,
  // The copies lie within a cluster: none holds a copy of another.
  replicates: false,
  start: boot,
  chart: {
    initial: 'whole',
    on: {
      start: { target: '.counting', actions: 'begin' },
      op: { target: '.counting', actions: 'losePower' },
      request: { actions: 'serve' },
    },
    states: {
      counting: { always: [{ guard: 'hasLost', target: 'damaged' }, { target: 'whole' }] },
      whole: {},
      /** The last outage has lost data. */
      damaged: {},
    },
  },
})
