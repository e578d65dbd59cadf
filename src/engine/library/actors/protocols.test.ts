// @module-tag slow
import { afterEach, describe, expect, test, vi } from 'vitest'
import { createActor } from 'xstate'
import { loadProtocolById } from '#protocols/catalog/protocol-registry.ts'
import { fromProtocol } from './from-protocol.ts'
import { startCluster } from './testing/test-cluster.ts'

const raft = await loadProtocolById('raft')

afterEach(() => void vi.useRealTimers())

describe('Raft as XState actors', () => {
  test('elects a new leader after a crash, and keeps the acknowledged write', () => {
    const { cluster, replies, getNode, findLeaders, advance } = startCluster(raft, { nodes: 3 })
    advance(1000)
    const [first = ''] = findLeaders()
    expect(findLeaders()).toHaveLength(1)

    cluster.send({ type: 'request', op: 'write', key: 'x', value: 7 })
    advance(200)
    cluster.send({ type: 'crash', node: first })
    expect(getNode(first)).toBeUndefined()

    advance(1000)
    const [second = ''] = findLeaders()
    cluster.send({ type: 'request', op: 'read', key: 'x', to: second })
    advance(200)

    expect(findLeaders()).toEqual([second])
    expect(replies).toMatchObject([
      { client: 'c1', request: { op: 'write' }, outcome: 'ok' },
      { client: 'c1', request: { op: 'read' }, outcome: 'ok', value: 7 },
    ])
  })

  test('keeps a write on disk while all servers are down', () => {
    const { cluster, replies, advance } = startCluster(raft, { nodes: 3 })
    advance(1000)
    cluster.send({ type: 'request', op: 'write', key: 'x', value: 7 })
    advance(200)

    for (const node of ['n1', 'n2', 'n3']) cluster.send({ type: 'crash', node })
    for (const node of ['n1', 'n2', 'n3']) cluster.send({ type: 'restart', node })
    advance(1000)
    cluster.send({ type: 'request', op: 'read', key: 'x' })
    advance(200)

    expect(replies.at(-1)).toMatchObject({ outcome: 'ok', value: 7 })
  })

  test('a client queues its requests, and its crash ends only the open one', () => {
    const { cluster, replies, advance } = startCluster(raft, { nodes: 3 })
    advance(1000)

    for (const value of [1, 2, 3]) cluster.send({ type: 'request', op: 'write', key: 'x', value })
    cluster.send({ type: 'crash', node: 'c1' })
    cluster.send({ type: 'restart', node: 'c1' })
    advance(500)

    expect(replies.map(({ request, outcome }) => [request.value, outcome])).toEqual([
      [1, 'unknown'],
      [2, 'ok'],
      [3, 'ok'],
    ])
  })

  test('the seed decides the run', () => {
    const run = (seed: number) => {
      const { getNode, advance } = startCluster(raft, { nodes: 3, seed })
      advance(600)
      return ['n1', 'n2', 'n3'].map((id): unknown => getNode(id)?.context)
    }

    expect(run(1)).toEqual(run(1))
    expect(run(1)).not.toEqual(run(2))
  })

  test('runs on the default clock, and leaves no timer behind when it stops', () => {
    vi.useFakeTimers()
    const cluster = createActor(fromProtocol(raft, { nodes: 3, clients: 0 })).start()
    vi.advanceTimersByTime(1000)

    const servers = Object.values(cluster.getSnapshot().children)
    expect(servers.filter((server) => server?.getSnapshot().matches('leader'))).toHaveLength(1)

    cluster.stop()
    expect(vi.getTimerCount()).toBe(0)
  })

  test('names an invalid setting or node in the error', () => {
    expect(() => fromProtocol(raft, { nodes: 3, knobs: { speed: 1 } })).toThrow('knobs.speed')

    const { cluster, errors } = startCluster(raft, { nodes: 3 })
    cluster.send({ type: 'crash', node: 'n4' })
    expect(String(errors[0])).toMatch(/"n4".*n1/)
  })
})
