import type { ReplicaEntry, MessageLabel, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import { partitionOf, type Catalog } from './cluster.ts'
import { isAlone } from './rules/membership.ts'
import { rowsIn } from './table.ts'
import type { Row } from './table.ts'
import type { HostMessage } from './messages.ts'
import { leadingOf, leads } from './definitions.ts'
import type { Host, InLine } from './definitions.ts'

export const isServing = ({ leaf }: NodeState<Host>): boolean => leaf.path.startsWith('serving')

export function view(node: NodeState<Host>): View {
  const { cluster, line } = node.context
  // Before the cluster is founded each may come to lead.
  if (node.leaf.path === 'booting') return { kind: 'follower', label: 'starting' }
  if (!isServing(node)) return { kind: 'other', label: node.leaf.path }
  const stands = line.some((each) => each.stands)
  if (!leads(node.context, 0)) {
    const hasPartners = cluster.catalog.homes.some((home) => home.length > 1)
    return { kind: 'follower', label: stands ? 'STANDS' : hasPartners ? 'COPY' : 'PART' }
  }
  const { epoch } = cluster
  const wasFoundedAlone = isAlone(node.context) && epoch === 1
  const does = wasFoundedAlone ? (line.length > 0 ? 'WORKS' : 'FREE') : isAlone(node.context) ? 'ALONE' : 'LEADS'
  return { kind: 'leader', epoch, label: `${stands ? 'STANDS' : does} E${epoch}` }
}

export const marks = (node: NodeState<Host>): readonly Visual[] => [
  createRow(
    'log',
    'Rows',
    rowsOf(node).map(({ row: { number, value, op }, isSettled }) => ({
      at: number,
      text: `${number}: ${String(value)}`,
      state: isSettled ? 'plain' : 'open',
      description: `Row ${number}: ${String(value)}.`,
      op,
    })),
  ),
  ...partsOf(node.context.cluster.catalog),
  {
    is: 'place',
    key: 'line',
    as: 'queue',
    name: 'In line',
    items: isServing(node) ? [...node.context.line, ...toGather(node.context)].map(thingOf) : [],
  },
]

/** The first of them is in line already. */
const toGather = ({ gathering }: Host): readonly Waiting[] =>
  gathering.slice(1).map(({ call }) => ({ call, until: null }))

type Waiting = Pick<InLine, 'call' | 'until' | 'stands'>

const thingOf = ({ call: { id, procedure, key, value }, until, stands }: Waiting): Item => ({
  text: value === null ? procedure : String(value),
  state: until === null && !stands ? 'plain' : 'open',
  description: `${stands ? 'Stands still for' : until === null ? 'Waits' : 'Runs'}: ${procedure} ${key}`.trimEnd(),
  op: id,
})

/** Which hosts share which partition; where there is only one, the rows say it. */
const partsOf = ({ homes }: Catalog): readonly Visual[] =>
  homes.length < 2
    ? []
    : homes.map((ends, partition) => ({
        is: 'tie',
        key: `part ${partition + 1}`,
        as: 'part',
        nodeIds: ends,
        description: `Part ${partition + 1} of the data, on ${ends.length} ${ends.length === 1 ? 'host' : 'hosts'}`,
      }))

const text = ({ number, value }: Row): string => `${number}·${String(value)}`

interface Held {
  readonly key: string
  readonly row: Row
  /** It is on every copy. */
  readonly isSettled: boolean
}

/** A leader knows which calls are on every copy. A host that stops leaves what it had in a last snapshot. */
function rowsOf(node: NodeState<Host>): readonly Held[] {
  const { context } = node
  return Object.entries(context.copies).flatMap(([name, { tables }]) => {
    const partition = Number(name)
    const settled = leads(context, partition) ? leadingOf(context, partition).settled : Infinity
    return Object.entries(tables).flatMap(([key, table]) =>
      rowsIn(table).map((row): Held => ({ key, row, isSettled: isServing(node) && row.call <= settled })),
    )
  })
}

export const replica = (node: NodeState<Host>): readonly ReplicaEntry[] =>
  rowsOf(node).map(({ key, row, isSettled }) => ({
    key,
    value: text(row),
    op: row.op,
    state: isSettled ? 'committed' : 'stored',
  }))

/** What lies in the partitions that it has. Who is empty is still to get them. */
export const keepsCopies = ({ context: { cluster, copies } }: NodeState<Host>, key?: string): boolean =>
  key === undefined ? Object.keys(copies).length > 0 : copies[partitionOf(cluster.catalog, key)] !== undefined

/** Who has crashed has forgotten that it had one, and the others have not. */
export const copiesOf = ({ context: { cluster } }: NodeState<Host>, key: string): number =>
  cluster.catalog.homes[partitionOf(cluster.catalog, key)]?.length ?? 0

/** Where there are others, they must agree. */
export const takesWrites = (node: NodeState<Host>): boolean => isServing(node) && isAlone(node.context)

export const clusterOf = (node: NodeState<Host>): string | undefined =>
  isServing(node) ? node.context.cluster.hosts.join() : undefined

export function label(sent: HostMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'heartbeat':
      if (sent.next === null) return { text: '♥', routine: true }
      return { text: `${sent.next.length} ${sent.cluster.savedIn ? 'back' : 'left'}`, routine: false }
    case 'run':
      return { text: `run: ${sent.call.procedure} ${sent.call.key}`, routine: false }
    case 'ran':
      return { text: 'ran it', routine: true }
    case 'copy':
      return { text: 'all data', routine: false }
    case 'join':
      return { text: 'take me in', routine: false }
    case 'gather':
      return { text: sent.call.procedure, routine: false }
    case 'stand':
      return { text: 'stand still', routine: false }
    case 'stands':
      return { text: 'stands', routine: true }
    case 'goOn':
      return { text: 'go on', routine: false }
    case 'halt':
      return { text: 'stop', routine: false }
    default:
      return undefined
  }
}
