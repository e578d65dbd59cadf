import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { measures } from './invariants.ts'
import * as rules from './rules.ts'
import { boot, epidemic } from './definitions.ts'
import { label, marks, view } from './view.ts'

/**
 * Demers and others, "Epidemic Algorithms for Replicated Database Maintenance", 1987: rumour mongering (§1.4). Where sites never lose
 * interest, an update spreads as it does by anti-entropy (§1.3). An update is only a name here: none replaces another.
 */
export const protocol = defineProtocol(epidemic, rules, {
  id: 'epidemic',
  version: 1,
  title: 'Rumour mongering',
  operations: [
    { op: 'tell', label: 'Tell a rumour', by: 'client', takes: ['key'], template: 'spread {key}' },
    { op: 'plant', label: 'Plant a rumour', by: 'operator', takes: ['key'], template: 'spread {key}' },
  ],
  invariants: [],
  metrics: measures,
  view,
  label,
  visuals: marks,
  replicates: false,
  start: boot,
  whenDiskIsFull: 'refuse',
  chart: {
    initial: 'quiet',
    on: {
      start: { actions: 'begin' },
      cycleTimeout: { target: '.deciding', actions: 'cycle' },
      share: { target: '.deciding', actions: 'hearRumours' },
      request: { target: '.deciding', actions: 'serve' },
      op: { target: '.deciding', actions: 'plant' },
    },
    states: {
      deciding: { always: [{ guard: 'isInfective', target: 'infective' }, { target: 'quiet' }] },
      /** Susceptible, or removed. */
      quiet: {},
      infective: { on: { pull: { actions: 'answerPull' }, feedback: { actions: 'hearFeedback' } } },
    },
  },
})
