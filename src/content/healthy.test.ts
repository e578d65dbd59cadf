import { existsSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { getProtocolFolder, loadProtocol, protocolIds } from './protocol-registry.ts'
import { calm } from './protocols/testing/fault-free.ts'
import type { GivenUp } from './protocols/testing/waived-checks.ts'
import { survives } from './protocols/testing/survives.ts'

/** A tool that judges never calls a healthy run broken: whoever looks at a protocol that works is to see that it does. */

const protocols = await Promise.all(
  protocolIds.map(async (id) => {
    const folder = getProtocolFolder(id)
    const hasSettingsThatGiveUp = existsSync(`src/content/protocols/${folder}/testing/waived-checks.ts`)
    const { givenUp } = hasSettingsThatGiveUp
      ? ((await import(`./protocols/${folder}/testing/waived-checks.ts`)) as { readonly givenUp: GivenUp })
      : {}
    return [id, { protocol: await loadProtocol(id), ...(givenUp && { givenUp }) }] as const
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
  survives('where nothing fails, nothing is called broken', {
    ...own,
    checks: 'all',
    pinned: pinned[id] ?? {},
    share: 0.2,
    weather: (dice) => calm(own.protocol, dice),
    often: { 'engine events': [50, ({ events }) => events] },
  })

  // Each protocol has storms of its own beside these.
  survives('its invariants hold under every mix of the faults that it tolerates', {
    ...own,
    pinned: pinnedWithFaults[id] ?? {},
    share: 0.3,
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
  survives('where nothing fails, none of its further checks is called broken', {
    ...own,
    pinned: pinnedFurther[id] ?? {},
    checks: also,
    mayBeOpen: true,
    share: 0.1,
    weather(dice) {
      const { workload = [], ...usual } = calm(protocol, dice)
      // The same requests once more, when the servers have had their time.
      const later = workload.map((request) => ({ ...request, atMs: 3000 + (request.atMs ?? 0) }))
      return { ...usual, workload: [...workload, ...later], endMs: 6000, checks: { also, patienceMs: 1500 } }
    },
    often: { 'engine events': [50, ({ events }) => events] },
  })
})
