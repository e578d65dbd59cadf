import { validateConsensusInputs } from '../../../core/protocol-kit/consensus-invariants-and-inputs.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { DELAY_ONLY_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import { benOrSpec, initBenOrNode } from './definitions.ts'
import { benOrInvariants, benOrMetrics } from './invariants.ts'
import * as rules from './rules.ts'
import { getBenOrVisuals, labelBenOrMessage, viewBenOrNode } from './view.ts'

const onMessage = [
  { guard: 'shouldIgnoreBenOrMessage', actions: 'ignoreBenOrMessage' },
  { actions: 'storeBenOrMessage' },
] as const

/**
 * Binary consensus in an asynchronous system (Ben-Or, "Another Advantage of Free Choice", 1983), in the crash-fault form
 * of Aguilera and Toueg (2012). With a coin that always gives 0 it is deterministic, and shows the FLP impossibility.
 */
export const protocol = defineProtocol(benOrSpec, rules, {
  id: 'ben-or',
  version: 1,
  title: 'Ben-Or and FLP',
  idLabels: { messages: { report: 'REPORT', propose: 'PROPOSE' }, states: { phase1: 'phase 1', phase2: 'phase 2' } },
  leaderTitle: null,
  operations: [],
  laneLabels: {
    proposesValue: 'propose {value}',
    proposesWithoutMajority: 'propose {value}',
    proposesNothing: 'propose ?',
    decides: 'decide {value}',
    adopts: 'adopt {value}',
    takesFixedCoin: 'coin 0',
    flipsCoin: 'coin {value}',
  },
  assumes: ({ f }) => ({ tolerates: [...DELAY_ONLY_FAULTS, 'crash', 'duplicate'], reliable: true, maxCrashes: f }),
  validateSetup: ({ f, inputs }, { length }) =>
    length > 2 * f && Number.isInteger(f)
      ? validateConsensusInputs(inputs, length, 1)
      : { knob: 'f', found: String(f), expected: `a whole number below half of the ${length} nodes` },
  typicalCluster: ({ f }) => ({
    sizes: [1, 2, 3].map((extra) => 2 * Math.max(f, 1) + extra),
    clients: 0,
    createWorkload: () => [],
  }),
  invariants: benOrInvariants,
  metrics: benOrMetrics,
  view: viewBenOrNode,
  label: labelBenOrMessage,
  visuals: getBenOrVisuals,
  replicates: false,
  start: initBenOrNode,
  chart: {
    initial: 'idle',
    on: { report: onMessage, propose: onMessage },
    states: {
      idle: {
        on: {
          start: [
            { guard: 'isFirstBenOrBoot', target: 'phase1' },
            { target: 'halted', actions: 'abstainFromBenOr' },
          ],
        },
      },
      phase1: {
        entry: 'broadcastBenOrEstimate',
        always: [
          { guard: 'canProposeValue', target: 'phase2', actions: 'proposeBenOrValue' },
          { guard: 'hasBenOrQuorum', target: 'phase2', actions: 'proposeNoBenOrValue' },
        ],
      },
      phase2: {
        always: [
          { guard: 'hasBenOrNodeDecided', target: 'halted', actions: 'haltAfterDeciding' },
          { guard: 'canDecideValue', target: 'phase1', actions: 'decideBenOrValue' },
          { guard: 'canAdoptValue', target: 'phase1', actions: 'adoptBenOrValue' },
          { guard: 'hasBenOrQuorum', target: 'phase1', actions: 'adoptCoinFlip' },
        ],
      },
      halted: {},
    },
  },
})
