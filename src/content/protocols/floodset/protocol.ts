import {
  consensusAgreementInvariant,
  consensusTerminationInvariant,
  consensusValidityInvariant,
  firstDecisionMetrics,
  validateConsensusInputs,
} from '../../../core/protocol-kit/consensus-invariants-and-inputs.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { floodSetSpec, getFloodSetRoundSchedule, initFloodSetNode, type FloodSetConfig } from './definitions.ts'
import * as rules from './rules.ts'
import { getFloodSetVisuals, labelFloodSetMessage, viewFloodSetNode } from './view.ts'

const hasTooFewRounds = ({ rounds, f }: FloodSetConfig): boolean => rounds > 0 && rounds <= f

const onEarlyMessage = { guard: 'isLaterFloodSetRound', actions: 'bufferNextRoundMessage' } as const

/** Consensus in synchronous rounds despite f crashes (Lynch, "Distributed Algorithms", 1996). It decides the minimum. */
export const protocol = defineProtocol(floodSetSpec, rules, {
  id: 'floodset',
  version: 1,
  title: 'FloodSet',
  idLabels: { messages: { values: 'VALUES' } },
  leaderTitle: null,
  operations: [],
  laneLabels: { learns: 'W = {known}', decides: 'decide {value}', discardsLate: 'too late' },
  assumes: ({ f, roundMs }) => ({ tolerates: ['crash', 'duplicate'], maxCrashes: f, maxDelayMs: roundMs }),
  rounds: getFloodSetRoundSchedule,
  validateSetup: ({ f, inputs }, { length }) =>
    length > f && Number.isInteger(f)
      ? validateConsensusInputs(inputs, length, 99)
      : { knob: 'f', found: String(f), expected: `a whole number below the number of nodes, ${length}` },
  configWarnings: (config) =>
    hasTooFewRounds(config)
      ? [`With fewer than f + 1 = ${config.f + 1} rounds, FloodSet does not guarantee agreement.`]
      : [],
  typicalCluster: ({ f }) => ({
    sizes: [0, 1, 2].map((extra) => Math.max(f + 2, 3) + extra),
    clients: 0,
    createWorkload: () => [],
  }),
  invariants: [
    { ...consensusAgreementInvariant, isGuaranteed: (config) => !hasTooFewRounds(config as FloodSetConfig) },
    consensusValidityInvariant,
    consensusTerminationInvariant,
  ],
  metrics: firstDecisionMetrics,
  view: viewFloodSetNode,
  label: labelFloodSetMessage,
  visuals: getFloodSetVisuals,
  replicates: false,
  start: initFloodSetNode,
  chart: {
    initial: 'waiting',
    on: { values: { actions: 'discardPastRoundMessage' } },
    states: {
      waiting: {
        on: {
          start: [
            { guard: 'isFirstFloodSetBoot', actions: 'awaitNextFloodSetRound' },
            { target: 'stopped', actions: 'abstainFromFloodSet' },
          ],
          values: onEarlyMessage,
          roundTimeout: { target: 'flooding' },
        },
      },
      flooding: {
        entry: ['floodKnownValues', 'awaitNextFloodSetRound'],
        exit: 'recordFloodSetRound',
        on: {
          values: [{ guard: 'isCurrentFloodSetRound', actions: 'mergeFloodedValues' }, onEarlyMessage],
          roundTimeout: [
            { guard: 'isLastFloodSetRound', target: 'decided', actions: 'decideMinimumValue' },
            { target: 'flooding', reenter: true },
          ],
        },
      },
      decided: {},
      stopped: { on: { values: {} } },
    },
  },
})
