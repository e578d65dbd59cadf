import {
  createNoteIndex,
  getDrawnServerIds,
  type CardCell,
  type CardsFigure,
  type FigureInput,
  type MemberNote,
  type NodeState,
  type NoteEvent,
  type OutlinedSet,
  type SetLink,
  type SetsFigureData,
} from '#kit'
import { formatBalances, getEntry, getGroupOfAccount, parseChanges } from '../log.ts'
import { findLockingTxn, type State } from '../protocol.ts'
import { isLeader } from '../server.ts'
import type { NoteName } from '../spec.ts'

type Server = NodeState<State>

interface Group {
  readonly number: number
  readonly servers: readonly Server[]
  /** The running leader with the highest ballot. */
  readonly leader: Server | undefined
}

function listGroups(all: readonly Server[]): readonly Group[] {
  const numbers = new Set(all.map(({ context }) => context.group))
  return [...numbers].map((number) => {
    const servers = all.filter(({ context }) => context.group === number)
    const leaders = servers.filter((server) => server.up !== 'down' && isLeader(server))
    const [leader] = leaders.toSorted((a, b) => b.context.promised - a.context.promised)
    return { number, servers, leader }
  })
}

/**
 * The server that has executed the most knows the group's balances best. Only a leader that has caught up can tell that
 * there is no lock: the others may not know yet that a PREPARE was chosen.
 */
function outlineGroup({ number, servers, leader }: Group): OutlinedSet {
  const running = servers.filter(({ up }) => up !== 'down')
  const leaderFirst = leader ? [leader, ...running] : running
  const [source] = leaderFirst.toSorted((a, b) => b.context.firstUnchosen - a.context.firstUnchosen)
  const balances = source ? `: ${formatBalances(source.context.shard.balances).replaceAll('=', ' = ')}` : ''

  const holder = source && findLockingTxn(source)
  const hasCaughtUp = source === leader && leader?.leaf.path === 'leader.serving'
  const details: string[] = []
  if (holder !== undefined) details.push(`locked by ${holder}`)
  else if (hasCaughtUp) details.push('not locked')
  if (!leader) details.push('no leader')

  return {
    series: number - 1,
    name: `G${number}${balances}`,
    members: servers.map(({ id }) => id),
    details,
  }
}

function describeLastRecord({ context: { log } }: Server): readonly MemberNote[] {
  const entry = getEntry(log, log.length)
  return [{ text: entry ? entry.value.kind.toUpperCase() : '', isCurrent: entry?.status !== 'accepted' }]
}

/** Returns who talks to whom: each leader with its followers, and the coordinator of the last transfer with the other leaders. */
function listLinks(groups: readonly Group[], participants: readonly number[]): readonly SetLink[] {
  const [coordinator, ...others] = participants.map((number) => groups.find((group) => group.number === number)?.leader)

  const inside = groups.flatMap(({ number, servers, leader }) =>
    servers.flatMap(({ id }) =>
      leader && id !== leader.id ? { from: leader.id, to: id, series: number - 1, label: 'Paxos' } : [],
    ),
  )

  const between = others.flatMap((leader) =>
    coordinator && leader ? { from: coordinator.id, to: leader.id, label: '2PC' } : [],
  )
  return [...inside, ...between]
}

function sets({ world, servers: all }: FigureInput): SetsFigureData {
  const servers = (all as readonly Server[]).filter(({ context }) => context.groups.length > 0)
  const groups = listGroups(servers)

  const transfer = world.operations.findLast(({ op }) => op.op === 'transfer')?.op
  const changes = (transfer && parseChanges(transfer.key ?? '', transfer.value, groups.length)) ?? {}
  const involved = new Set(Object.keys(changes).map((account) => getGroupOfAccount(account, groups.length)))
  const participants = [...involved].toSorted((a, b) => a - b)

  return {
    world,
    sets: groups.map(outlineGroup),
    summary: [
      groups.length > 1 ? '2PC runs between the groups, and Paxos inside them.' : 'A single group needs only Paxos.',
      'Below each server is its last log record.',
    ],
    notes: new Map(servers.map((server) => [server.id, describeLastRecord(server)])),
    links: listLinks(groups, participants),
  }
}

const PHASE_1_NOTES: readonly NoteName[] = ['prepares', 'preparesAgain']
const listPrepares = createNoteIndex<NoteName>(...PHASE_1_NOTES)
const listPhases = createNoteIndex<NoteName>(...PHASE_1_NOTES, 'proposes', 'adopts', 'fillsGap')
const SHOWN_PHASES = 4

const toPhaseCell = ({ note, values: { slot } }: NoteEvent<NoteName>): CardCell =>
  PHASE_1_NOTES.includes(note)
    ? { text: 'Phase 1', detail: `all slots ≥ ${slot}`, style: 'confirmed' }
    : { text: 'Phase 2', detail: `slot ${slot}`, style: 'changed' }

/** Lists the phases that were started last. The latest phase 1 stays in the list, however long ago it was. */
function listPhaseCells(input: FigureInput): readonly CardCell[] {
  const recent = listPhases(input, SHOWN_PHASES)
  const [prepare] = listPrepares(input, 1)
  if (!prepare || recent.includes(prepare)) return recent.map(toPhaseCell)

  return [toPhaseCell(prepare), { text: '…', style: 'bare' }, ...recent.slice(1).map(toPhaseCell)]
}

function cards(input: FigureInput): CardsFigure {
  const cells = listPhaseCells(input)

  return {
    shape: 'graph',
    servers: getDrawnServerIds(input),
    summary: [{ title: 'Phases started, in order', as: 'tall', cells, empty: 'none yet' }],
    footnote: input.world.config['stableLeader']
      ? 'A leader runs phase 1 once, and phase 2 for each slot.'
      : 'Without a stable leader, phase 1 is repeated.',
  }
}

export const figures = { cards, sets }
