import {
  consensusAgreementInvariant,
  consensusTerminationInvariant,
  consensusValidityInvariant,
  firstDecisionMetrics,
} from '../../../core/protocol-kit/consensus-invariants-and-inputs.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { counterMetric } from '../../../core/protocol-kit/counter-metric.ts'
import { bivalentRoundsMetric, benOrUnivalenceInvariant } from './bivalent-rounds-metric.ts'

export const benOrInvariants = [
  consensusAgreementInvariant,
  consensusValidityInvariant,
  consensusTerminationInvariant,
  benOrUnivalenceInvariant,
]

const coinFlips = counterMetric({
  id: 'coinFlips',
  title: 'Random coin flips',
  unit: 'flips',
  step: (count, _event, _before, _after, _config, effects = []) =>
    count + getNotesEmittedInStep({ effects }, 'flipsCoin').length,
})

export const benOrMetrics = [...firstDecisionMetrics, bivalentRoundsMetric, coinFlips]
