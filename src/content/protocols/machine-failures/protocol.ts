import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { rackInvariants, rackMetrics } from './invariants.ts'
import * as rules from './rules.ts'
import { initRackState, machineFailuresSpec } from './definitions.ts'
import { getRackVisuals, viewMachineRackNode } from './view.ts'

/**
 * Machine failures and repairs, with or without spares. One second of virtual time models one day. Based on Gray, "Why
 * Do Computers Stop and What Can Be Done About It?", 1985.
 */
export const protocol = defineProtocol(machineFailuresSpec, rules, {
  id: 'fleet',
  version: 2,
  title: 'Machine failures and repairs',
  idLabels: { timers: { next: 'next event' }, states: { whole: 'all up' } },
  timeUnit: 'day',
  operations: [{ op: 'use', label: 'Use a service', by: 'client', takes: [] }],
  invariants: rackInvariants,
  metrics: rackMetrics,
  view: viewMachineRackNode,
  visuals: getRackVisuals,
  label: () => undefined,
  // The services' data is not modeled, so there are no replicas.
  replicates: false,
  start: initRackState,
  chart: {
    initial: 'booting',
    on: {
      nextTimeout: { target: '.changing', actions: 'applyNextFailureOrRepair' },
      request: { actions: 'respondIfServiceUp' },
    },
    states: {
      booting: { on: { start: { target: 'changing', actions: 'startRackFailureModel' } } },
      changing: {
        always: [
          { guard: 'hasServiceDown', target: 'serviceDown' },
          { guard: 'hasMachineDown', target: 'machineDown' },
          { target: 'whole' },
        ],
      },
      whole: {},
      /** All services are up, but at least one machine has failed. */
      machineDown: {},
      serviceDown: {},
    },
  },
})
