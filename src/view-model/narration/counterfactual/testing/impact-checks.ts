import type { Micros, NodeState, Value } from '#core/engine/protocol.ts'
import type { TraceEventOf } from '#core/engine/trace.ts'
import { Run } from '#runtime/run.ts'
import { metricAt } from '#runtime/verdicts.ts'
import type { TestOracleClientCall, RunOracle } from './run-oracle.ts'

/** Computes a metric as an exact value or as bounds. Returns null if there is nothing to count yet. */
type Counter = (run: RunOracle, at: Micros) => number | readonly [min: number, max: number] | null

const sumOf = (values: readonly unknown[]): number =>
  values.reduce<number>((sum, value) => sum + (typeof value === 'number' ? value : 0), 0)

interface WorkerContext {
  readonly lease?: { readonly assignments: readonly { readonly task: string; readonly term: number }[] } | null
  readonly work: Readonly<Record<string, { readonly term: number }>>
}

interface Shard {
  readonly rows: object
  readonly outgoing: Readonly<Record<string, object>>
}

/** Returns the tasks that a worker has leased, has started under its current lease, and has ever worked on. */
function getWorkerTasks({ up, context }: NodeState) {
  // The monitor has no `work`.
  const { lease, work = {} } = context as Partial<WorkerContext>
  const assignments = up === 'up' ? (lease?.assignments ?? []) : []
  return {
    leased: assignments.map(({ task }) => task),
    started: assignments.flatMap(({ task, term }) => (work[task]?.term === term ? [task] : [])),
    ever: Object.keys(work),
  }
}

/** Returns the responses that servers have sent up to `at`, each with its send event. */
const getSentResponses = ({ trace }: RunOracle, at: Micros) =>
  trace.flatMap((event) =>
    event.at <= at && event.kind === 'send' && event.message.type === 'response'
      ? { ...(event.message as unknown as { id: string; outcome: string; value?: Value }), event }
      : [],
  )

const getCharges = (run: RunOracle, at: Micros) =>
  run.serversAt(at).flatMap((node) => run.plan.protocol.replica(node).filter(({ key }) => !key.startsWith('[')))

const countOutcome =
  (outcome: string): Counter =>
  (run, at) =>
    run.callsAt(at).filter((call) => {
      const { op = call.op.op } = run.plan.scenario.stakes ?? {}
      return call.op.op === op && call.outcome === outcome
    }).length

/** Independent implementations of the metrics that measure harm. Tests compare the real metrics with these. */
const counters: Readonly<Record<string, Counter>> = {
  unknown: countOutcome('unknown'),
  failed: countOutcome('failed'),
  ok: countOutcome('ok'),

  longestWaitMs: (run, at) =>
    Math.round(run.callsAt(at).reduce((max, call) => Math.max(max, (call.returnedAt ?? at) - call.calledAt), 0) / 1000),

  /** Counts the responses with the value `empty` that were sent to clients, even if not yet delivered. */
  foundEmpty: (run, at) =>
    getSentResponses(run, at).filter(({ value, event }) => value === 'empty' && run.isClient(event.messageId.to))
      .length,

  /** Counts the errors in the latest read of the file: missing records, and gaps or duplicates that the reader kept. */
  countedWrong: (run, at) => {
    const acked: string[] = []
    const ackedBefore = new Map<string, number>()
    let isChecked = run.plan.config.rules['readers-check'] === true
    let errors: number | undefined
    for (const event of run.trace) {
      if (event.at > at) break
      const intervention = event.kind === 'script' && event.applied ? run.plan.script[event.line] : undefined
      if (intervention?.do === 'set' && intervention.rule === 'readers-check') isChecked = intervention.on ?? true
      if (event.kind === 'call') ackedBefore.set(event.op.id, acked.length)
      if (event.kind !== 'return' || event.late || event.outcome !== 'ok') continue
      const response = run.trace.findLast(
        (other): other is TraceEventOf<'deliver'> =>
          other.id < event.id && other.kind === 'deliver' && other.node === event.node,
      )
      const { file } = { ...response?.message } as { file?: readonly ({ readonly id: string } | null)[] }
      if (file) {
        const ids = new Set(file.flatMap((entry) => entry?.id ?? []))
        const wrong = isChecked ? 0 : file.length - ids.size
        const missed = acked.slice(0, ackedBefore.get(event.op)).filter((id) => !ids.has(id))
        errors = wrong + missed.length
      } else acked.push(event.op)
    }
    return errors ?? null
  },

  falseSuspicions: (run, at) =>
    run.trace.filter(
      (event) =>
        event.at <= at &&
        event.kind === 'note' &&
        event.note.startsWith('dropped') &&
        run.nodesAt(event.at).get(String(event.values['peer']))?.up !== 'down',
    ).length,

  /** Counts the times that a member newly lists a running node as dead. */
  buriedAlive: (run, at) => {
    const listed = new Map<string, readonly string[]>()
    let count = 0
    for (const { at: time, state } of run.states) {
      if (time > at || state.role === 'client') continue
      const row = run.plan.protocol.visuals?.(state).find((visual) => visual.is === 'collection')
      const dead = (row?.items ?? []).flatMap((item) => (item.state === 'out' ? [item.text] : []))
      const before = listed.get(state.id) ?? []
      count += dead.filter((id) => !before.includes(id) && run.nodesAt(time).get(id)?.up !== 'down').length
      listed.set(state.id, dead)
    }
    return count
  },

  /** Counts the `recover` requests that returned something other than the server's current value. */
  olderGivenBack: (run, at) =>
    getSentResponses(run, at).filter(({ id, outcome, value, event }) => {
      const request = run.callsAt(event.at).find(({ op }) => op.id === id)?.op
      if (request?.op !== 'recover' || outcome !== 'ok') return false
      const responder = run.nodesAt(event.at).get(event.node)
      const copies = responder ? run.plan.protocol.replica(responder) : []
      const present = copies.findLast(({ key, state }) => state !== 'undone' && key.startsWith(`${request.key}[`))
      return present?.value !== value
    }).length,

  /** Counts duplicate payments: each record of a payment after its first, on any server. */
  paidTwice: (run, at) => {
    const payments = new Map<string, Set<string>>()
    for (const { at: time, state } of run.states) {
      if (time > at || state.role === 'client') continue
      for (const { op, key } of run.plan.protocol.replica(state)) {
        if (op !== undefined) payments.set(op, (payments.get(op) ?? new Set()).add(`${state.id} ${key}`))
      }
    }
    return sumOf([...payments.values()].map(({ size }) => size - 1))
  },

  idleHealthyDrones: (run, at) =>
    run
      .serversAt(at)
      .filter((node) => node.up === 'up' && node.id !== run.plan.nodes[0]?.id)
      .filter((node) => ['READY', 'IDLE'].includes(run.plan.protocol.view(node).label)).length,

  servicesDown: (run, at) =>
    sumOf(
      run.serversAt(at).map((node) => {
        // An added server has no services, and no numbers in its label.
        const [up = 0, all = 0] = (run.plan.protocol.view(node).label.match(/\d+/g) ?? []).map(Number)
        return node.up === 'up' ? all - up : all
      }),
    ),

  /** Counts unattended tasks as `[min, max]`: the tasks that no worker has leased, and those that none has started. */
  tasksUndone: (run, at) => {
    const nodes = run.serversAt(at).map(getWorkerTasks)
    // A crash erases a worker's record of its tasks, so look at all past states.
    const seen = run.states.filter((record) => record.at <= at).flatMap(({ state }) => getWorkerTasks(state).ever)
    const tasks = [...new Set(seen)]
    const countMissing = (of: 'leased' | 'started') =>
      tasks.filter((task) => !nodes.some((node) => node[of].includes(task))).length
    return [countMissing('leased'), countMissing('started')]
  },

  /** Counts the keys that some server has stored, initially or now, and that no running server serves. */
  keysOutOfReach: (run, at) => {
    const disksAt = (time: Micros) =>
      run.serversAt(time).map(({ up, context }) => ({ up, ...(context as { disk: Shard }).disk }))
    const has = disksAt(at).flatMap(({ up, rows }) => (up === 'up' ? Object.keys(rows) : []))
    const known = [...disksAt(0), ...disksAt(at)].flatMap(({ rows, outgoing }) =>
      [rows, ...Object.values(outgoing)].flatMap((part) => Object.keys(part)),
    )
    return new Set(known).size - new Set(has).size
  },

  charges: (run, at) => getCharges(run, at).length,

  chargesOfOne: (run, at) => {
    const paid = getCharges(run, at)
    return Math.max(0, ...paid.map(({ op }) => paid.filter((copy) => copy.op === op).length))
  },

  crossUserViews: (run, at) => {
    const calls = run.callsAt(at).filter(({ outcome }) => outcome === 'ok')
    const rows = calls.filter(({ op }) => op.op === 'insert')
    return calls.filter(({ client, op, value }) => {
      if (op.op !== 'read') return false
      const named = rows.filter((row) => row.op.key === op.key)
      const own = named.filter((row) => row.client === client)
      const isOwn = own.some((row) => row.op.value === value)
      const all = run.callsAt(at).filter((row) => row.op.op === 'insert' && row.client !== client)
      return own.length > 0 && !isOwn && all.some((row) => row.op.value === value && (row.op.key ?? op.key) === op.key)
    }).length
  },

  /** Counts stale reads, as `[min, max]`, because the order of two writes is not always observable. */
  staleReads: (run, at) => {
    const calls = run.callsAt(at)
    const semantics = (call: TestOracleClientCall) => run.semanticsOf(call.op)
    const reads = calls.filter((call) => semantics(call) === 'read' && call.outcome === 'ok')
    const isBefore = (a: TestOracleClientCall, b: TestOracleClientCall) =>
      a.outcome === 'ok' && (a.returnedAt ?? Infinity) < b.calledAt
    const written = ({ op }: TestOracleClientCall): Value | undefined =>
      run.semanticsOf(op) === 'cas' ? (op.value as readonly Value[])[1] : op.value
    const stale = reads.map((read) => {
      const writes = calls.filter((call) => call.op.key === read.op.key && call !== read && semantics(call) !== 'read')
      const earlier = writes.filter((write) => isBefore(write, read))
      const sources = writes.filter((write) => written(write) === read.value)
      const isCertain =
        earlier.some((write) => written(write) !== read.value) &&
        sources.every((source) => earlier.some((write) => isBefore(source, write)))
      const isPossible = earlier.some((write) => written(write) !== read.value || sources.length > 1)
      return [isCertain, isPossible] as const
    })
    return [stale.filter(([certain]) => certain).length, stale.filter(([, possible]) => possible).length]
  },

  /** Counts the seats that were sold to more than one order, according to the servers' responses. */
  oversold: (run, at) => {
    const sold = new Map<string, Set<string>>()
    for (const { id, outcome, value } of getSentResponses(run, at)) {
      const call = run.callsAt(at).find(({ op }) => op.id === id)
      if (call?.op.op !== 'order' || outcome !== 'ok') continue
      const seat = `${call.op.key} ${JSON.stringify(value)}`
      sold.set(seat, (sold.get(seat) ?? new Set()).add(id))
    }
    return [...sold.values()].filter(({ size }) => size > 1).length
  },

  /** Sums the servers' balances. If a total is expected, omits added servers, whose money could hide a loss. */
  total: (run, at) =>
    sumOf(
      run.serversAt(at).map((node) => {
        const isNew = !run.plan.nodes.some(({ id }) => id === node.id)
        if (isNew && run.plan.scenario.stakes?.of !== undefined) return 0
        const { balance, rows } = (node.context as { disk?: { balance?: number; rows?: object } }).disk ?? {}
        return balance ?? sumOf(Object.values(rows ?? {}))
      }),
    ),
}

const replays = new WeakMap<RunOracle, Run>()

/** Reads a metric from the protocol itself in a fresh run. Used if the tests have no second implementation. */
function readProtocolMetric(oracle: RunOracle, at: Micros, metric: string): number | null {
  const { plan } = oracle
  const run =
    replays.get(oracle) ??
    Run.create({ ...plan.scenario, script: oracle.originalScript }, plan.protocol).edit(plan.script)
  replays.set(oracle, run)
  run.timeline.advanceTo(at)
  const value = metricAt(run, run.timeline.momentAt(at), metric)
  return value === null ? null : Math.round(value)
}

/** Checks that the scenario's harm metric equals `count`. Returns `true`, or the actual value or a message. */
export function verifyImpactClaim(run: RunOracle, at: Micros, count: number): unknown {
  const { stakes } = run.plan.scenario
  if (!stakes) return 'the scenario has no impact metric'
  const counter = counters[stakes.measure]
  const counted = counter ? counter(run, at) : readProtocolMetric(run, at, stakes.measure)
  if (counted === null) return 'there is nothing to count yet'
  const toImpact = (value: number) => (stakes?.of === undefined ? value : Math.max(0, stakes.of - value))
  if (typeof counted === 'number') return toImpact(counted) === count || toImpact(counted)
  return (counted[0] <= count && count <= counted[1]) || counted
}
