import { describe, expect, it } from 'vitest'
import { toProgramFields } from '../../core/engine/user-program.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { Run } from '../../runtime/run.ts'
import { blank } from './blank.ts'
import { deedsIn, lineBehind, nextAt, senderOf, timesOf } from './lines.ts'

const text = `serve('write', (request) => {
  send(peers, 'news', {
    value: request.value,
  })
  reply(request)
})
on('news', () => {})
serve('read', (request) => {
  request.nothing.there
})`

async function played(): Promise<Run> {
  const workload = [50, 300, 600].map((atMs, i) => ({ atMs, client: `c${(i % 2) + 1}`, to: 'n1', key: 'x' }))
  const scenario = {
    ...blank(),
    ...toProgramFields(text),
    workload: workload.map((each, i) => (i === 1 ? { ...each, op: 'read' } : { ...each, op: 'write', value: i })),
  }
  const run = Run.create(scenario, await loadProtocolFor(scenario))
  run.timeline.advanceTo(run.plan.endsAt)
  return run
}

describe('a run and the lines of its program', () => {
  it('counts steps, not receivers, and nothing of a server that has died', async () => {
    const times = Object.fromEntries(timesOf(deedsIn(await played())))
    expect(times).toEqual({ 1: 1, 2: 1, 5: 1, 7: 2, 8: 1, 9: 1 })
  })

  it('leads from a line to its next time, and from the last time to the first', async () => {
    const run = await played()
    const first = nextAt(run, 7, { at: 0, step: 0 })!
    const second = nextAt(run, 7, first)!
    expect(second.step).toBeGreaterThan(first.step)
    expect(nextAt(run, 7, second)).toEqual(first)
    expect(nextAt(run, 4, first)).toBeUndefined()
  })

  it('leads from a message to the line that sent it, and from a client’s to none', async () => {
    const run = await played()
    const lines = run.timeline.trace.flatMap((event) =>
      event.kind === 'send' ? `${event.message.type} ${senderOf(run, event.birth)?.line}` : [],
    )
    expect(new Set(lines)).toEqual(new Set(['request undefined', 'news 2', 'response 5']))
  })

  it('names the handler behind a request of a story, unless none has run', async () => {
    const run = await played()
    const behind = (at: number) => lineBehind(run, { at, kind: 'request', time: '', what: '' })
    expect([50_000, 300_000, 600_000].map(behind)).toEqual([1, 8, undefined])
  })
})
