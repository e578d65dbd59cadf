import { describe, expect, test } from 'vitest'
import type { Intervention } from '../../../core/engine/interventions.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { runTestScenario } from '../../../core/engine/testing/test-run.ts'
import { broken, cluster, read, write } from '../testing/cluster.ts'
import { cut, split } from '../testing/script.ts'
import { protocol } from './protocol.ts'

/** By the paper's sections. n1 is the master; n2 is the head, n5 the tail. Beats each 200 ms, silence after 600, leases of 1,000. */
const chain: Partial<Scenario> = { nodes: 5, knobs: { clientTimeoutMs: 3000 } }
const playChain = (change: Partial<Scenario>) => runTestScenario(cluster(protocol, chain, change), protocol)
const breaksWith = (change: Partial<Scenario>, ...rulesOff: readonly string[]) =>
  broken(cluster(protocol, chain, change), protocol, ...rulesOff)

const crash = (atMs: number, node: string): Intervention => ({ atMs, do: 'crash', node })
const restart = (atMs: number, node: string): Intervention => ({ atMs, do: 'restart', node })

const servers = ['n2', 'n3', 'n4', 'n5']
/** Ends on its way from n3 to n4, if n4 dies at 1,015. */
const inHand = write(1000, 7, { to: 'n2' })

describe('§3 the chain', () => {
  test('an update enters at the head, and the tail answers: two ways to a client and three hops', () => {
    const run = playChain({ workload: [write(1000, 7, { to: 'n2' })] })
    expect(run.outcomes()).toEqual(['ok@34'])
    expect(servers.map((id) => run.items(id, 'log', 1022))).toEqual([
      ['x = 7, open'],
      ['x = 7, open'],
      ['x = 7, open'],
      [],
    ])
  })

  test('a query goes to the tail alone', () => {
    const run = playChain({ workload: [write(1000, 7, { to: 'n2' }), read(1100, { to: 'n5' })] })
    expect([run.outcomes()[1], run.responses()[1]]).toEqual(['ok@4', 7])
  })

  test('whoever is asked in error knows whom to ask: the master too', () => {
    const run = playChain({ workload: [write(1000, 7, { to: 'n1' }), read(1100, { to: 'n3' })] })
    expect(run.outcomes()).toEqual(['ok@38', 'ok@8'])
  })
})

describe('§3.1 in-process requests: Sent is what the tail has not confirmed', () => {
  test('the word of the tail goes back to the head, and empties Sent on its way', () => {
    const run = playChain({ workload: [inHand] })
    const sentAt = (ms: number) =>
      servers.map((id) => (run.node(id, ms).state.context as { sent: readonly unknown[] }).sent.length)
    expect([1031, 1042, 1052, 1062].map(sentAt)).toEqual([
      [1, 1, 1, 0],
      [1, 1, 0, 0],
      [1, 0, 0, 0],
      [0, 0, 0, 0],
    ])
  })

  test('an update that is lost on its way is sent again, and what came after it waits', () => {
    const drop: Intervention = { atMs: 1000, do: 'drop', from: 'n3', to: 'n4', type: 'append' }
    const workload = [inHand, write(1050, 8, { to: 'n2', client: 'c2' })]
    const run = playChain({ clients: 2, workload, script: [drop] })
    expect(run.items('n4', 'log', 1150)).toEqual([])
    expect([run.outcomes().every((each) => each.startsWith('ok')), run.items('n5', 'log')]).toEqual([
      true,
      ['x = 7, sure', 'x = 8, sure'],
    ])
  })
})

describe('§3.1 coping with server failures', () => {
  test('the head fails: the next one takes over, and what only the head had is gone', () => {
    const script = [crash(1005, 'n2')]
    const run = playChain({
      workload: [inHand, write(2500, 8, { to: 'n3' })],
      script: [cut(990, 'n2', 'n3'), ...script],
    })
    expect(run.view('n3').label).toBe('HEAD')
    expect([run.outcomes()[0], run.items('n5', 'log')]).toEqual(['unknown@3000', ['x = 8, sure']])
  })

  test('the tail fails: the one before it has all that it had, and answers once the lease is over', () => {
    const run = playChain({ workload: [inHand], script: [crash(1025, 'n5')] })
    expect(run.view('n4').label).toBe('TAIL')
    // The last lease was granted at 1,010, and the master waits a quarter longer than it lasts.
    const answeredAt = 1000 + Number(run.outcomes()[0]?.split('@')[1])
    expect(answeredAt).toBeGreaterThan(1010 + 1250)
    expect(answeredAt).toBeLessThan(1010 + 1250 + 250)
  })

  test('another server fails: the one before it sends Sent to the one after it', () => {
    const run = playChain({ workload: [inHand], script: [crash(1015, 'n4')] })
    expect(run.notes()).toEqual(['removes n1@1800', 'sendsAgain n3@1810'])
    expect([run.outcomes(), run.items('n5', 'log')]).toEqual([['ok@822'], ['x = 7, sure']])
  })

  test('a server that comes back joins at the end, and is told everything', () => {
    const run = playChain({ workload: [inHand], script: [crash(1100, 'n2'), restart(2500, 'n2')] })
    expect(run.notes()).toEqual(['removes n1@1800', 'leaves n2@2520', 'admits n1@2710', 'copies n5@2720'])
    expect([run.view('n2').label, run.items('n2', 'log')]).toEqual(['TAIL', ['x = 7, sure']])
  })

  test('the last that has everything is never taken out: the others wait for it', () => {
    const script = [...servers.map((id) => crash(1100, id)), restart(3000, 'n4')]
    const run = playChain({ workload: [inHand, read(3900, { to: 'n4' })], script })
    expect(run.notes('removes')).toEqual(['removes n1@3200', 'removes n1@3200', 'removes n1@3200'])
    expect(run.node('n1').state.context).toMatchObject({ disk: { lineup: { chain: ['n4'] } } })
    expect(run.responses()[1]).toBe(7)
  })

  test('without the master all goes on, for as long as the lease of the tail lasts', () => {
    const workload = [1500, 3000].map((atMs) => read(atMs, { to: 'n5' }))
    const run = playChain({ workload, script: [crash(1100, 'n1')] })
    expect(run.outcomes()).toEqual(['ok@4', 'failed@4'])
  })

  test('where clients see to repairs, all wait until one asks again', () => {
    const knobs = { repairedBy: 'client', clientTimeoutMs: 1500, clientRetries: 1 }
    const run = playChain({ workload: [inHand], script: [crash(1015, 'n4')], knobs })
    expect(run.notes('clientAsksAgain')).toEqual(['clientAsksAgain c1@2500'])
    expect([run.outcomes(), run.items('n5', 'log')]).toEqual([['ok@1528'], ['x = 7, sure']])
  })
})

describe('every safety rule is there for a reason', () => {
  test('`resend-after-repair`: what a server held when it died never reaches those behind it', () => {
    const change = {
      workload: [inHand, write(4100, 8, { to: 'n2' })],
      script: [crash(1015, 'n4')],
      endMs: 6000,
    }
    expect(breaksWith(change)).toEqual([])
    expect(breaksWith(change, 'resend-after-repair')).toEqual(['update-propagation', 'replicas-converge'])
  })

  test('`tail-has-lease`: a tail that is only cut off answers from the past', () => {
    const change = {
      workload: [inHand, write(2700, 8, { to: 'n2' }), read(3000, { to: 'n5' })],
      script: [split(1100, 'n1 n2 n3 n4', 'n5')],
    }
    expect(breaksWith(change)).toEqual([])
    expect(breaksWith(change, 'tail-has-lease')).toContain('queries-see-acknowledged')
  })
})
