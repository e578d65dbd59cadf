import {
  endWait,
  findCycleThroughEdge,
  getScheduleLocks,
  groupBy,
  joinWithAnd,
  MAX_SCHEDULE_TXNS,
  monotonicToTrueTime,
  msToMicros,
  plural,
  restoreNodeClock,
  type Digraph,
  type DigraphEdge,
  type FigureInput,
  type LockingStep,
  type Micros,
  type NodeId,
  type NodeState,
  type Schedule,
} from '#kit'
import type { State } from '../deadlock-handling.ts'
import { formatProbe, getHistory, type History, type HistoryTxn } from '../history.ts'
import { getBlockers, getTxnName, getTxnNumber, hasWaitForEdge, isOlder, type WaitForEdge } from '../lock-table.ts'
import { isAttemptInProgress, type Transaction } from '../site.ts'
import { formatOperation, type Config, type Message } from '../spec.ts'

const LEGENDS: Readonly<Record<Config['algorithm'], readonly string[]>> = {
  none: ['An arrow points from the transaction that waits.'],
  timeout: ['A timeout ends a deadlock, or any other long wait.'],
  central: ['Each site reports its own edges to the detector.'],
  'edge-chasing': ['A probe lists the transactions on its path.', 'If it returns, it has found a cycle.'],
  'wait-die': ['An older transaction waits for a younger one.', 'A younger one dies instead of waiting.'],
  'wound-wait': ['A younger transaction waits for an older one.', 'An older one wounds the younger one.'],
}

const STATUS_TEXTS = { planned: 'not begun', restarting: 'aborted', aborted: 'aborted', committed: 'committed' }

/** A crashed site has lost its state. */
const getRunningSites = ({ servers }: FigureInput): readonly State[] =>
  (servers as readonly NodeState<State>[]).flatMap(({ up, context }) => (up === 'down' ? [] : context))

const findTxn = (sites: readonly State[], name: string): Transaction | undefined =>
  sites.flatMap(({ transactions }) => transactions.find(({ number }) => number === getTxnNumber(name)) ?? [])[0]

/** Returns true if the attempt has committed or aborted. Its RELEASE may still be in flight. */
function hasAttemptEnded(sites: readonly State[], attempt: string): boolean {
  const txn = findTxn(sites, attempt)
  return txn !== undefined && (txn.name !== attempt || !isAttemptInProgress(txn))
}

/** Returns the edges of all sites' wait-for graphs. An attempt that has ended waits for nothing. */
const getWaits = (sites: readonly State[]) =>
  sites.flatMap(({ self: site, lockTable }) =>
    lockTable
      .filter(({ isHeld, txn }) => !isHeld && !hasAttemptEnded(sites, txn))
      .flatMap((request) =>
        getBlockers(lockTable, request).map((to) => ({ from: request.txn, to, key: request.key, site })),
      ),
  )

/** Returns the true time at which a blocked transaction times out. Its home site's clock may be fast or slow. */
function getTimeoutAt({ world }: FigureInput, sites: readonly State[], attempt: string): Micros | undefined {
  for (const { self, deadlines } of sites) {
    const due = deadlines.find(({ timer, txnNumber }) => timer === 'lockWait' && txnNumber === getTxnNumber(attempt))
    const clock = due && world.nodes.find(({ state }) => state.id === self)?.clock
    if (due && clock) return monotonicToTrueTime(restoreNodeClock(clock, world.at), due.at)
  }
  return undefined
}

function getProbeEdges({ world }: FigureInput): readonly DigraphEdge[] {
  return world.inFlight.flatMap(({ message, messageId: { sentAt }, arrivesAt, heldAt }) => {
    const probe = message as Message
    if (probe.type !== 'probe') return []
    const path = probe.path.map(getTxnName)
    const probes = [{ label: formatProbe(path), sentAt, arrivesAt, heldAt }]
    return { from: path.at(-1) ?? '', to: getTxnName(probe.to), label: [], isPast: true, probes }
  })
}

/** Returns the edges that exist, then those that only the detector still has, and then those of earlier conflicts. */
function getEdges(input: FigureInput, sites: readonly State[], history: History): readonly DigraphEdge[] {
  const edges = [
    ...getPresentEdges(input, sites, history),
    ...getReports(sites).map((edge) => ({ ...toNames(edge), label: ['stale report'], isPast: true })),
    ...getPastEdges(input, history),
    ...getProbeEdges(input),
  ]
  return mergeParallelEdges(edges.filter(({ from, to }) => from !== to))
}

const findDetector = (sites: readonly State[]) => sites.find((site) => site.kind === 'detector')

const getReports = (sites: readonly State[]) => Object.values(findDetector(sites)?.reports ?? {}).flat()

const toNames = ({ from, to }: WaitForEdge) => ({ from: getTxnName(from), to: getTxnName(to) })

const describeReport = ({ nameOf }: FigureInput, site: NodeId): string => `reported by ${nameOf(site)}`

function getPresentEdges(input: FigureInput, sites: readonly State[], { conflicts }: History): readonly DigraphEdge[] {
  const { algorithm } = input.world.config as Config
  const waits = getWaits(sites)
  const detector = findDetector(sites)
  const reports = getReports(sites)

  // The wait for a wounded transaction is short, so it is no part of a deadlock.
  const isWound = ({ from, to }: WaitForEdge) => algorithm === 'wound-wait' && isOlder(from, to)
  const lasting = waits.filter((wait) => !isWound(wait))

  return waits.map((wait) => {
    const { from, to, key, site } = wait
    const isUnreported = algorithm === 'central' && !hasWaitForEdge(reports, from, to)
    const isReported = algorithm === 'central' && !isUnreported
    const conflict = conflicts.find((one) => one.from === getTxnName(from) && one.to === getTxnName(to))
    const probe = algorithm === 'edge-chasing' && !conflict?.isBroken ? conflict?.action : undefined

    return {
      ...toNames(wait),
      label: [
        ...(isWound(wait) ? [`wounds ${getTxnName(to)}`] : []),
        `waits for ${key}`,
        ...(input.servers.length > 1 && !isReported ? [`on ${input.nameOf(site)}`] : []),
        ...(isUnreported && detector ? [`unknown to ${input.nameOf(detector.self)}`] : []),
      ],
      action: isReported ? describeReport(input, site) : probe,
      isDashed: isUnreported || isWound(wait),
      isInCycle: !isWound(wait) && findCycleThroughEdge(lasting, wait) !== undefined,
      timesOutAt: input.isOutcomeHidden ? undefined : getTimeoutAt(input, sites, from),
    }
  })
}

function getPastEdges(input: FigureInput, { conflicts }: History): readonly DigraphEdge[] {
  const { algorithm } = input.world.config as Config
  return conflicts.map(({ site, ...conflict }) => ({
    ...conflict,
    ...(site && algorithm === 'central' && { action: describeReport(input, site) }),
    isPast: true,
  }))
}

/** Keeps the first edge from one transaction to another, and gives it the probes of all such edges. */
const mergeParallelEdges = (edges: readonly DigraphEdge[]): readonly DigraphEdge[] =>
  [...groupBy(edges, ({ from, to }) => `${from} ${to}`).values()].flatMap((same) =>
    same.slice(0, 1).map((edge) => ({ ...edge, probes: same.flatMap(({ probes = [] }) => probes) })),
  )

function describeStatus(txn: Transaction | undefined): string {
  if (!txn) return 'crashed'
  if (txn.status in STATUS_TEXTS) return STATUS_TEXTS[txn.status as keyof typeof STATUS_TEXTS]
  return txn.locks.length > 0 ? `holds ${txn.locks.map(({ key }) => key).join(', ')}` : 'no locks'
}

function getVerdict(input: FigureInput, sites: readonly State[], { detection }: History, isDeadlock: boolean) {
  const { servers, nameOf, world } = input
  const crashed = servers.find(({ up }) => up === 'down')
  const detector = findDetector(sites)
  if (isDeadlock) {
    const isConfirming = servers.some(({ id, leaf }) => id === detector?.self && leaf.path.endsWith('confirming'))
    return [
      'Deadlock',
      ...(detector && isConfirming ? [`Detector ${nameOf(detector.self)} is confirming a cycle`] : []),
    ]
  }
  if (crashed) return [`${nameOf(crashed.id)} has crashed`, 'The algorithm assumes no crashes']
  if (!detection) return detector ? [`${nameOf(detector.self)} is the detector`] : []
  const { site, cycle, victims } = detection
  const finder = world.config['algorithm'] === 'central' ? `Detector ${nameOf(site)}` : 'A probe'
  return [
    `${finder} found ${cycle.replaceAll(/#\d+/g, '')}`,
    `The ${plural(victims.length, 'victim was', 'victims were')} ${joinWithAnd(victims)}`,
  ]
}

/** Prefers the transactions that wait or are waited for, and then the newest. Returns them oldest first. */
function chooseTxns({ txns }: History, edges: readonly DigraphEdge[]): readonly HistoryTxn[] {
  const isInvolved = ({ txn }: HistoryTxn) => edges.some(({ from, to, isPast }) => !isPast && [from, to].includes(txn))
  return txns
    .toSorted((a, b) => Number(isInvolved(a)) - Number(isInvolved(b)))
    .slice(-MAX_SCHEDULE_TXNS)
    .toSorted((a, b) => getTxnNumber(a.txn) - getTxnNumber(b.txn))
}

/** A step lists the blockers at the start of its wait. While it waits, it must name those that block it now. */
function updateBlockers(step: LockingStep, edges: readonly DigraphEdge[]): LockingStep {
  if (step.kind !== 'blocked' || step.textAfterWait === undefined) return step
  const blockers = edges.filter(({ from, isPast }) => from === step.txn && !isPast).map(({ to }) => to)
  return blockers.length > 0 ? { ...step, detail: `for ${blockers.join(', ')}` } : endWait(step)
}

/** Returns the transactions that the workload submits at the start of a run, before any site knows them. */
const getSubmittedLater = ({ workload, at }: FigureInput) =>
  workload.slice(0, MAX_SCHEDULE_TXNS).flatMap(({ op, node: home, value, atMs = 0 }) => {
    const [, number] = /^\w(\d+)/.exec(String(value)) ?? []
    const isPlanned = op === 'run' && home !== undefined && number !== undefined && msToMicros(atMs) > at
    return isPlanned ? { txn: `T${number}`, home, program: String(value).split(' ') } : []
  })

function getProgram(txn: Transaction | undefined): readonly string[] | undefined {
  return txn?.status === 'planned'
    ? txn.operations.map((operation) => formatOperation(operation, txn.number))
    : undefined
}

function schedule(input: FigureInput): Schedule {
  const { world, selected, nameOf } = input
  const { algorithm } = world.config as Config
  const sites = getRunningSites(input)
  const history = getHistory(input)
  const allEdges = getEdges(input, sites, history)
  const txns = chooseTxns(history, allEdges)
  const isShown = (name: string) => txns.some(({ txn }) => txn === name)
  const steps = history.steps.filter(({ txn }) => isShown(txn)).map((step) => updateBlockers(step, allEdges))
  const edges = allEdges.filter(({ from, to }) => isShown(from) && isShown(to))
  const isDeadlock = edges.some(({ isInCycle }) => isInCycle)
  const hasAbort = edges.some(({ isBroken }) => isBroken)
  const isInLockTable = (txn: string, key: string) =>
    sites.some(({ lockTable }) => lockTable.some((one) => one.isHeld && one.key === key && getTxnName(one.txn) === txn))
  const later = txns.length === 0 ? getSubmittedLater(input) : []
  const columns = [...txns.map(({ txn, home }) => ({ txn, home, program: getProgram(findTxn(sites, txn)) })), ...later]
  const graph: Digraph = {
    title: 'Wait-for graph',
    vertices: [
      ...txns.map(({ txn, home, hasEnded }) => {
        const own = findTxn(sites, txn)
        // Captions name the attempt, such as T2#2 after a restart.
        const text = own?.name ?? txn
        return {
          id: txn,
          text,
          detail: describeStatus(own),
          hasEnded: hasEnded || own?.status === 'restarting',
          node: home,
        }
      }),
      ...later.map(({ txn, home }) => ({ id: txn, text: txn, detail: STATUS_TEXTS.planned, node: home })),
    ],
    edges,
    order: algorithm === 'wait-die' || algorithm === 'wound-wait' ? ['oldest', 'youngest'] : undefined,
    verdict: getVerdict(input, sites, history, isDeadlock),
    // A deadlock violates liveness only if nothing is left that could end it.
    isViolation: isDeadlock && world.idleSince !== undefined,
    legend: [...LEGENDS[algorithm], `Thin edges are past.${hasAbort ? ' × marks an abort.' : ''}`],
  }
  return {
    title: txns.length < history.txns.length ? `Schedule of ${txns.length} transactions` : 'Schedule',
    columns: columns.map(({ txn, home, program }) => ({
      txn,
      heading: input.servers.length > 1 ? `${txn} on ${nameOf(home)}` : txn,
      node: home,
      isSelected: home === selected,
      program,
    })),
    steps,
    footnote: 'w1(x): T1 writes x. r1(x): T1 reads x. A bar is a lock.',
    // A crash loses a site's locks.
    locks: getScheduleLocks(steps).filter(({ txn, key, to }) => to !== undefined || isInLockTable(txn, key)),
    graph,
  }
}

export const figures = { schedule }
