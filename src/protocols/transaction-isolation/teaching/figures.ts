import {
  findCycle,
  findCycleThroughEdge,
  getScheduleLocks,
  groupBy,
  isNote,
  matchesRowPredicate,
  MAX_SCHEDULE_TXNS,
  type Digraph,
  type DigraphEdge,
  type FigureInput,
  type NodeState,
  type Schedule,
  type ScheduleColumn,
} from '#kit'
import { getLatestCommittedVersion, usesSnapshotReads, type State } from '../database.ts'
import { abortOpenTxns, getHistory, type History, type RowValue } from '../history.ts'
import { formatRowValue, spec, type Config, type NoteName } from '../spec.ts'

/** `from` must precede `to` in any serial order (Adya 1999). */
interface Dependency {
  readonly from: string
  readonly to: string
  readonly kind: 'write–read' | 'write–write' | 'read–write'
  readonly key: string
  /** The index of the later of the two steps. */
  readonly since: number
  readonly isAttempt: boolean
}

interface Write extends RowValue {
  readonly txn: string
  readonly index: number
  readonly isAttempt: boolean
}

const MAX_FOOTNOTE_ROWS = 6

/** Returns the index of a transaction's commit or abort, or infinity. */
function findEnd({ steps }: History, txn: string, kind: 'commit' | 'abort'): number {
  const index = steps.findIndex((step) => step.txn === txn && step.kind === kind)
  return index < 0 ? Infinity : index
}

const getWrites = ({ steps }: History): readonly Write[] =>
  steps.flatMap(({ txn, writes = [], attemptedKey }, index) => [
    ...writes.map((row) => ({ ...row, txn, index, isAttempt: false })),
    ...(attemptedKey === undefined ? [] : [{ key: attemptedKey, value: '', txn, index, isAttempt: true }]),
  ])

/** Returns the write whose version the step at `index` can see, as the database chooses it. */
function findVisibleWrite(history: History, writes: readonly Write[], index: number): Write | undefined {
  const { txn = '', acquires = [] } = history.steps[index] ?? {}
  const level = history.txns.find((one) => one.txn === txn)?.level ?? 'read committed'
  const readsSnapshot = usesSnapshotReads(level) && !(level === 'repeatable read' && acquires.length > 0)
  const seenUntil = readsSnapshot ? history.steps.findIndex((step) => step.txn === txn) : index
  const isVisible = (write: Write) =>
    level === 'read uncommitted' && acquires.length === 0
      ? findEnd(history, write.txn, 'abort') > index
      : findEnd(history, write.txn, 'commit') < seenUntil
  const earlier = writes.filter((write) => !write.isAttempt && write.index < index)
  return earlier.findLast((write) => write.txn === txn) ?? earlier.findLast(isVisible)
}

/** Returns the dependencies of the read at `index` on the writes to one row. A query also depends on rows that it missed. */
function getReadDependencies(history: History, key: string, writes: readonly Write[], index: number) {
  const { txn = '', reads = [], predicate } = history.steps[index] ?? {}
  const read = reads.find((row) => row.key === key)
  const seen = findVisibleWrite(history, writes, index)
  // A crash can lose a committed version if commits are not durable.
  if (read && seen && read.value !== seen.value) return []

  const isUnseen = (write: Write) => !seen || write.index > seen.index
  const missed = writes.filter((write) => isUnseen(write) && (read || matchesQuery(write, predicate)))
  const readWrite = missed.map(({ txn: to, index: since, isAttempt }): Dependency => {
    return { from: txn, to, kind: 'read–write', key, since: Math.max(since, index), isAttempt }
  })
  if (!read || !seen) return readWrite

  const writeRead: Dependency = { from: seen.txn, to: txn, kind: 'write–read', key, since: index, isAttempt: false }
  return [writeRead, ...readWrite]
}

function matchesQuery({ value, isAttempt }: Write, predicate: History['steps'][number]['predicate']): boolean {
  if (predicate === undefined || isAttempt || value === 'none') return false

  return matchesRowPredicate(predicate, Number.isNaN(Number(value)) ? value : Number(value))
}

/** Leaves out the dependencies that would start after one of their transactions has aborted. */
function getDependencies(history: History): readonly Dependency[] {
  const dependencies = [...groupBy(getWrites(history), ({ key }) => key)].flatMap(([key, writes]) => [
    ...history.steps.flatMap(({ reads }, index) => (reads ? getReadDependencies(history, key, writes, index) : [])),
    ...writes.flatMap(({ txn: to, index: since, isAttempt }) =>
      writes
        .filter((first) => !first.isAttempt && first.index < since)
        .map(({ txn: from }): Dependency => ({ from, to, kind: 'write–write', key, since, isAttempt })),
    ),
  ])
  return dependencies.filter(
    ({ from, to, since }) => from !== to && [from, to].every((txn) => since <= findEnd(history, txn, 'abort')),
  )
}

function getDependencyGraph(history: History, isOutcomeHidden: boolean): Digraph {
  const dependencies = getDependencies(history)
  const edges = toEdges(dependencies, history)
  const present = edges.filter(({ isPast, isDashed }) => !isPast && !isDashed)
  const committed = present.filter(({ from, to }) => hasCommitted(history, from) && hasCommitted(history, to))

  const hasCommittedCycle = findCycle(committed) !== undefined
  const dirtyRead = dependencies.find(
    ({ from, to, kind }) => kind === 'write–read' && hasAborted(history, from) && hasCommitted(history, to),
  )

  function getVerdict(): readonly string[] {
    if (hasCommittedCycle) return ['Cycle: not serializable']
    if (dirtyRead) return [`Dirty read: ${dirtyRead.to} saw an aborted write`]
    if (findCycle(present)) return isOutcomeHidden ? [] : ['Cycle: not serializable if all commit']

    const victim = findCycle(edges)?.find((txn) => hasAborted(history, txn))
    return victim ? [`${victim}’s abort prevents a cycle`] : []
  }

  const cyclic = hasCommittedCycle || isOutcomeHidden ? committed : present
  return {
    title: 'Dependency graph',
    vertices: history.txns.map((one) => {
      const { txn, status, client } = one
      return { id: txn, text: txn, detail: status, hasEnded: status === 'aborted', node: client }
    }),
    edges: edges.map((edge) => ({ ...edge, isInCycle: cyclic.includes(edge) && !!findCycleThroughEdge(cyclic, edge) })),
    verdict: getVerdict(),
    isViolation: hasCommittedCycle || dirtyRead !== undefined,
    legend: ['An arrow means “must come before”.', 'Dashed: a write that is not done. Gray: aborted.'],
  }
}

const getStatus = ({ txns }: History, name: string) => txns.find(({ txn }) => txn === name)?.status
const hasCommitted = (history: History, txn: string): boolean => getStatus(history, txn) === 'committed'
const hasAborted = (history: History, txn: string): boolean => getStatus(history, txn) === 'aborted'

/** Returns one edge for all dependencies from one transaction to another. */
const toEdges = (dependencies: readonly Dependency[], history: History): readonly DigraphEdge[] =>
  [...groupBy(dependencies, ({ from, to }) => `${from} ${to}`).values()].flatMap((same) =>
    same.slice(0, 1).map(({ from, to }) => ({
      from,
      to,
      label: [...new Set(same.map(({ kind, key }) => `${kind} on ${key}`))].slice(0, 2),
      isPast: hasAborted(history, from) || hasAborted(history, to),
      isDashed: same.every(({ isAttempt }) => isAttempt),
    })),
  )

function describeRows({ versions }: State): string {
  const rows = Object.entries(versions).flatMap(([key, row]) => {
    const value = getLatestCommittedVersion(row)?.value ?? null
    return value === null ? [] : `${key} = ${formatRowValue(value)}`
  })
  const shown = rows.length > MAX_FOOTNOTE_ROWS ? [...rows.slice(0, MAX_FOOTNOTE_ROWS), '…'] : rows
  return `Committed: ${shown.join(', ') || 'no rows'}`
}

/** Returns a column for each client whose first transaction has not begun. The database has yet to number it. */
function getPlannedColumns({ workload, trace, eventCount, selected, nameOf }: FigureInput): readonly ScheduleColumn[] {
  const hasBegun = (client: string) =>
    trace.some(
      (event) => event.id < eventCount && isNote<NoteName>(event, 'begins') && event.values['client'] === client,
    )
  return [...groupBy(workload, ({ client }) => client)].flatMap(([client, [first]]) => {
    if (client === undefined || !first?.txn || hasBegun(client)) return []
    const program = first.txn.flatMap((step) =>
      step.do === 'begin' ? [] : [step.if && 'maybe', step.do, step.key].filter(Boolean).join(' '),
    )
    return { txn: client, heading: nameOf(client), node: client, isSelected: client === selected, program }
  })
}

function schedule(input: FigureInput): Schedule {
  const { servers, world, selected, nameOf, isOutcomeHidden = false } = input
  const config = world.config as Config
  const recorded = getHistory(input)
  const database = (servers.find(({ id }) => id === recorded.database) ?? servers[0]) as NodeState<State> | undefined
  const history = database?.up === 'down' ? abortOpenTxns(recorded) : recorded
  const { txns, steps } = history
  // A transaction keeps the level at which it began, even if the setting changes.
  const [level = config.level, ...otherLevels] = new Set(txns.map((txn) => txn.level))
  const levelName = level === 'snapshot' ? spec.settings.level.choiceLabels.snapshot : level
  const planned = getPlannedColumns(input).slice(0, MAX_SCHEDULE_TXNS - txns.length)
  const graph = getDependencyGraph(history, isOutcomeHidden)
  const plannedVertices = planned.map(({ txn, heading, node }) => ({
    id: txn,
    text: heading,
    detail: 'not begun',
    node,
  }))
  return {
    title: `Schedule at ${otherLevels.length > 0 ? 'mixed levels' : levelName}`,
    columns: [
      ...txns.map(({ txn, client }) => ({
        txn,
        heading: `${txn} (${nameOf(client)})`,
        node: client,
        isSelected: client === selected,
      })),
      ...planned,
    ],
    steps,
    locks: config.rules['write-locks'] ? getScheduleLocks(steps) : [],
    footnote:
      database && (database.up === 'down' ? `${nameOf(database.id)} has crashed` : describeRows(database.context)),
    graph: { ...graph, vertices: [...graph.vertices, ...plannedVertices] },
  }
}

export const figures = { schedule }
