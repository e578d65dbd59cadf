import { expect } from 'vitest'
import { chunkedSlice } from '../../../core/engine/chunked-list.ts'
import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'
import type { Entry } from './log.ts'
import type { Server } from './definitions.ts'
import { automatic, failovers } from './testing/failovers.ts'

/** Entries of one place and one epoch that are not the same, which only one primary can have written. */
function disagreements(logs: readonly (readonly Entry[])[]): string[] {
  const written = new Map<string, string | undefined>()
  return logs.flatMap((log) =>
    log.flatMap(({ epoch, write }, i) => {
      const place = `${i + 1} of epoch ${epoch}`
      if (!written.has(place)) written.set(place, write?.id)
      return written.get(place) === write?.id ? [] : [place]
    }),
  )
}

survives('one primary an epoch, nothing done twice, logs that agree: whatever is tolerated', {
  protocol,
  weather: failovers,
  and({ world }) {
    const servers = world.nodes.filter(({ client }) => !client)
    const logs = servers.map(({ state: now }) => chunkedSlice((now.context as Server).disk.log))
    expect(disagreements(logs)).toEqual([])
    for (const log of logs) {
      const ids = log.flatMap(({ write }) => (write ? [write.id] : []))
      expect(new Set(ids).size, 'an operation twice in a log').toBe(ids.length)
    }
  },
})

const storms: Storms = { protocol, weather: automatic, checks: ['acked-writes-survive'] }

survives('what a majority acknowledged survives automatic failover', storms)

breaks(storms, {
  'majority-to-promote': { seed: 1, by: 'one-primary-per-epoch' },
  'up-to-date-log-wins': { seed: 4, by: 'acked-writes-survive' },
})
