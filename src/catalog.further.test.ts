import { describe, expect, test } from 'vitest'
import { calm } from './protocols/testing/calm.ts'
import { givenUpBy } from './protocols/testing/given-up.ts'
import { survives } from './protocols/testing/storms.ts'
import { loadProtocol, protocolIds } from './roster.ts'

/** The checks that a scenario must ask for call no healthy run broken. That each can fail is seen in `session/verdicts.further.test.ts`. */

const protocols = (await Promise.all(protocolIds.map(loadProtocol))).filter(({ further }) => further)

test('some protocols can be asked for further checks', () => expect(protocols.length).toBeGreaterThan(5))

const pinned: Readonly<Record<string, Readonly<Record<number, string>>>> = {
  'primary-backup': { 97: 'a write in the rollback was taken for a second one in the log' },
}

describe.each(protocols)('$id', async (protocol) => {
  const given = await givenUpBy(protocol.id)
  const also = (protocol.further ?? []).map(({ check }) => check)
  survives('where nothing fails, none of its further checks is called broken', {
    protocol,
    ...given,
    pinned: pinned[protocol.id] ?? {},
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
