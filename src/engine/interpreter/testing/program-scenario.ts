import { toProgramFields } from '#engine/simulator/program/user-program.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'

/** Creates a scenario that runs the program on one server for one second, unless overridden. */
export const createProgramScenario = (text: string, overrides: Partial<Scenario> = {}): Scenario => ({
  v: 1,
  id: 'own',
  title: 'A program',
  question: 'What does it do?',
  sources: [],
  nodes: 1,
  seed: 1,
  endMs: 1000,
  script: [],
  expect: [],
  ...overrides,
  ...toProgramFields(text),
})
