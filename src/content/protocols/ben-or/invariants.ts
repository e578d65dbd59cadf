import type { Metric } from '../../../core/engine/protocol.ts'
import {
  consensusAgreement,
  consensusTermination,
  consensusValidity,
  firstDecisionMetrics,
} from '../../../core/protocol-kit/consensus-invariants-and-inputs.ts'
import { getStepNotes } from '../../../core/protocol-kit/step-notes-and-sends.ts'
import { bivalentRoundsMetric, univalentWithinThreeRounds } from './bivalent-rounds-metric.ts'

export const benOrInvariants = [consensusAgreement, consensusValidity, consensusTermination, univalentWithinThreeRounds]

const coinFlips: Metric<number> = {
  id: 'coinFlips',
  title: 'Random coin flips',
  unit: 'flips',
  start: () => 0,
  step: (count, _event, _before, _after, _config, effects = []) =>
    count + getStepNotes({ effects }, 'flipsCoin').length,
  value: (count) => count,
}

export const benOrMetrics = [...firstDecisionMetrics, bivalentRoundsMetric, coinFlips]
