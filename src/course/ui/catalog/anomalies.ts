import { toScenarioId } from '#protocols/catalog/scenario-registry.ts'

/** The isolation anomalies, each with the id of the scenario that demonstrates it. */
export const anomalyScenarios = [
  { id: toScenarioId('dirty-reads'), name: 'Dirty read' },
  { id: toScenarioId('non-repeatable-reads'), name: 'Non-repeatable read' },
  { id: toScenarioId('phantom-reads'), name: 'Phantom (write skew)' },
  { id: toScenarioId('lost-updates'), name: 'Lost update' },
  { id: toScenarioId('snapshot-isolation-and-write-skew'), name: 'Write skew' },
] as const
