import {
  agreementInvariant,
  counterMetric,
  createRowVisual,
  defineProtocol,
  DELAY_ONLY_FAULTS,
  firstDecisionMetrics,
  getNotesEmittedInStep,
  terminationInvariant,
  validateConsensusInputs,
  validityInvariant,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
} from '#kit'
import { getPhaseMessages, machine, spec, type NoteName, type State } from './server.ts'
import { bivalentRoundsMetric } from './valency.ts'

function view({ context, byzantine }: NodeState<State>): NodeRoleDisplay {
  const { decision, round, awaits, estimate, hasCrashed } = context
  if (byzantine) return { kind: 'other', label: 'faulty' }
  if (decision) return { kind: 'other', label: `decided ${decision.value}`, tint: 'done' }
  if (hasCrashed) return { kind: 'other', label: 'stopped' }
  const label = awaits ? `round ${round}` : 'idle'
  return { kind: 'other', label, detail: `x = ${estimate}`, isDetailEssential: true }
}

function visuals({ context }: NodeState<State>): readonly ProtocolVisual[] {
  const noun = context.awaits === 'propose' ? 'proposal' : 'report'
  const text = getPhaseMessages(context).map(({ value }) => value)
  const items = text.length > 0 ? [{ text: `${noun}${text.length > 1 ? 's' : ''} ${text.join(' ')}` }] : []
  return [createRowVisual('counted', 'Messages counted in this phase', items)]
}

const proposalLabel = { text: '{values} → propose\u00A0{value}', heading: 'PROPOSE\nround {round}' }

const coinFlips = counterMetric({
  id: 'coinFlips',
  title: 'Random coin flips',
  unit: 'flips',
  step: (count, _event, _before, _after, _config, effects = []) =>
    count + getNotesEmittedInStep<NoteName>({ effects }, 'flipsCoin').length,
})

/**
 * Binary consensus in an asynchronous system (Ben-Or, "Another Advantage of Free Choice", 1983), in the crash-fault form
 * of Aguilera and Toueg (2012). With a coin that always gives 0 it is deterministic, and shows the FLP impossibility.
 */
export const protocol = defineProtocol(spec, machine, {
  id: 'ben-or',
  version: 1,
  title: 'Ben-Or and FLP',
  idLabels: { states: { benOr: 'Ben-Or', phase1: 'phase 1', phase2: 'phase 2' } },
  leaderTitle: null,
  operations: [],
  laneLabels: {
    reports: { text: 'input {input}', heading: 'REPORT\nround {round}' },
    ignoresMessage: { text: '', is: 'ignored' },
    proposesValue: proposalLabel,
    proposesWithoutMajority: proposalLabel,
    proposesNothing: { ...proposalLabel, text: '{values} → propose\u00A0?' },
    decides: { text: '{values} → decide\u00A0{value}', is: 'outcome' },
    adopts: '{values} → adopt\u00A0{value}',
    takesFixedCoin: { text: '{values} → coin:\u00A00', is: 'decisive' },
    flipsCoin: { text: '{values} → coin:\u00A0{value}', is: 'decisive' },
  },
  assumes: ({ f }) => ({ tolerates: [...DELAY_ONLY_FAULTS, 'crash', 'duplicate'], reliable: true, maxCrashes: f }),
  validateSetup: ({ f, inputs }, { length }) =>
    length > 2 * f
      ? validateConsensusInputs(inputs, length, 1)
      : { knob: 'f', found: String(f), expected: `a whole number below half of the ${length} nodes` },
  typicalCluster: ({ f }) => ({
    sizes: [1, 2, 3].map((extra) => 2 * Math.max(f, 1) + extra),
    clients: 0,
    createWorkload: () => [],
  }),
  invariants: [
    agreementInvariant,
    validityInvariant,
    {
      ...terminationInvariant,
      whyNotGuaranteed: ({ coin }) => coin === 'fixed' && 'without random choices, by the FLP result',
    },
  ],
  metrics: [...firstDecisionMetrics, bivalentRoundsMetric, coinFlips],
  figure: 'cards',
  view,
  visuals,
  replicates: false,
})
