import {
  createRowVisual,
  defineProtocol,
  DELAY_ONLY_FAULTS,
  isNote,
  type NodeBootInfo,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
  type WorkloadGenerator,
  type WorkloadOpSpec,
} from '#kit'
import { centralProcess, coordinator } from './central.ts'
import { getPermissionsNeeded, getPhase, invariants, metrics, type State } from './invariants.ts'
import { lamport } from './lamport.ts'
import { maekawa } from './maekawa.ts'
import { formatRequest } from './process.ts'
import { ricartAgrawala } from './ricart-agrawala.ts'
import { getCoordinator, getResource, getWarnings, validateSetup } from './settings.ts'
import { formatToken, spec, type Config, type NoteName } from './spec.ts'
import { resource, ringProcess } from './token-ring.ts'

const machines = [centralProcess, coordinator, ringProcess, resource, lamport, ricartAgrawala, maekawa]

function select(boot: NodeBootInfo<Config>) {
  const { algorithm } = boot.config
  if (algorithm === 'central') return boot.self === getCoordinator(boot) ? coordinator : centralProcess
  if (algorithm === 'token-ring') return boot.self === getResource(boot) ? resource : ringProcess
  return { lamport, 'ricart-agrawala': ricartAgrawala, maekawa }[algorithm]
}

const KIND_BY_PHASE = { released: 'follower', wanted: 'candidate', held: 'holder' } as const

function view(state: NodeState<State>): NodeRoleDisplay {
  const { context: node } = state
  if (node.kind === 'resource') return { kind: 'other', label: 'resource' }
  if (node.kind === 'coordinator')
    return { kind: 'other', label: 'coordinator', detail: node.disk.holder ? `holder ${node.disk.holder}` : 'free' }
  const phase = getPhase(state)
  const shared = { kind: KIND_BY_PHASE[phase], label: phase.toUpperCase(), timer: phase === 'held' ? 'exit' : 'token' }
  if (node.kind === 'central') return shared
  if (node.kind === 'token-ring') return { ...shared, ...(node.successor !== null && { successor: node.successor }) }
  const needed = getPermissionsNeeded(node)
  return {
    ...shared,
    ...(phase === 'wanted' && node.kind === 'maekawa' && { badge: `${node.permissions.length}/${needed.length}` }),
    ...(node.kind === 'maekawa'
      ? { detail: node.votedFor ? `voted ${node.votedFor.node}` : 'vote free' }
      : { detail: node.request ? formatRequest(node.request) : `clock ${node.clock}` }),
  }
}

function visuals({ context: node }: NodeState<State>): readonly ProtocolVisual[] {
  if (node.kind === 'token-ring' || node.kind === 'resource') {
    const items = node.kind === 'resource' || node.token === null ? [] : [{ text: formatToken(node.token), at: 1 }]
    return [createRowVisual('token', 'Token', items)]
  }
  const waiting =
    node.kind === 'coordinator'
      ? node.disk.queue
      : node.kind === 'central'
        ? []
        : node.queue.map((request) => request.node)
  const items = waiting.map((id, i) => ({ text: id, at: i + 1, description: `${id} is number ${i + 1} in the queue.` }))
  return [createRowVisual('queue', node.kind === 'ricart-agrawala' ? 'Deferred' : 'Queue', items)]
}

const BURSTS = 3

/** Generated runs have bursts of requests, so that requests compete and timestamps tie, and a few application messages. */
const getTypicalCluster = ({ algorithm }: Config): WorkloadGenerator => ({
  sizes: algorithm === 'maekawa' ? [7, 2, 3, 4, 5, 9] : [3, 2, 4, 5],
  clients: 0,
  createWorkload: ({ servers }, untilMs, rng) =>
    Array.from({ length: BURSTS }, (_, burst) => rng.scope(burst))
      .flatMap(({ integer, pick, chance }) => {
        const startMs = integer('start', 0, Math.floor(untilMs / 2))
        const spreadMs = Math.min(pick('spread', [0, 10, 60]), Math.floor(untilMs / 3))
        return servers.flatMap((node): WorkloadOpSpec[] => {
          const atMs = startMs + integer(`at ${node}`, 0, spreadMs)
          const to = pick(`to ${node}`, servers)
          const request = chance(`timed ${node}`, 0.3)
            ? { op: 'requestFor', value: integer(`for ${node}`, 1, 60) }
            : { op: 'request' }
          return [
            ...(chance(`requests ${node}`, 0.7) ? [{ atMs, node, ...request }] : []),
            ...(to !== node && chance(`sends ${node}`, 0.2) ? [{ atMs, node, op: 'send', key: to }] : []),
          ]
        })
      })
      .toSorted((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0)),
})

const canRequest = ({ leaf }: NodeState): boolean => leaf.path === 'released'

/** Five algorithms for distributed mutual exclusion. In each, a process is in state RELEASED, WANTED or HELD. */
export const protocol = defineProtocol(
  spec,
  { machines, select },
  {
    id: 'mutex',
    version: 1,
    title: 'Distributed mutual exclusion',
    noteTraits: { silence: ['regenerates'], restart: ['forgets'] },
    leaderTitle: null,
    idLabels: {
      timers: { exit: 'critical section' },
      states: {
        released: 'RELEASED',
        wanted: 'WANTED',
        held: 'HELD',
        lamport: 'Lamport',
        ricartAgrawala: 'Ricart–Agrawala',
        maekawa: 'Maekawa',
      },
    },
    laneLabels: {
      multicasts: 'request {timestamp}',
      enters: 'enter',
      exits: 'exit',
      regenerates: 'token {generation}',
    },
    operations: [
      {
        op: 'request',
        label: 'Request the critical section',
        by: 'operator',
        takes: [],
        template: 'request the critical section',
        isOffered: canRequest,
      },
      {
        op: 'requestFor',
        label: 'Request for a given time (ms)',
        by: 'operator',
        takes: ['value'],
        exampleValue: '50',
        template: 'request the critical section for {value} ms',
        isOffered: canRequest,
      },
      {
        op: 'requestWithTimestamp',
        label: 'Request with a given timestamp',
        by: 'operator',
        takes: ['value'],
        exampleValue: '41',
        template: 'request the critical section with timestamp {value}',
        only: { algorithm: ['lamport', 'ricart-agrawala', 'maekawa'] },
        isOffered: (node: NodeState<State>) => canRequest(node) && 'hasClock' in node.context && node.context.hasClock,
      },
      {
        op: 'send',
        label: 'Send an application message',
        by: 'operator',
        takes: ['key'],
        template: 'send an application message to {key}',
        serverArgument: { in: 'key', label: 'Recipient', except: 'asked' },
      },
    ],
    assumes: ({ algorithm, rules: { 'fifo-links': isFifo } }) => ({
      tolerates: DELAY_ONLY_FAULTS,
      reliable: true,
      fifo: algorithm === 'maekawa' || (algorithm === 'lamport' && isFifo),
    }),
    createAssumptionMonitor:
      () =>
      (event, { time, config }) =>
        isNote<NoteName>(event, 'regenerates') &&
        !config.fencing &&
        `the token had not returned to ${event.node} at ${time}, although a round trip may take at most ${config.tokenTimeoutMs} ms`,
    usesDisk: ({ context }) => context.kind === 'coordinator',
    typicalCluster: getTypicalCluster,
    validateSetup,
    configWarnings: getWarnings,
    invariants,
    metrics,
    usesLink: ({ context }) => context.kind !== 'central' && context.kind !== 'maekawa',
    view,
    visuals,
    replicates: false,
  },
)
