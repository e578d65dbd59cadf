import {
  consensusAgreement,
  consensusTermination,
  consensusValidity,
  firstDecisionMetrics,
} from '../../../core/protocol-kit/consensus-invariants-and-inputs.ts'
import { getStepNotes } from '../../../core/protocol-kit/step-notes-and-sends.ts'
import { counterMetric } from '../../../core/protocol-kit/counter-metric.ts'
import { bivalentRoundsMetric, univalentWithinThreeRounds } from './bivalent-rounds-metric.ts'

export const benOrInvariants = [consensusAgreement, consensusValidity, consensusTermination, univalentWithinThreeRounds]

const coinFlips = counterMetric({
  id: 'coinFlips',
  title: 'Random coin flips',
  unit: 'flips',
  step: (count, _event, _before, _after, _config, effects = []) =>
    count + getStepNotes({ effects }, 'flipsCoin').length,
})

export const benOrMetrics = [...firstDecisionMetrics, bivalentRoundsMetric, coinFlips]
