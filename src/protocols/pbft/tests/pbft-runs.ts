import type { ForgedMessageFields } from '#engine/simulator/byzantine/types.ts'
import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { makeByzantineAt, healAt, partitionNetworkAt } from '#testing/protocols/intervention-builders.ts'

/** Returns a run in which every message takes 10 ms. The client submits one request per letter, 100 ms apart. */
export const createPbftScenario = (letters: string, ...script: readonly Intervention[]): Partial<Scenario> => ({
  knobs: { clientTimeoutMs: 80, statusMs: 60, viewTimeoutMs: 100 },
  network: { delayMs: [10, 10], clientDelayMs: [10, 10] },
  workload: letters.split('').map((value, i) => ({ atMs: 100 * i, client: 'c1', op: 'submit', value })),
  script,
  endMs: 100 * letters.length + 1000,
})

export const sendByzantineMessageAt = (
  atMs: number,
  node: string,
  type: string,
  parts: ForgedMessageFields,
  recipients: string,
): Intervention => ({ atMs, do: 'send', node, type, parts, recipients: recipients.split(' ') })

/** n1 is cut off before it can execute A. The others replace it with n2, which lies about A in NEW-VIEW. */
export const lyingNewPrimaryScenario = createPbftScenario(
  'AB',
  makeByzantineAt(0, 'n2', 'lieInViewChange'),
  partitionNetworkAt(25, 'n1', 'n2 n3 n4 c1 c2'),
  healAt(295),
)
