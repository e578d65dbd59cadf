import type { NodeId, NodeState } from '../../../core/engine/protocol.ts'
import type {
  MessageComplexity,
  MessageCardField,
  StateTableGraph,
  StateTableGraphVertex,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import { countOralMessagesByRound, formatSignedOrder } from './definitions.ts'
import type { GeneralsConfig, ByzantineGeneralState, GeneralsOrderMessage } from './definitions.ts'
import { formatRelayPath, getVoteOfLieutenant, listOralTreeValues } from './oral-message-tree.ts'
import type { BattlePlan, OralMessageTree, RelayPath } from './oral-message-tree.ts'

type Input = StateTableInput<ByzantineGeneralState, GeneralsConfig>
type General = NodeState<ByzantineGeneralState>

/** With more lieutenants than this, the values are abbreviated so that the columns fit. */
const MAX_UNABBREVIATED = 3
const MAX_COLUMNS = 40
/** A tree with more leaves than this shows only one branch of each level in full. */
const MAX_TREE_LEAVES = 20
const ABBREVIATIONS = 'A is attack, R is retreat.'

const abbreviate = (value: BattlePlan): string => (value === 'attack' ? 'A' : 'R')

/** A traitor's statechart only tracks what a loyal general would do, so its result is not a decision. */
const formatDecision = ({ byzantine, context }: General): string | null => (byzantine ? 'traitor' : context.decision)

/** Shows each lieutenant's vector v, as in §3 of the paper. */
function getVectorTable({ servers, config }: Input): StateTable {
  const lieutenants = servers.slice(1)
  const columns = lieutenants.slice(-MAX_COLUMNS).map(({ id }) => id)
  const isAbbreviated = lieutenants.length > MAX_UNABBREVIATED
  const getCell = (
    { id, byzantine, context: { tree, decision, commander } }: General,
    j: NodeId,
  ): StateTableCell | null => {
    const vertex = j === id ? tree : tree.relays[j]
    if (byzantine || vertex?.value === undefined) return null
    const [value, sender] = [getVoteOfLieutenant(tree, j), j === id ? commander : j]
    const isMajority = j !== id && vertex.majority !== undefined
    const isDefault = vertex.isMissing && !isMajority
    const received = vertex.isMissing ? 'nothing' : `“${vertex.value}”`
    return {
      text: isAbbreviated ? abbreviate(value) : value,
      status: isDefault ? 'doubt' : decision ? 'plain' : 'open',
      description: `${id} received ${received} from ${sender}.${isMajority ? ` With the relays of that value, the majority is “${value}”.` : ''}`,
    }
  }
  const isRecursive = config.m > 1 && config.rules['majority-at-every-level']
  return {
    title: 'Values and decisions',
    columns: [
      { label: 'decision' },
      ...columns.map((id) => ({
        label: isAbbreviated ? id : `v[${id}]`,
        ...(columns.length > 9 && { isSeries: true as const }),
      })),
    ],
    rows: lieutenants.map((node) => ({
      label: node.id,
      cells: [formatDecision(node), ...columns.map((j) => getCell(node, j))],
    })),
    legend: { open: 'not decided yet', doubt: 'missing, so retreat' },
    footnote: [
      'Column j has the order that lieutenant j claims to have received.',
      isRecursive && 'At the end, the majority of its subtree replaces it.',
      isAbbreviated && ABBREVIATIONS,
    ]
      .filter(Boolean)
      .join(' '),
  }
}

/** Shows each lieutenant's set V, as in §4 of the paper. */
function getOrderSetTable({ servers }: Input): StateTable {
  const plans = ['attack', 'retreat'] as const
  const getCell = ({ id, byzantine, context }: General, plan: BattlePlan): StateTableCell | null => {
    const order = context.signedOrders.find(({ value }) => value === plan)
    if (byzantine || !order) return null
    return { text: order.path.join(':'), status: 'plain', description: `${id} accepted ${formatSignedOrder(order)}.` }
  }
  return {
    title: 'Signed orders, V',
    columns: [...plans, 'decision'].map((label) => ({ label })),
    rows: servers.slice(1).map((node) => ({
      label: node.id,
      cells: [...plans.map((plan) => getCell(node, plan)), formatDecision(node)],
    })),
    footnote: 'A cell lists the signatures on the first message with that order.',
  }
}

function toGraphVertex({ value, isMissing, majority }: OralMessageTree, path: RelayPath): StateTableGraphVertex {
  const id = formatRelayPath(path)
  const received = value === undefined ? 'nothing yet' : isMissing ? 'nothing, so retreat' : value
  return {
    id,
    text: `${path.at(-1)}: ${value ? abbreviate(value) : '?'}`,
    ...(majority && { detail: `→ ${abbreviate(majority)}` }),
    status: isMissing ? 'doubt' : 'plain',
    description: `Path ${id}: ${received}.${majority ? ` Majority: ${majority}.` : ''}`,
  }
}

/** Draws the tree of the selected lieutenant, or else of the first loyal one. */
function getOrderTreeGraphs({ servers, selected, config }: Input): readonly StateTableGraph[] {
  const loyal = servers.slice(1).filter(({ byzantine, up }) => !byzantine && up !== 'down')
  const general = loyal.find(({ id }) => id === selected) ?? loyal[0]
  if (config.algorithm !== 'oral' || !general) return []
  const { tree, commander, lieutenants } = general.context
  const leaves = (countOralMessagesByRound(servers.length, config.m).at(-1) ?? 0) / lieutenants.length
  const isPruned = leaves > MAX_TREE_LEAVES
  const paths: [OralMessageTree, RelayPath][] = []
  const visit = (vertex: OralMessageTree, path: RelayPath, isUnfolded: boolean) => {
    paths.push([vertex, path])
    if (!isUnfolded) return
    const children = lieutenants
      .flatMap((id) => (vertex.relays[id] ? [[id, vertex.relays[id]] as const] : []))
      .slice(0, MAX_TREE_LEAVES)
    // A branch with both values shows the most.
    const [unfolded] =
      (isPruned && children.find(([, child]) => new Set(listOralTreeValues(child)).size > 1)) || children[0] || []
    for (const [id, child] of children) visit(child, [...path, id], !isPruned || id === unfolded)
  }
  visit(tree, [commander], true)
  return [
    {
      title: `Tree of ${general.id}`,
      layout: 'tree',
      vertices: paths.map(([vertex, path]) => toGraphVertex(vertex, path)),
      edges: paths
        .slice(1)
        .map(([, path]) => ({ from: formatRelayPath(path.slice(0, -1)), to: formatRelayPath(path) })),
      legend: { doubt: 'missing, so retreat' },
      footnote: `Each box has a path’s last sender and the value received. ${ABBREVIATIONS} After → is the majority of the box and its children.${isPruned ? ' Only a part of the tree is shown.' : ''} Select a loyal lieutenant to see its tree.`,
    },
  ]
}

function getMessageCost({ servers: { length: n }, config: { algorithm, m } }: Input): MessageComplexity | undefined {
  if (n < 2) return undefined
  const counts = countOralMessagesByRound(n, algorithm === 'signed' ? Math.min(m, 1) : m)
  const total = counts.reduce((sum, count) => sum + count)
  const formula = m === 0 ? 'n − 1' : algorithm === 'signed' ? '(n − 1)²' : counts.join(' + ')
  return {
    per: 'per agreement',
    byType: { order: `${formula} = ${total}` },
    total: String(total),
    footnote:
      algorithm === 'signed'
        ? 'Without traitors. A lieutenant relays each of the two orders at most once.'
        : 'Round k has (n − 1)(n − 2)…(n − k) messages, unless a traitor withholds or adds some.',
  }
}

function getMessageFields(message: GeneralsOrderMessage): readonly MessageCardField[] | undefined {
  if (!('path' in message)) return undefined
  const path = [message.path].flat()
  return [message.isSigned ? ['signatures', path.join(':')] : ['path', formatRelayPath(path)], ['value', message.value]]
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [input.config.algorithm === 'signed' ? getOrderSetTable(input) : getVectorTable(input)],
  graphs: getOrderTreeGraphs,
  messageCost: getMessageCost,
  messageFields: getMessageFields,
}
