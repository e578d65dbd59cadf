import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { invariants, measures } from './invariants.ts'
import * as rules from './rules.ts'
import { boot, fleet } from './definitions.ts'
import { marks, view } from './view.ts'

/**
 * Machines that break and are rebuilt, alone or with spares, in virtual years: a second stands for a day. After Gray, "Why Do
 * Computers Stop and What Can Be Done About It?", 1985.
 */
export const protocol = defineProtocol(fleet, rules, {
  id: 'fleet',
  version: 2,
  title: 'Machines that break',
  timeUnit: 'day',
  operations: [{ op: 'use', label: 'Use a service', by: 'client', takes: [] }],
  invariants,
  metrics: measures,
  view,
  visuals: marks,
  label: () => undefined,
  // What the services keep is no part of this: nobody holds a copy of anything.
  replicates: false,
  start: boot,
  chart: {
    initial: 'booting',
    on: {
      nextTimeout: { target: '.changing', actions: 'goOn' },
      request: { actions: 'serve' },
    },
    states: {
      booting: { on: { start: { target: 'changing', actions: 'begin' } } },
      changing: {
        always: [
          { guard: 'hasServiceDown', target: 'serviceDown' },
          { guard: 'hasMachineDown', target: 'machineDown' },
          { target: 'whole' },
        ],
      },
      whole: {},
      /** All services are up, and some machine is being rebuilt. */
      machineDown: {},
      serviceDown: {},
    },
  },
})
