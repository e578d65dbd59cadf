import { toScenarioProgramFields } from '../../core/engine/user-program-types-and-errors.ts'
import type { Scenario } from '../../core/engine/scenario-schema.ts'

const BLANK_PROGRAM = `// Every server runs this program. See the API reference
// for the functions that you can call.
state = {}
disk = {}

serve('write', (request) => {
  reply(request)
})

serve('read', (request) => {
  reply(request, null)
})
`

/** Returns a starter scenario: three servers that store nothing yet, one write and one read. */
export const createBlankProgramScenario = (): Scenario => ({
  v: 1,
  id: 'own',
  title: 'Your own protocol',
  chapter: 'Challenges',
  question: 'How does the program behave in this scenario?',
  sources: [],
  ...toScenarioProgramFields(BLANK_PROGRAM),
  nodes: 3,
  clients: 2,
  network: { delayMs: [10, 20], clientDelayMs: [4, 8] },
  seed: 1,
  endMs: 3000,
  workload: [
    { atMs: 50, client: 'c1', op: 'write', key: 'x', value: 1 },
    { atMs: 300, client: 'c2', op: 'read', key: 'x' },
  ],
  script: [],
  expect: [],
})
