import { describe } from 'vitest'
import { loadProtocol, protocolIds } from './roster.ts'
import { calm } from './protocols/testing/calm.ts'
import { givenUpBy } from './protocols/testing/given-up.ts'
import { survives } from './protocols/testing/storms.ts'

/** A tool that judges never calls a healthy run broken: whoever looks at a protocol that works is to see that it does. */

const protocols = await Promise.all(
  protocolIds.map(
    async (id) => [id, { protocol: await loadProtocol(id), ...(await givenUpBy(id)) }] as const,
  ),
)

const pinned: Readonly<Record<string, Readonly<Record<number, string>>>> = {
  quorum: {
    1797811420: 'whoever took a joined list whole held it in another order than those who joined it',
    1797811425: 'the same, of five servers',
  },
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
  survives('its invariants hold under every mix of the faults that it tolerates', { ...own, share: 0.3 })
})
