import { describe, expect, test } from 'vitest'
import type { Reducer, Protocol } from './protocol.ts'
import type { Intervention } from './interventions.ts'
import { Simulation } from './simulation.ts'
import { counter } from './testing/counter.ts'
import { lively } from './testing/lively.ts'
import { play, pull } from './testing/play.ts'
import { ask, contextOf, persist, puppet, puppets, reply, send, startTimer, tell, when } from './testing/puppet.ts'

const startingFrom = (kept: string): object => ({ nodes: [{ id: 'n1' }, { id: 'n2', disk: { kept } }] })

const full = { atMs: 5, do: 'diskFull', node: 'n2', on: true } as const
const free = (atMs: number) => ({ atMs, do: 'diskFull', node: 'n2', on: false }) as const
const write = [send('n1', 'before'), persist({ kept: 'new' }), send('n1', 'after'), startTimer('a', 5)]

describe('`diskFull`: a step that writes never happened', () => {
  test('no effect of it, no new state, and the node is down until it is started again', () => {
    const played = pull(
      [full, tell(10, 'n2', ...write), free(50), { atMs: 60, do: 'restart', node: 'n2' }],
      startingFrom('old'),
    )
    const { now, disk } = played.node('n2', 40)
    expect([now.up, contextOf(now).seen, disk]).toEqual(['down', [], { kept: 'old' }])
    expect(['send', 'timer', 'persist'].flatMap((kind) => played.of(kind as 'send'))).toEqual([])
    expect(played.notes()).toEqual(['outOfDisk n2@10'])
    expect(played.node('n2').now.up).toBe('up')
    expect(contextOf(played.node('n2').now).disk).toEqual({ kept: 'old' })
  })

  test('folds see a crash and nothing else', () => {
    const changes: Reducer<readonly string[]> = {
      id: 'changes',
      start: () => [],
      step: (h, { type, node }, before, after) =>
        node === 'n2' ? [...h, `${type} ${contextOf(before).seen.length} ${contextOf(after).seen.length}`] : h,
    }
    const played = pull([full, tell(10, 'n2', ...write)])
    expect(played.watchedBy(changes)).toEqual(['start 0 1', 'crash 1 0'])
  })

  test('in a burst after a pause what comes later finds the node down', () => {
    const played = pull([
      full,
      { atMs: 5, do: 'pause', node: 'n2' },
      tell(6, 'n1', send('n2', 'first', [persist({ kept: 'new' })]), send('n2', 'second')),
      { atMs: 50, do: 'resume', node: 'n2' },
    ])
    expect([played.arrivals('n2'), played.losses()]).toEqual([['first@50'], ['refused:second@50']])
  })

  test('a client that could not store what it was asked does not know what became of it', () => {
    const played = pull([{ ...full, node: 'c1' }, ask(10, 'c1', persist({ kept: 'new' }), reply('c1@10', 'ok'))])
    expect([played.node('c1').now.up, played.outcomes()]).toEqual(['down', ['unknown@0']])
  })

  test('who writes nothing notices nothing, and `on: false` ends it', () => {
    const played = pull([full, tell(8, 'n2', send('n1', 'x')), free(9), tell(10, 'n2', persist({ kept: 'new' }))])
    expect([played.arrivals(), played.node('n2').disk]).toEqual([['x@18'], { kept: 'new' }])
  })

  test('checkpoint and replay give what a straight run gives', () => {
    const scenario = lively({
      script: [{ ...full, atMs: 100 }, free(200), { atMs: 300, do: 'restart', node: 'n2' }],
    })
    const { timeline } = play(scenario, counter)
    for (const atMs of [90, 150, 310, 600]) {
      const straight = new Simulation(timeline.plan)
      straight.runTo(atMs * 1000)
      expect(timeline.worldAt(timeline.momentAt(atMs * 1000))).toEqual(straight.world())
    }
    expect(timeline.trace.filter(({ kind }) => kind === 'note')).toContainEqual(
      expect.objectContaining({ note: 'outOfDisk', node: 'n2' }),
    )
  })
})

describe('`diskFull` where a role refuses', () => {
  const { server } = puppet.roles
  const refusing = {
    ...puppet,
    roles: { ...puppet.roles, server: { ...server, whenDiskIsFull: 'refuse' } },
  } as Protocol
  const refuse = (script: readonly Intervention[]) => play(puppets({ script, ...startingFrom('old') }), refusing)

  test('what came is dropped, and the node goes on as it was', () => {
    const played = refuse([full, tell(10, 'n2', ...write), tell(20, 'n2', send('n1', 'x'))])
    expect(played.seen('n2').map(({ type, mono }) => `${type}@${mono / 1000}`)).toEqual(['start@0', 'op@20'])
    expect([played.arrivals(), played.notes()]).toEqual([['x@30'], ['notStored n2@10']])
    expect(played.node('n2').disk).toEqual({ kept: 'old' })
  })

  test('a timer that had run out runs out again, though its own time is 0', () => {
    const again = when('aTimeout', persist({ kept: 'new' }))
    const played = refuse([full, tell(10, 'n2', again, startTimer('a', 0)), free(250)])
    expect(played.of('timer').map(({ at }) => at / 1000)).toEqual([10, 110, 210, 310])
    expect(played.node('n2').disk).toEqual({ kept: 'new' })
  })

  test('who cannot store its first step has nothing to go on from, and is down', () => {
    const nodes = [{ id: 'n1' }, { id: 'n2', disk: { told: [persist({ told: [persist({})] })] } }]
    const script: readonly Intervention[] = [
      { atMs: 4, do: 'crash', node: 'n2' },
      full,
      { atMs: 10, do: 'restart', node: 'n2' },
    ]
    const played = play(puppets({ script, nodes }), refusing)
    expect([played.node('n2').now.up, played.notes()]).toEqual(['down', ['outOfDisk n2@10']])
  })
})

describe('`noFsync`: a crash goes back to the last synced disk', () => {
  test('though the node itself sees what it wrote', () => {
    const script = [
      tell(10, 'n2', persist({ kept: 'synced' })),
      { atMs: 15, do: 'noFsync', node: 'n2', on: true } as const,
      tell(20, 'n2', persist({ kept: 'lost' })),
      { atMs: 30, do: 'crash', node: 'n2' } as const,
      { atMs: 40, do: 'restart', node: 'n2' } as const,
    ]
    expect(contextOf(pull(script).node('n2').now).disk).toEqual({ kept: 'synced' })
    const again = pull([...script.slice(0, 3), { atMs: 25, do: 'noFsync', node: 'n2', on: false }, ...script.slice(3)])
    expect(contextOf(again.node('n2').now).disk).toEqual({ kept: 'synced' })
  })

  test('the next write that is synced saves what came before it', () => {
    const played = pull([
      { atMs: 5, do: 'noFsync', node: 'n2', on: true },
      tell(10, 'n2', persist({ kept: 'one' })),
      { atMs: 15, do: 'noFsync', node: 'n2', on: false },
      tell(20, 'n2', persist({ kept: 'one and two' })),
      { atMs: 30, do: 'crash', node: 'n2' },
    ])
    expect(contextOf(played.node('n2').now).disk).toEqual({ kept: 'one and two' })
  })
})

test('`persist` is durable before later sends of the same step leave', () => {
  const played = pull([tell(10, 'n2', persist({ kept: 'new' }), send('n1', 'done'))])
  const [persisted] = played.of('persist')
  const [sent] = played.of('send')
  expect(persisted?.id).toBeLessThan(sent?.id ?? -1)
})
