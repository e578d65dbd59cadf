import {
  chunkedListSlice,
  createLogReplicaAccessors,
  createRowVisual,
  DEFAULT_TOLERATED_FAULTS,
  defineProtocol,
  defineWriteAndRead,
  getEvenClusterWarnings,
  majorityOf,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
} from '#kit'
import { invariants, metrics } from './invariants.ts'
import { formatEntry, parseInitialLogs } from './log.ts'
import { getStatus, machine, spec, type State } from './server.ts'

/** A full disk crashes a replica, which could exceed the number of tolerated failures. */
const tolerates = DEFAULT_TOLERATED_FAULTS.filter((kind) => kind !== 'diskFull')

type Node = NodeState<State>

/** The number of most recent operations that the graph and the table show. */
export const MAX_SHOWN_OPERATIONS = 40

function getRoleDisplay(replica: Node): NodeRoleDisplay {
  const { viewNumber: view } = replica.context
  const common = { epoch: view, detail: `view ${view}`, isDetailEssential: true, timer: 'viewChange' }
  if (replica.leaf.path === 'normal.primary') return { ...common, kind: 'leader', label: 'primary' }
  const status = getStatus(replica)
  if (status === 'normal') return { ...common, kind: 'follower', label: 'backup' }
  // A replica in a view change is not a candidate, because there is no election.
  if (status === 'view-change') return { ...common, kind: 'other', label: 'view change' }
  return { ...common, kind: 'other', label: 'recovering', timer: 'recovery' }
}

function visuals({ context: { log, commitNumber } }: Node): readonly ProtocolVisual[] {
  const hidden = Math.max(0, log.length - MAX_SHOWN_OPERATIONS)
  const items = chunkedListSlice(log, hidden).map((entry, i) => {
    const at = hidden + i + 1
    const text = formatEntry(entry)
    const description = `Operation ${at}: ${text}; ${at <= commitNumber ? 'committed' : 'not known to be committed'}.`
    return {
      at,
      text,
      state: at <= commitNumber ? ('confirmed' as const) : ('open' as const),
      description,
      op: entry.id,
    }
  })
  return [createRowVisual('log', 'Log', items)]
}

const replicaAccessors = createLogReplicaAccessors({
  getLog: ({ log }: State) => log,
  countCommitted: ({ commitNumber }) => commitNumber,
  toEntry: ({ id, op, key, value }, state) => (op === 'write' ? { key, value, op: id, state } : undefined),
})

/** Viewstamped Replication (Liskov and Cowling, "Viewstamped Replication Revisited", 2012), without reconfiguration. */
export const protocol = defineProtocol(spec, machine, {
  id: 'viewstamped-replication',
  version: 1,
  title: 'Viewstamped Replication',
  noteTraits: {
    silence: ['resendsPrepare', 'suspectsPrimary', 'abandonsView', 'repeatsViewChange'],
    retry: ['redirects'],
  },
  laneLabels: {
    appends: 'log #{opNumber}',
    commits: { text: '{count} of {total}\ncommit #{opNumber}', is: 'outcome' },
    suspectsPrimary: 'suspect {primary}',
    abandonsView: 'try view {view}',
    startsView: { text: 'primary of view\u00A0{view}', is: 'outcome' },
    startsViewWithLongest: { text: 'primary of view\u00A0{view}', is: 'outcome' },
    entersView: 'view {view}',
    discards: 'truncate log',
    truncatesEarly: 'truncate log',
    recovers: 'recovered',
    catchesUp: 'view {view}',
  },
  leaderTitle: 'primary',
  idLabels: {
    messages: { request: 'REQUEST', response: 'REPLY' },
    states: { viewChange: 'view-change', gathering: 'gathering replicas', awaitingView: 'awaiting new view' },
    guards: {
      isPrimary: 'is primary',
      mustRecover: 'restarted',
      hasEnoughStartViewChanges: 'majority joined',
      hasEnoughDoViewChanges: 'majority of logs',
      hasEnoughRecoveryResponses: 'majority responded',
      recoversIntoAbandonedView: 'later view on disk',
      hasEnteredView: 'truncated early',
      isUsableNewState: 'fits the log',
    },
  },
  operations: defineWriteAndRead('x'),
  invariants,
  progress: { needs: 'majority', probe: { op: 'write', key: 'x', value: 1 } },
  metrics,
  tolerates,
  assumes: (_config, servers) => ({ tolerates, maxCrashes: servers - majorityOf(servers) }),
  isRecovering: ({ context }: NodeState) => (context as Partial<State>).hasLostState === true,
  typicalCluster: () => ({
    sizes: [3, 5],
    clients: 2,
    createWorkload: ({ servers, clients }, untilMs, { integer, pick }) =>
      Array.from({ length: clients.length > 0 ? 16 : 0 }, (_, i) => ({
        atMs: integer(`at ${i}`, 0, Math.floor(untilMs) - 1),
        client: pick(`client ${i}`, clients),
        to: pick(`to ${i}`, servers),
        key: 'x',
        ...(i % 3 === 2 ? { op: 'read' } : { op: 'write', value: i + 1 }),
      })),
  }),
  validateSetup({ initialLogs }, { length }) {
    if (length < 3) return { found: String(length), expected: 'at least 3 replicas' }
    const logs = parseInitialLogs(initialLogs)
    if (logs?.length === 0 || logs?.length === length) return undefined
    const expected = `a view and a log for each of the ${length} replicas, such as “0: a b”, separated by semicolons`
    return { knob: 'initialLogs', found: `“${initialLogs}”`, expected }
  },
  configWarnings: ({ commitIntervalMs, viewChangeTimeoutMs }, servers) => [
    ...getEvenClusterWarnings(servers),
    ...(commitIntervalMs < viewChangeTimeoutMs
      ? []
      : [
          `The COMMIT interval is ${commitIntervalMs} ms, but a backup times out after ${viewChangeTimeoutMs} ms, so it may replace a healthy primary.`,
        ]),
  ],
  usesLink: (from) => getRoleDisplay(from).kind === 'leader',
  view: getRoleDisplay,
  isHarmedBySlowClock: (server) => getRoleDisplay(server).kind === 'leader',
  visuals,
  ...replicaAccessors,
})
