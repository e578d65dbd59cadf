import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { copysetsMetrics } from './metrics.ts'
import * as rules from './rules.ts'
import { initCopysetsCluster, copysetsSpec } from './definitions.ts'
import { getCopysetsVisuals, viewCopysetsNode } from './view.ts'

/** Cidon et al., "Copysets: Reducing the Frequency of Data Loss in Cloud Storage", 2013. */
export const protocol = defineProtocol(copysetsSpec, rules, {
  id: 'copysets',
  version: 1,
  title: 'Copysets and power outages',
  idLabels: {
    guards: { didPowerOutageLoseData: 'outage lost data' },
    states: { counting: 'checking', whole: 'intact', damaged: 'data lost' },
  },
  operations: [
    {
      op: 'losses',
      label: 'Count data loss incidents',
      by: 'client',
      takes: [],
      changes: false,
      template: 'count data loss incidents',
    },
    { op: 'outage', label: 'Cause a power outage', by: 'operator', takes: [], template: 'cut the power' },
  ],
  invariants: [],
  metrics: copysetsMetrics,
  view: viewCopysetsNode,
  visuals: getCopysetsVisuals,
  label: () => undefined,
  // Each node models a whole cluster, so nodes are not replicas of each other.
  replicates: false,
  start: initCopysetsCluster,
  chart: {
    initial: 'whole',
    on: {
      start: { target: '.counting', actions: 'startCopysetsCluster' },
      op: { target: '.counting', actions: 'simulatePowerOutage' },
      request: { actions: 'replyWithDataLossCount' },
    },
    states: {
      counting: { always: [{ guard: 'didPowerOutageLoseData', target: 'damaged' }, { target: 'whole' }] },
      whole: {},
      /** The state in which the last power outage lost data. */
      damaged: {},
    },
  },
})
