import type { NodeState } from '../../../core/engine/protocol.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { epidemicMetrics } from './metrics.ts'
import * as rules from './rules.ts'
import { initEpidemicSite, epidemicSpec, type EpidemicSiteState } from './definitions.ts'
import { labelEpidemicMessage, getEpidemicVisuals, viewEpidemicNode } from './view.ts'

/**
 * Rumour mongering (Demers et al. 1987, "Epidemic Algorithms for Replicated Database Maintenance", §1.4). If sites
 * never lose interest, updates spread as in anti-entropy (§1.3). An update is only a name, and never replaces another.
 */
export const protocol = defineProtocol(epidemicSpec, rules, {
  id: 'epidemic',
  version: 1,
  title: 'Rumor mongering',
  idLabels: { messages: { share: 'rumor' }, states: { quiet: 'not infective' } },
  operations: [
    { op: 'tell', label: 'Send a rumor', by: 'client', takes: ['key'], template: 'spread {key}' },
    { op: 'plant', label: 'Inject a rumor', by: 'operator', takes: ['key'], template: 'spread {key}' },
  ],
  invariants: [],
  metrics: epidemicMetrics,
  estimateStepCost: ({ context }: NodeState<EpidemicSiteState>) => 1 + context.disk.known.length / 10,
  view: viewEpidemicNode,
  label: labelEpidemicMessage,
  visuals: getEpidemicVisuals,
  replicates: false,
  start: initEpidemicSite,
  whenDiskIsFull: 'refuse',
  chart: {
    initial: 'quiet',
    on: {
      start: { actions: 'startPullGossipTimer' },
      cycleTimeout: { target: '.deciding', actions: 'runGossipCycle' },
      share: { target: '.deciding', actions: 'receiveRumours' },
      request: { target: '.deciding', actions: 'injectClientRumour' },
      op: { target: '.deciding', actions: 'injectOperatorRumour' },
    },
    states: {
      deciding: { always: [{ guard: 'isSpreadingRumours', target: 'infective' }, { target: 'quiet' }] },
      /** The state in which the site is not spreading any update. */
      quiet: {},
      infective: { on: { pull: { actions: 'answerRumourPull' }, feedback: { actions: 'handleRumourFeedback' } } },
    },
  },
})
