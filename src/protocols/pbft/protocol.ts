import {
  createRowVisual,
  defineProtocol,
  DELAY_ONLY_FAULTS,
  getClientRoleDisplay,
  type CollectionItem,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
} from '#kit'
import { byzantine } from './byzantine.ts'
import { client } from './client.ts'
import { invariants, metrics } from './invariants.ts'
import { getMatchingVoters, isChangingView, machine, type Slot, type State } from './replica.ts'
import { getFaultBound, getPrimary, spec } from './spec.ts'

const TOLERATED_FAULTS = [
  ...DELAY_ONLY_FAULTS,
  ...(['byzantine', 'crash', 'restart', 'lossy', 'drop', 'duplicate', 'tamper', 'timeout'] as const),
]

function viewReplica({ context }: NodeState<State>): NodeRoleDisplay {
  const { self, view } = context
  const common = { epoch: view, detail: `view ${view}`, isDetailEssential: true, timer: 'view' }
  if (isChangingView(context)) return { ...common, kind: 'candidate', label: 'view change' }
  return getPrimary(context, view) === self
    ? { ...common, kind: 'leader', label: 'primary' }
    : { ...common, kind: 'follower', label: 'backup' }
}

function getPhase({ prepared, committed }: Slot, view: number) {
  if (committed?.view === view) return 'committed'
  return prepared?.view === view ? 'prepared' : 'pre-prepared'
}

const STATE_BY_PHASE = { 'pre-prepared': 'open', prepared: 'plain', committed: 'plain', executed: 'confirmed' } as const

/** Describes a slot by its request and vote counts. A slot that has only votes has no request to show. */
export function describeSlot({ service }: State, slot: Slot): CollectionItem | undefined {
  const { seq, accepted, committed } = slot
  const isExecuted = seq <= service.seq && committed !== null
  const proposal = isExecuted && accepted?.request !== committed.request ? committed : accepted
  if (!proposal) return undefined
  const { view, request } = proposal
  const prepares = getMatchingVoters(slot.prepares, proposal).length
  const commits = getMatchingVoters(slot.commits, proposal).length
  const phase = isExecuted ? 'executed' : getPhase(slot, view)
  return {
    at: seq,
    text: request.operation,
    shortVersion: `P${prepares} C${commits}`,
    state: STATE_BY_PHASE[phase],
    description: `Number ${seq}: ${request.operation} is ${phase}. Matching votes in view ${view}: ${prepares} PREPARE, ${commits} COMMIT.`,
  }
}

/** Only a running, correct replica shows its log. A Byzantine replica's log does not reflect what it sent. */
export const hasVisibleLog = (node: NodeState): boolean => node.byzantine === undefined && node.up !== 'down'

function visuals(node: NodeState<State>): readonly ProtocolVisual[] {
  const slots = hasVisibleLog(node) ? node.context.log : []
  const items = slots.flatMap((slot) => describeSlot(node.context, slot) ?? [])
  return [createRowVisual('slots', 'Log', items)]
}

/**
 * Castro & Liskov, "Practical Byzantine Fault Tolerance", 1999, §4.1 to §4.5: the protocol with signatures, and without
 * the optimizations of §5.
 */
export const protocol = defineProtocol(spec, machine, {
  id: 'pbft',
  version: 2,
  title: 'PBFT',
  noteTraits: { silence: ['retries', 'suspects', 'abandonsViewChange'], restart: ['asksAfterRestart'] },
  positionFields: ['prepared.seq', 'checkpoint.seq', 'state.seq'],
  leaderTitle: 'primary',
  idLabels: { timers: { view: 'view change', status: 'retransmission' } },
  operations: [
    {
      op: 'submit',
      label: 'Submit a request',
      by: 'client',
      takes: ['value'],
      template: 'submit {value}',
      exampleValue: 'A',
    },
  ],
  laneLabels: {
    prepared: 'prepared {request}',
    executes: { text: 'execute {request}', is: 'outcome' },
    executesNull: 'execute ∅',
    stabilizes: 'stable #{seq}',
    installsState: 'install #{seq}',
    startsView: 'view {view}',
    entersView: 'view {view}',
  },
  assumes: (_config, servers) => ({ tolerates: TOLERATED_FAULTS, maxFaulty: getFaultBound(servers) }),
  typicalCluster: () => ({
    sizes: [4],
    clients: 2,
    createWorkload: ({ clients }, untilMs, { integer, pick }) =>
      Array.from({ length: clients.length > 0 ? integer('requests', 2, 6) : 0 }, (_, i) => ({
        atMs: integer(`at ${i}`, 0, Math.max(0, Math.floor(untilMs * 0.8))),
        client: pick(`client ${i}`, clients),
        op: 'submit',
        value: 'ABCDEF'.charAt(i),
      })),
  }),
  byzantine,
  verifies: (_message, { rules }) => (rules['unforgeable-signatures'] ? 'signature' : undefined),
  invariants,
  progress: { needs: 'all', probe: { op: 'submit', value: 'Z' } },
  metrics,
  view: viewReplica,
  visuals,
  client,
  clientView: getClientRoleDisplay,
  clientsPickServer: () => true,
  replicates: false,
})
