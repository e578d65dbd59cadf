import { toProgramFields } from '../../engine/user-program.ts'
import type { Scenario } from '../../engine/scenario.ts'

/** One server and a second, unless `more` says otherwise. */
export const scenarioOf = (text: string, more: Partial<Scenario> = {}): Scenario => ({
  v: 1,
  id: 'own',
  title: 'A program',
  chapter: 'Programs',
  question: 'What does it do?',
  sources: [],
  nodes: 1,
  seed: 1,
  endMs: 1000,
  script: [],
  expect: [],
  ...more,
  ...toProgramFields(text),
})
