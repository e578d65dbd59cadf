import {
  defineMessageCards,
  getMessagesSentInStep,
  getNotesEmittedInStep,
  type MessageComplexity,
  type NodeId,
  type NodeState,
  type Notation,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableCell,
  type StateTableDefinition,
  type StateTableGraph,
  type StateTableInput,
  type TreeVertex,
} from '#kit'
import {
  formatPath,
  formatSignedOrder,
  type Config,
  type Message,
  type NoteName,
  type On,
  type Path,
  type Plan,
} from '../general.ts'
import type { State } from '../invariants.ts'
import {
  countMessagesByRound,
  countPlans,
  getVoteOfLieutenant,
  listValues,
  listVotes,
  type Tree,
} from '../oral-messages.ts'
import { formatOrderSet } from '../signed-messages.ts'

type Oral = Extract<State, { kind: 'oral' }>
type Signed = Extract<State, { kind: 'signed' }>

/** Follows §3 and §4 of the paper. The recursion of OM(m) is unrolled into rounds, with the path in each message. */
const text = `
# Commander C
in round 1, with the order v                     @ do:sendOrder show:decision
  send ORDER(C, v) to every lieutenant           @ only:algorithm=oral
  sign v; send v:C to every lieutenant           @ only:algorithm=signed

# Lieutenant i in OM(m)
on ORDER(path, v) in its round                   @ on:order else:isLate only:algorithm=oral
  if val[path] is not set                        @ line:isNewPath
    val[path] := v                               @ show:value
at the end of round r                            @ else:isBeforeFirstRound show:round only:algorithm=oral
  for each missing path of length r: val[path] := retreat   @ note:assumesRetreat show:missingPaths
  if r ≤ m, for each path of length r            @ line:isRelayRound
    send ORDER(path→i, val[path]) to every lieutenant not on path→i   @ send:order show:sentOrders
  otherwise decide                               @ do:decide show:decision
    result(C), which recurses over the tree      @ rule:majority-at-every-level
    the majority of all values in val            @ show:allVotes only:!majority-at-every-level
result(path)                                     @ do:decide only:algorithm=oral only:majority-at-every-level
  if path has length m + 1: val[path]
  otherwise the majority of val[path] and result(path→j), for each lieutenant j ≠ i not on path   @ line:rootMajority show:rootVotes
  without a majority: retreat                    @ note:findsNoMajority

# Lieutenant i in SM(m)
read an order only if every signature is genuine (A4)   @ line:verifies rule:unforgeable-signatures only:algorithm=signed routine
on v:C:j₁:…:jₖ by the end of round k + 1         @ on:order else:isLate show:signedOrder only:algorithm=signed
  if v is not in V                               @ line:isNewOrder
    add v to V                                   @ show:orderSet
at the end of round r                            @ else:isBeforeFirstRound show:round only:algorithm=signed
  if r ≤ m, for each order added to V with r signatures   @ line:isRelayRound
    sign it; send it to every lieutenant that has not signed it   @ send:order show:sentOrders
  otherwise decide choice(V)                     @ do:decide show:orderSet
    if V = {v}: v                                @ note:obeysSigned show:decision
    otherwise retreat                            @ !note:obeysSigned

## Other events
discard an ORDER that arrives after its round    @ note:discardsLate
discard an ORDER unless its path leads from C to its sender   @ note:discardsMalformed
before round 1, C can choose v; the default is attack   @ on:op
start round 1 at the agreed time                 @ do:awaitFirstRound | if:isBeforeFirstRound routine
after a crash, take no further part              @ do:abstain
`

type Step<General = State> = PseudocodeHandledEvent<General, On<'order'>, NoteName>

function formatVotes(votes: readonly Plan[]): string {
  const { attack, retreat } = countPlans(votes)
  return `${attack} for attack, ${retreat} for retreat`
}

const values = {
  decision: ({ after }: Step) => `${after.decision}`,
  value: ({ event }: Step) => event.message.value,
  round: ({ before }: Step) => `r = ${before.round}`,
  missingPaths: (step: Step) => getNotesEmittedInStep(step, 'assumesRetreat').map(({ paths }) => `${paths}`)[0],
  sentOrders(step: Step) {
    const { length } = getMessagesSentInStep(step, 'order')
    return `${length} ${length === 1 ? 'message' : 'messages'}`
  },
  rootVotes: ({ after }: Step<Oral>) => `for the path ${after.commander}: ${formatVotes(listVotes(after.tree))}`,
  allVotes: ({ after }: Step<Oral>) => formatVotes(listValues(after.tree)),
  signedOrder: ({ event }: Step) => formatSignedOrder(event.message),
  orderSet: ({ after }: Step<Signed>) => formatOrderSet(after.signedOrders),
}

function describeModel({ algorithm, m, roundMs }: Config) {
  const links = 'reliable; the receiver knows the sender, but messages are not signed'
  const timing = `synchronous; ${m === 0 ? 'one round' : `m + 1 = ${m + 1} rounds`} of ${roundMs} ms`
  const traitors = ['no traitor', 'one traitor'][m] ?? `${m} traitors`
  const among = algorithm === 'oral' && m > 0 ? ` among n ≥ ${3 * m + 1} generals` : ''
  return {
    timing,
    links:
      algorithm === 'oral'
        ? links
        : 'reliable; messages are signed, and any general can verify a signature; an altered message counts as lost',
    failures: `Byzantine; ${algorithm === 'oral' ? 'OM' : 'SM'}(${m}) tolerates ${traitors}${among}; a crashed general counts as a traitor`,
  }
}

export const pseudocode: Pseudocode<NoteName, typeof text> = { model: describeModel, text, values }

/** The tables use only the lieutenants, which are all servers but the first. */
type Input<Lieutenant = State> = StateTableInput<Lieutenant, Config>

/** With more lieutenants than this, the values are abbreviated so that the columns fit. */
const MAX_UNABBREVIATED = 3
const MAX_COLUMNS = 40
/** A tree with more leaves than this shows only one branch of each level in full. */
const MAX_TREE_LEAVES = 20
const ABBREVIATIONS = 'A is attack, R is retreat.'

const abbreviate = (value: Plan): string => (value === 'attack' ? 'A' : 'R')

/** A traitor's statechart only tracks what a loyal general would do, so its result is not a decision. */
const formatDecision = ({ byzantine, context }: NodeState<State>): string | null =>
  byzantine ? 'traitor' : context.decision

/** Shows each lieutenant's vector v, as in §3 of the paper. */
function getVectorTable({ servers, config }: Input<Oral>): StateTable {
  const lieutenants = servers.slice(1)
  const columns = lieutenants.slice(-MAX_COLUMNS).map(({ id }) => id)
  const isAbbreviated = lieutenants.length > MAX_UNABBREVIATED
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
      cells: [formatDecision(node), ...columns.map((j) => getVectorCell(node, j, isAbbreviated))],
    })),
    legend: { open: 'not decided yet', uncertain: 'missing, so retreat' },
    footnote: [
      'Column j has the order that lieutenant j claims to have received.',
      isRecursive && 'At the end, the majority of its subtree replaces it.',
      isAbbreviated && ABBREVIATIONS,
    ]
      .filter(Boolean)
      .join(' '),
  }
}

/** Returns a lieutenant's v[j]. Its own entry is the order from the commander. */
function getVectorCell(lieutenant: NodeState<Oral>, j: NodeId, isAbbreviated: boolean): StateTableCell | null {
  const { id, byzantine } = lieutenant
  const { tree, decision, commander } = lieutenant.context
  const isOwn = j === id
  const vertex = isOwn ? tree : tree.relays[j]
  if (byzantine || vertex?.value === undefined) return null

  const value = getVoteOfLieutenant(tree, j)
  const isMajority = !isOwn && vertex.majority !== undefined
  const isDefault = vertex.isMissing && !isMajority

  const received = vertex.isMissing ? 'nothing' : `“${vertex.value}”`
  const majority = isMajority ? ` With the relays of that value, the majority is “${value}”.` : ''
  return {
    text: isAbbreviated ? abbreviate(value) : value,
    status: isDefault ? 'uncertain' : decision ? 'plain' : 'open',
    description: `${id} received ${received} from ${isOwn ? commander : j}.${majority}`,
  }
}

/** Shows each lieutenant's set V, as in §4 of the paper. */
function getOrderSetTable({ servers }: Input<Signed>): StateTable {
  const plans = ['attack', 'retreat'] as const
  const getCell = ({ id, byzantine, context }: NodeState<Signed>, plan: Plan): StateTableCell | null => {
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

function toGraphVertex({ value, isMissing, majority }: Tree, path: Path): TreeVertex {
  const id = formatPath(path)
  const received = value === undefined ? 'nothing yet' : isMissing ? 'nothing, so retreat' : value
  return {
    id,
    parent: path.length > 1 ? formatPath(path.slice(0, -1)) : undefined,
    depth: path.length - 1,
    text: `${path.at(-1)}: ${value ? abbreviate(value) : '?'}${majority ? ` → ${abbreviate(majority)}` : ''}`,
    status: isMissing ? 'tentative' : undefined,
    description: `Path ${id}: ${received}.${majority ? ` Majority: ${majority}.` : ''}`,
  }
}

/** Draws the tree of the selected lieutenant, or else of the first loyal one. */
function getOrderTreeGraphs({ servers, selected, config }: Input<Oral>): readonly StateTableGraph[] {
  const loyal = servers.slice(1).filter(({ byzantine, up }) => !byzantine && up !== 'down')
  const general = loyal.find(({ id }) => id === selected) ?? loyal[0]
  if (config.algorithm !== 'oral' || !general) return []

  const leaves = (countMessagesByRound(servers.length, config.m).at(-1) ?? 0) / general.context.lieutenants.length
  const isPruned = leaves > MAX_TREE_LEAVES
  return [
    {
      title: `Tree of ${general.id}`,
      vertices: listTreeVertices(general.context, isPruned),
      footnote: `Each box has a path’s last sender and the value received. A dashed box got none, which counts as retreat. ${ABBREVIATIONS} After → is the majority of the box and its children.${isPruned ? ' Only a part of the tree is shown.' : ''} Select a loyal lieutenant to see its tree.`,
    },
  ]
}

/** Lists the vertices depth first. A pruned tree unfolds only one child of each vertex. */
function listTreeVertices({ tree, commander, lieutenants }: Oral, isPruned: boolean): readonly TreeVertex[] {
  function listSubtree(vertex: Tree, path: Path): readonly TreeVertex[] {
    const children = lieutenants
      .flatMap((id) => (vertex.relays[id] ? [{ child: vertex.relays[id], childPath: [...path, id] }] : []))
      .slice(0, MAX_TREE_LEAVES)

    // A branch with both values shows the most.
    const unfolded = isPruned ? [children.find(({ child }) => hasBothValues(child)) ?? children[0]] : children
    const descendants = children.flatMap((branch) =>
      unfolded.includes(branch)
        ? listSubtree(branch.child, branch.childPath)
        : toGraphVertex(branch.child, branch.childPath),
    )
    return [toGraphVertex(vertex, path), ...descendants]
  }

  return listSubtree(tree, [commander])
}

const hasBothValues = (tree: Tree): boolean => new Set(listValues(tree)).size > 1

function getMessageCost(
  { servers: { length: n }, config: { algorithm, m } }: Input,
  { formula, here }: Notation,
): MessageComplexity | undefined {
  if (n < 2) return undefined
  const counts = countMessagesByRound(n, algorithm === 'signed' ? Math.min(m, 1) : m)
  const total = counts.reduce((sum, count) => sum + count)
  const isSigned = algorithm === 'signed'
  const terms = m === 0 ? 'n − 1' : isSigned ? '(n − 1)²' : counts.join(' + ')
  return {
    per: 'per agreement',
    byType: { order: formula(terms, total) },
    total: here(String(total), formula(isSigned ? terms : '(n − 1) + (n − 1)(n − 2) + …')),
    footnote: isSigned
      ? 'Without traitors. A lieutenant relays each of the two orders at most once.'
      : `Round ${formula('k')} of ${formula('m + 1')} has ${formula('(n − 1)(n − 2)…(n − k)')} messages, unless a traitor withholds or adds some.`,
  }
}

function getOrderFields({ path, value, isSigned }: Message) {
  const generals = [path].flat()
  return isSigned ? { signatures: generals.join(':'), value } : { path: formatPath(generals), value }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [
    input.config.algorithm === 'signed'
      ? getOrderSetTable(input as Input<Signed>)
      : getVectorTable(input as Input<Oral>),
  ],
  graphs: getOrderTreeGraphs,
  messageCost: getMessageCost,
  messageFields: defineMessageCards<Message>({ order: getOrderFields }),
}
