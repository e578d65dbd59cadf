import type { Micros, NodeState, Value } from '../../../../core/engine/protocol.ts'
import type { TraceEventOf } from '../../../../core/engine/trace.ts'
import { Run } from '../../../../runtime/run.ts'
import { metricAt } from '../../../../runtime/verdicts.ts'
import type { Witness } from './witness.ts'

/** Null: there is nothing to count yet. */
type Count = (run: Witness, at: Micros) => number | readonly [least: number, most: number] | null

const contextOf = (node: NodeState): Record<string, never> => node.context as Record<string, never>

const sumOf = (values: readonly unknown[]): number =>
  values.reduce<number>((sum, value) => sum + (typeof value === 'number' ? value : 0), 0)

interface Work {
  readonly lease?: { readonly loans: readonly { readonly task: string; readonly term: number }[] } | null
  readonly work: Readonly<Record<string, { readonly term: number }>>
}

interface Shard {
  readonly rows: object
  readonly outgoing: Readonly<Record<string, object>>
}

/** The tasks that a worker has been given, those of them that it has done a piece of since, and all that it ever has. */
function workOf({ up, context }: NodeState) {
  const { lease, work } = context as Work
  const loans = up === 'up' ? (lease?.loans ?? []) : []
  return {
    lent: loans.map(({ task }) => task),
    begun: loans.flatMap(({ task, term }) => (work[task]?.term === term ? [task] : [])),
    ever: Object.keys(work),
  }
}

const ended =
  (outcome: string): Count =>
  (run, at) =>
    run.callsAt(at).filter((call) => {
      const { op = call.op.op } = run.plan.scenario.stakes ?? {}
      return call.op.op === op && call.outcome === outcome
    }).length

/** Counted anew, each in a way of its own, from what can be seen: faces, disks, and what clients were told. */
const counts: Readonly<Record<string, Count>> = {
  unknown: ended('unknown'),
  failed: ended('failed'),
  ok: ended('ok'),

  longestWaitMs: (run, at) =>
    Math.round(
      run.callsAt(at).reduce((most, call) => Math.max(most, (call.returnedAt ?? at) - call.calledAt), 0) / 1000,
    ),

  /** Told, whenever that is heard. */
  foundEmpty: (run, at) =>
    run.trace.filter((event) => {
      if (event.at > at || event.kind !== 'send' || event.message.type !== 'response') return false
      const isTold = run.plan.nodes.some(({ id, client }) => client && id === event.birth.to)
      return isTold && (event.message as unknown as { value?: Value }).value === 'empty'
    }).length,

  /** Of what the last reader was given: gaps and repetitions, if it does not look for them, and what writers were sure of when it asked. */
  countedWrong: (run, at) => {
    const told: string[] = []
    const toldBefore = new Map<string, number>()
    let isChecked = run.plan.config.rules['readers-check'] === true
    let mistakes: number | undefined
    for (const event of run.trace) {
      if (event.at > at) break
      const line = event.kind === 'script' && event.applied ? run.plan.script[event.line] : undefined
      if (line?.do === 'set' && line.rule === 'readers-check') isChecked = line.on ?? true
      if (event.kind === 'call') toldBefore.set(event.op.id, told.length)
      if (event.kind !== 'return' || event.late || event.outcome !== 'ok') continue
      const answer = run.trace.findLast(
        (each): each is TraceEventOf<'deliver'> =>
          each.id < event.id && each.kind === 'deliver' && each.node === event.node,
      )
      const { file } = { ...answer?.message } as { file?: readonly ({ readonly id: string } | null)[] }
      if (file) {
        const ids = new Set(file.flatMap((entry) => entry?.id ?? []))
        const wrong = isChecked ? 0 : file.length - ids.size
        const missed = told.slice(0, toldBefore.get(event.op)).filter((id) => !ids.has(id))
        mistakes = wrong + missed.length
      } else told.push(event.op)
    }
    return mistakes ?? null
  },

  falseSuspicions: (run, at) =>
    run.trace.filter(
      (event) =>
        event.at <= at &&
        event.kind === 'note' &&
        event.note.startsWith('dropped') &&
        run.nodesAt(event.at).get(String(event.values['peer']))?.up !== 'down',
    ).length,

  /** Whom each member lists as dead, and did not a moment ago, though it is running. */
  buriedAlive: (run, at) => {
    const listed = new Map<string, readonly string[]>()
    let count = 0
    for (const { at: then, state } of run.states) {
      if (then > at || state.role === 'client') continue
      const row = run.plan.protocol.visuals?.(state).find((mark) => mark.is === 'place')
      const dead = (row?.items ?? []).flatMap((thing) => (thing.state === 'out' ? [thing.text] : []))
      const before = listed.get(state.id) ?? []
      count += dead.filter((id) => !before.includes(id) && run.nodesAt(then).get(id)?.up !== 'down').length
      listed.set(state.id, dead)
    }
    return count
  },

  /** Officers whose face does not show the commander’s plan. */
  astray: (run, at) => {
    const [commander, ...officers] = run.serversAt(at).map((node) => run.plan.protocol.view(node).label)
    return officers.filter((face) => face !== commander).length
  },

  /** Answers out of a snapshot that are not what whoever gave them has now. */
  olderGivenBack: (run, at) =>
    run.trace.filter((event) => {
      if (event.at > at || event.kind !== 'send' || event.message.type !== 'response') return false
      const { id, outcome, value } = event.message as unknown as {
        id: string
        outcome: string
        value?: Value
      }
      const asked = run.callsAt(event.at).find(({ op }) => op.id === id)?.op
      if (asked?.op !== 'recover' || outcome !== 'ok') return false
      const giver = run.nodesAt(event.at).get(event.node)
      const copies = giver ? run.plan.protocol.replica(giver) : []
      const present = copies.findLast(({ key, state: fate }) => fate !== 'undone' && key.startsWith(`${asked.key}[`))
      return present?.value !== value
    }).length,

  /** Each payment that was ever written down anywhere, but for its first time. */
  paidTwice: (run, at) => {
    const made = new Map<string, Set<string>>()
    for (const { at: then, state } of run.states) {
      if (then > at || state.role === 'client') continue
      for (const { op, key } of run.plan.protocol.replica(state)) {
        if (op !== undefined) made.set(op, (made.get(op) ?? new Set()).add(`${state.id} ${key}`))
      }
    }
    return sumOf([...made.values()].map(({ size }) => size - 1))
  },

  idleHealthyDrones: (run, at) =>
    run
      .serversAt(at)
      .filter((node) => node.up === 'up' && node.id !== run.plan.nodes[0]?.id)
      .filter((node) => ['READY', 'IDLE'].includes(run.plan.protocol.view(node).label)).length,

  servicesDown: (run, at) =>
    sumOf(
      run.serversAt(at).map((node) => {
        const [up = 0, all = 0] = run.plan.protocol.view(node).label.split(' of ').map(Number.parseFloat)
        return node.up === 'up' ? all - up : all
      }),
    ),

  /** Whether somebody who has been given a task has begun with it cannot always be seen. */
  tasksUndone: (run, at) => {
    const nodes = run.serversAt(at).map(workOf)
    // A crash forgets who has done what.
    const seen = run.states.filter((each) => each.at <= at).flatMap(({ state }) => workOf(state).ever)
    const tasks = [...new Set(seen)]
    const without = (of: 'lent' | 'begun') =>
      tasks.filter((task) => !nodes.some((node) => node[of].includes(task))).length
    return [without('lent'), without('begun')]
  },

  /** Of those that anybody has had, or has kept for others. */
  keysOutOfReach: (run, at) => {
    const disksAt = (time: Micros) =>
      run.serversAt(time).map(({ up, context }) => ({ up, ...(context as { disk: Shard }).disk }))
    const has = disksAt(at).flatMap(({ up, rows }) => (up === 'up' ? Object.keys(rows) : []))
    const known = [...disksAt(0), ...disksAt(at)].flatMap(({ rows, outgoing }) =>
      [rows, ...Object.values(outgoing)].flatMap((part) => Object.keys(part)),
    )
    return new Set(known).size - new Set(has).size
  },

  charges: (run, at) =>
    sumOf(
      run.serversAt(at).map((node) => run.plan.protocol.replica(node).filter(({ key }) => !key.startsWith('[')).length),
    ),

  chargesOfOne: (run, at) => {
    const paid = run
      .serversAt(at)
      .flatMap((node) => run.plan.protocol.replica(node).filter(({ key }) => !key.startsWith('[')))
    return Math.max(0, ...paid.map(({ op }) => paid.filter((each) => each.op === op).length))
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

  /** Which of two writes is the newer one cannot always be seen from outside: at least so many, and at most. */
  staleReads: (run, at) => {
    const calls = run.callsAt(at)
    const does = (call: (typeof calls)[number]) => run.doesOf(call.op)
    const reads = calls.filter((call) => does(call) === 'read' && call.outcome === 'ok')
    const isBefore = (a: (typeof calls)[number], b: (typeof calls)[number]) =>
      a.outcome === 'ok' && (a.returnedAt ?? Infinity) < b.calledAt
    const written = ({ op }: (typeof calls)[number]): Value | undefined =>
      does({ op } as (typeof calls)[number]) === 'cas' ? (op.value as readonly Value[])[1] : op.value
    const stale = reads.map((read) => {
      const writes = calls.filter((call) => call.op.key === read.op.key && call !== read && does(call) !== 'read')
      const earlier = writes.filter((write) => isBefore(write, read))
      const sources = writes.filter((write) => written(write) === read.value)
      const isSurely =
        earlier.some((write) => written(write) !== read.value) &&
        sources.every((source) => earlier.some((write) => isBefore(source, write)))
      const isMaybe = earlier.some((write) => written(write) !== read.value || sources.length > 1)
      return [isSurely, isMaybe] as const
    })
    return [stale.filter(([surely]) => surely).length, stale.filter(([, maybe]) => maybe).length]
  },

  /** Seats that were given to several: each answer says which. */
  oversold: (run, at) => {
    const sold = new Map<string, Set<string>>()
    for (const event of run.trace) {
      if (event.at > at) break
      if (event.kind !== 'send' || event.message.type !== 'response') continue
      const { id, outcome, value } = event.message as unknown as { id: string; outcome: string; value: Value }
      const call = run.callsAt(at).find(({ op }) => op.id === id)
      if (call?.op.op !== 'order' || outcome !== 'ok') continue
      const seat = `${call.op.key} ${JSON.stringify(value)}`
      sold.set(seat, (sold.get(seat) ?? new Set()).add(id))
    }
    return [...sold.values()].filter(({ size }) => size > 1).length
  },

  /** What somebody new has brought along makes up for nothing that is missing. */
  total: (run, at) =>
    sumOf(
      run.serversAt(at).map((node) => {
        const isNew = !run.plan.nodes.some(({ id }) => id === node.id)
        if (isNew && run.plan.scenario.stakes?.of !== undefined) return 0
        const { balance, rows } = contextOf(node)['disk'] as unknown as { balance?: number; rows?: object }
        return balance ?? sumOf(Object.values(rows ?? {}))
      }),
    ),
}

const played = new WeakMap<Witness, Run>()

/** What cannot be counted from outside: by the protocol's own measure, in a run that is played anew. */
function measured(witness: Witness, at: Micros, measure: string): number | null {
  const { plan } = witness
  const run = played.get(witness) ?? Run.create(plan.scenario, plan.protocol)
  played.set(witness, run)
  run.timeline.advanceTo(at)
  const value = metricAt(run, run.timeline.momentAt(at), measure)
  return value === null ? null : Math.round(value)
}

function countedAt(run: Witness, at: Micros, measure: string): ReturnType<Count> {
  const count = counts[measure]
  return count ? count(run, at) : measured(run, at, measure)
}

/** True, or how much of what the story is about there is instead. */
export function stakeTruth(run: Witness, at: Micros, count: number): unknown {
  const { stakes } = run.plan.scenario
  if (!stakes) return 'nobody counts that'
  const counted = countedAt(run, at, stakes.measure)
  if (counted === null) return 'there is nothing to count yet'
  const whole = (value: number) => (stakes?.of === undefined ? value : Math.max(0, stakes.of - value))
  if (typeof counted === 'number') return whole(counted) === count || whole(counted)
  return (counted[0] <= count && count <= counted[1]) || counted
}
