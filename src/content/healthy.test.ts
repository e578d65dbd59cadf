import { existsSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { getProtocolFolder, loadProtocol, protocolIds } from './protocol-registry.ts'
import { createFaultFreeOverrides } from './protocols/testing/fault-free-scenarios.ts'
import type { GetWaivedChecks } from './protocols/testing/waived-checks.ts'
import { testFaultTolerance } from './protocols/testing/fault-tolerance-suite.ts'

/** A tool that judges never calls a healthy run broken: whoever looks at a protocol that works is to see that it does. */

const protocols = await Promise.all(
  protocolIds.map(async (id) => {
    const folder = getProtocolFolder(id)
    const hasSettingsThatGiveUp = existsSync(`src/content/protocols/${folder}/testing/waived-checks.ts`)
    const { givenUp } = hasSettingsThatGiveUp
      ? ((await import(`./protocols/${folder}/testing/waived-checks.ts`)) as { readonly givenUp: GetWaivedChecks })
      : {}
    return [id, { protocol: await loadProtocol(id), ...(givenUp && { getWaivedChecks: givenUp }) }] as const
  }),
)

const pinned: Readonly<Record<string, Readonly<Record<number, string>>>> = {
  quorum: {
    1797811420: 'whoever took a joined list whole held it in another order than those who joined it',
    1797811425: 'the same, of five servers',
  },
}

const pinnedWithFaults: typeof pinned = {
  chord: { 1798286009: 'a restarted peer without a predecessor searched for one of its own keys' },
}

describe.each(protocols)('%s', (id, own) => {
  testFaultTolerance('where nothing fails, nothing is called broken', {
    ...own,
    checks: 'all',
    regressionSeeds: pinned[id] ?? {},
    seedFraction: 0.2,
    overrides: (dice) => createFaultFreeOverrides(own.protocol, dice),
    minAverages: { 'engine events': [50, ({ events }) => events] },
  })

  // Each protocol has storms of its own beside these.
  testFaultTolerance('its invariants hold under every mix of the faults that it tolerates', {
    ...own,
    regressionSeeds: pinnedWithFaults[id] ?? {},
    seedFraction: 0.3,
  })
})

/** The same of the checks that a scenario must ask for. That each can fail is seen in `runtime/verdicts.further.test.ts`. */
const offering = protocols.filter(([, { protocol }]) => protocol.optionalChecks)

const pinnedFurther: typeof pinned = {
  'primary-backup': { 97: 'a write in the rollback was taken for a second one in the log' },
  'two-phase-commit': { 700098: 'an abort overtook its question, and the bank asked for it 5 s later' },
}

test('some protocols can be asked for further checks', () => expect(offering.length).toBeGreaterThan(5))

describe.each(offering)('%s', (id, own) => {
  const { protocol } = own
  const also = (protocol.optionalChecks ?? []).map(({ check }) => check)
  testFaultTolerance('where nothing fails, none of its further checks is called broken', {
    ...own,
    regressionSeeds: pinnedFurther[id] ?? {},
    checks: also,
    allowUndecided: true,
    seedFraction: 0.1,
    overrides(dice) {
      const { workload = [], ...usual } = createFaultFreeOverrides(protocol, dice)
      // The same requests once more, when the servers have had their time.
      const later = workload.map((request) => ({ ...request, atMs: 3000 + (request.atMs ?? 0) }))
      return { ...usual, workload: [...workload, ...later], endMs: 6000, checks: { also, patienceMs: 1500 } }
    },
    minAverages: { 'engine events': [50, ({ events }) => events] },
  })
})
