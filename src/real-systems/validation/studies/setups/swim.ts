import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { studyScenarioDefaults } from './scenario-defaults.ts'

export const swimPaper = {
  title: 'SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol',
  author: 'Abhinandan Das, Indranil Gupta and Ashish Motivala',
  year: 2002,
  url: 'https://www.cs.cornell.edu/projects/Quicksilver/public_pdfs/SWIM.pdf',
}

export const SWIM_PERIOD_MS = 2000

/** Returns a scenario with the SWIM paper's settings (§5): 2 s period, one indirect probe, 9-period timeout. */
export const createSwimStudyScenario = (id: string, question: string, overrides: Partial<Scenario>): Scenario => ({
  ...studyScenarioDefaults,
  id,
  title: 'A SWIM group',
  question,
  sources: [swimPaper],
  protocol: 'swim',
  nodes: 17,
  clients: 0,
  network: { delayMs: [1, 1] },
  endMs: 40 * SWIM_PERIOD_MS,
  pace: SWIM_PERIOD_MS,
  ...overrides,
  knobs: { periodMs: SWIM_PERIOD_MS, helpers: 1, suspicionMs: 9 * SWIM_PERIOD_MS, ...overrides.knobs },
})
