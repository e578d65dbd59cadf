import {
  createRowVisual,
  defineProtocol,
  DELAY_ONLY_FAULTS,
  type NodeBootInfo,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
  type WorkloadGenerator,
} from '#kit'
import { detector, edgeChasing, reportingSite, timeouts, waitDie, woundWait, type State } from './deadlock-handling.ts'
import { invariants, metrics } from './invariants.ts'
import { getBlockers } from './lock-table.ts'
import { getPlacement, isUnfinished, noHandling, type Transaction } from './site.ts'
import { formatLock, getDetectorSite, spec, validateSetup, type Config } from './spec.ts'

const machines = [noHandling, timeouts, reportingSite, detector, edgeChasing, waitDie, woundWait]

function select(boot: NodeBootInfo<Config>) {
  const { algorithm } = boot.config
  if (algorithm === 'central') return boot.self === getDetectorSite(getPlacement(boot)) ? detector : reportingSite
  return {
    none: noHandling,
    timeout: timeouts,
    'edge-chasing': edgeChasing,
    'wait-die': waitDie,
    'wound-wait': woundWait,
  }[algorithm]
}

/** Describes the blocked transactions, or else all unfinished ones. */
function describeTransactions(unfinished: readonly Transaction[]): string {
  const blocked = unfinished.filter(({ status }) => status === 'blocked')
  if (blocked.length > 0) return blocked.length > 1 ? `${blocked.length} blocked` : `T${blocked[0]?.number} blocked`
  if (unfinished.length > 1) return `${unfinished.length} open`
  return `T${unfinished[0]?.number} ${unfinished[0]?.status === 'restarting' ? 'aborted' : 'active'}`
}

function view({ context: site }: NodeState<State>): NodeRoleDisplay {
  if (!site.hasStarted) return { kind: 'other', label: 'site' }
  const unfinished = site.transactions.filter(isUnfinished)
  return {
    ...(site.kind === 'detector' ? { kind: 'leader', label: 'detector' } : { kind: 'other', label: 'site' }),
    ...(unfinished.length > 0 && { detail: describeTransactions(unfinished) }),
    ...(site.kind === 'timeout' && { timer: 'lockWait' }),
  }
}

/** Shows the lock table: first the held locks, and then each waiting request with its edges of the wait-for graph. */
function visuals({ context: { lockTable } }: NodeState<State>): readonly ProtocolVisual[] {
  const held = lockTable
    .filter(({ isHeld }) => isHeld)
    .map((lock) => ({
      text: formatLock(lock),
      description: `${lock.txn} holds a lock on ${lock.key} in ${lock.mode} mode.`,
    }))
  const waiting = lockTable
    .filter(({ isHeld }) => !isHeld)
    .map((request) => {
      const blockers = getBlockers(lockTable, request)
      return {
        text: `${formatLock(request)}→${blockers.length > 2 ? `${blockers.length} others` : blockers.join(',')}`,
        state: 'open' as const,
        description: `${request.txn} waits for ${blockers.join(', ')} to get the ${request.mode} lock on ${request.key}.`,
      }
    })
  return [createRowVisual('locks', 'Lock table', [...held, ...waiting])]
}

const getTransactions = (node: NodeState) => (node.context as Partial<State>).transactions ?? []

/** A few transactions on four keys. They start close together, so that they conflict. */
const createWorkload: WorkloadGenerator['createWorkload'] = ({ servers }, untilMs, rng) =>
  Array.from({ length: 6 }, (_, i) => {
    const { pick, integer, chance } = rng.scope(i)
    const steps = Array.from(
      { length: integer('length', 2, 3) },
      (__, k) => `${pick(`action ${k}`, ['r', 'w'])}(${pick(`key ${k}`, ['x', 'y', 'z', 'u'])})`,
    )
    const value = [...steps, ...(chance('aborts', 0.15) ? ['a'] : [])].join(' ')
    return { atMs: integer('at', 0, Math.floor(untilMs / 4)), op: 'run', node: pick('home', servers), value }
  }).toSorted((a, b) => a.atMs - b.atMs)

/** Strict two-phase locking on several sites, with five ways to handle deadlocks. */
export const protocol = defineProtocol(
  spec,
  { machines, select },
  {
    id: 'locking',
    version: 1,
    title: 'Two-phase locking and distributed deadlock',
    noteTraits: { silence: ['timesOut'] },
    leaderTitle: null,
    idLabels: {
      timers: { step: 'next step' },
      states: { waitDie: 'wait-die', woundWait: 'wound-wait' },
    },
    operations: [
      {
        op: 'run',
        label: 'Run transaction',
        by: 'operator',
        takes: ['value'],
        exampleValue: 'r(x) w(y)',
        template: 'run {value}',
      },
      {
        op: 'abort',
        label: 'Abort youngest transaction',
        by: 'operator',
        takes: [],
        template: 'abort a transaction',
        isOffered: (node) => getTransactions(node).some(isUnfinished),
      },
      {
        op: 'probe',
        label: 'Start probe',
        by: 'operator',
        takes: [],
        only: { algorithm: ['edge-chasing'] },
        isOffered: (node) => getTransactions(node).some(({ status }) => status === 'blocked'),
      },
    ],
    validateSetup,
    assumes: () => ({ tolerates: DELAY_ONLY_FAULTS, fifo: true, reliable: true }),
    typicalCluster: () => ({ sizes: [3, 2, 4], clients: 0, createWorkload }),
    invariants,
    metrics,
    view,
    visuals,
    laneLabels: { commits: 'commit {txn}', aborts: 'abort {txn}', clientAborts: 'abort {txn}', detects: 'cycle' },
    replicates: false,
  },
)
