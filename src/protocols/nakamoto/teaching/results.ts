import { sum, type Micros, type NodeId, type NodeState, type NoteEvent } from '#kit'
import {
  aboutEvent,
  because,
  describeObstacle,
  describeTiming,
  explainRuleOff,
  findNewHarm,
  findOnset,
  getArrivals,
  getDropped,
  getNewLosses,
  getNewNotes,
  getNextActionTime,
  getNotesUntil,
  getRunningServers,
  getTarget,
  type ObservedRun,
  type OwnFinding,
  type ResultContext,
  type ResultRules,
  type Statement,
  type Wording,
} from '#result-kit'
import { diffBlockChains, findBlockById } from '../block-tree.ts'
import type { Config, Message, NoteName, State } from '../miner.ts'

type Context = ResultContext<State, Config, NoteName>
type Note = NoteEvent<NoteName>

const CLOCK_USE =
  'miners follow the longest chain, not timestamps, and in this model a clock only sets how fast its miner finds blocks'
/** Blocks that are found at almost the same time do not cause a fork this long. */
const LASTING_FORK_BLOCKS = 10
const NEW_BLOCKS: readonly NoteName[] = ['findsBlock', 'findsBlockWithPayments']
const CHAIN = { type: 'chain' }

export const results: ResultRules<State, Config, NoteName> = {
  workTimers: ['mining'],
  premises: {
    paymentLost: { acceptsPayment: ['node', 'coin'], reorganizes: ['node'] },
    paymentUnconfirmed: { acceptsPayment: ['node', 'coin'], reorganizes: ['node'] },
    acceptsPayment: {},
    sendsBlock: {},
    publishesDoubleSpend: { startsSecretBranch: ['node'] },
  },
  question: () => 'Do the miners still build one chain?',

  clocks: () => CLOCK_USE,

  find(context) {
    const harm = findNewHarm(context, findFork) ?? findAttack(context) ?? findNoMiners(context)
    if (harm || context.action.do === 'byzantine') return [harm]
    if (setsClock(context)) return [findGrowth(context)]
    if (context.actionIsRepair) return [findCatchUp(context) ?? findGrowth(context)]

    const refill = context.action.do === 'wipe' ? findCatchUp(context) : undefined
    return [refill ?? findFetchedBlock(context) ?? findShortFork(context) ?? findGrowth(context)]
  },

  // Any fault changes which miner wins which block.
  review: ({ kind }, { action }) => (kind === 'side-effect' && action.do !== 'byzantine' ? 'dismiss' : undefined),

  explain(statement, context) {
    if (statement.kind !== 'violation') return undefined
    if (statement.check === 'accepted-payments-stay') return explainLostPayment(statement, context)
    return explainRuleOff(statement, { 'validate-blocks': 'a miner does not check the payments in a block' }, context)
  },
}

/** A wrong clock keeps no block from a miner, so its repair leaves nothing to recover from. */
const setsClock = ({ action }: Context): boolean => action.do === 'drift' || action.do === 'skew'

function explainLostPayment({ fact, at, nodes }: Statement, { run, names }: Context): Wording | undefined {
  const note = run.notes('reorganizes').find((other) => other.at === at && other.node === nodes[0])
  if (!note) return undefined

  const text = `${names(note.node)} loses an accepted payment, because the longest chain wins, even over confirmed blocks`
  return { text, remark: fact }
}

const aboutBlock = (note: Note) => aboutEvent(note, { type: 'block', id: String(note.values['block']) })

// Harm

/** Returns the length of the longer branch, or 0 if one miner's chain contains the other's. */
function measureFork(a: NodeState<State> | undefined, b: NodeState<State> | undefined): number {
  if (!a || !b) return 0
  const { removed, added } = diffBlockChains(a.context.disk.chain, b.context.disk.chain)
  return removed.length > 0 && added.length > 0 ? Math.max(removed.length, added.length) : 0
}

function isForked(pair: readonly NodeId[], at: Micros, run: ObservedRun<State, NoteName>): boolean {
  const [a, b] = run.serversAt(at).filter(({ id, up }) => pair.includes(id) && up === 'up')
  return measureFork(a, b) > 0
}

function findFork(context: Context): OwnFinding | undefined {
  const miners = getRunningServers(context.run.to, context).filter(({ byzantine }) => !byzantine)
  const [first] = miners
  const rival = miners.find((other) => measureFork(first, other) >= LASTING_FORK_BLOCKS)
  if (!first || !rival) return undefined

  const pair = [first.id, rival.id]
  const onset = findOnset(context, (time) => isForked(pair, time, context.run))
  if (onset === undefined) return undefined

  // A fork from before the action is due to it only once it has stopped a block.
  const lost = getNewLosses(context).find(
    ({ from, to, message }) => pair.includes(from) && pair.includes(to) && message.type !== 'tx',
  )
  const at = Math.max(onset, lost?.at ?? onset)

  const describe = () => describeFork(first.id, rival.id, at, context)
  const labels = [
    { nodes: [first.id], text: 'on one branch' },
    { nodes: [rival.id], text: 'on another branch' },
  ]
  return {
    kind: 'diverged',
    at,
    subject: CHAIN,
    nodes: miners.map(({ id }) => id),
    describe,
    labels,
    missing: lost && [lost],
  }
}

function describeFork(node: NodeId, rival: NodeId, at: Micros, context: Context): string {
  const { config, names } = context
  const until = getNextActionTime(at, context)
  const cause = describeObstacle(
    { node, peers: [rival], since: at, until, needs: ({ message }) => message.type !== 'tx' },
    context,
  )

  const fact = `the chain forks, and ${names(node, rival)} each extend their own branch`
  if (cause) return because(fact, cause)
  if (!config.rules['longest-chain']) return because(fact, 'a miner does not switch to a longer one')

  const occursIn = (other: ObservedRun<State, NoteName>) => isForked([node, rival], other.to, other)
  return because(fact, describeTiming({ nodes: [node, rival], at, occursIn }, context))
}

/** Finds an honest miner that switches to a branch that an attacker has withheld. */
function findAttack({ run, action, names }: Context): OwnFinding | undefined {
  if (action.do !== 'byzantine') return undefined

  for (const note of run.notes('reorganizes')) {
    const { node, at, values } = note
    const miner = run.serversAt(at).find(({ id }) => id === node)
    const block = miner && findBlockById(miner.context.disk, String(values['block']))
    if (!block?.wasWithheld) continue

    const describe = () =>
      `${names(node)} abandons ${values['removed']}, because ${names(block.miner)} has published a longer branch that was mined in secret`
    const labels = [{ text: 'abandoned its branch', detail: `for ${names(block.miner)}’s` }]
    return { kind: 'different-result', ...aboutBlock(note), describe, labels }
  }
  return undefined
}

const getHashPowerPct = (at: Micros, context: Context): number =>
  sum(getRunningServers(at, context).map((miner) => miner.context.hashPowerPct))

function findNoMiners(context: Context): OwnFinding | undefined {
  if (getHashPowerPct(context.from, context) > 0) return undefined

  const describe = () => 'no miner is running, so the chain does not grow'
  return { kind: 'blocked', at: context.from, subject: CHAIN, nodes: [], describe }
}

// A chain that goes on

/** Finds a miner that adopts the blocks of others after a repair or a wipe. */
function findCatchUp(context: Context): OwnFinding | undefined {
  const { actionIsRepair, names } = context
  const target = getTarget(context)
  const hasFetched = ({ node, at }: Note) =>
    getNotesUntil(at, context, 'requestsParent').some((other) => other.node === node)

  const notes = getNewNotes(context, 'reorganizes', 'extendsChain').filter(({ node }) => node === (target ?? node))
  const note = notes.find(hasFetched) ?? notes[0]
  if (!note) return undefined

  const describe = () => {
    const name = names(note.node)
    if (note.note === 'reorganizes')
      return `${name} switches to the longer branch and abandons ${note.values['removed']}, because the longest chain wins`
    return `${name} ${hasFetched(note) ? 'has fetched the missing blocks' : 'receives a new block'} and extends its chain`
  }
  return { kind: actionIsRepair ? 'recovered' : 'side-effect', ...aboutBlock(note), describe }
}

/** Finds a miner that gets a block on request, after the fault has stopped that block. */
function findFetchedBlock(context: Context): OwnFinding | undefined {
  const { run, names } = context
  const getBlockId = (message: Message) => (message.type === 'block' ? message.block.id : undefined)
  const lost = getNewLosses(context).find(({ message, why }) => message.type === 'block' && why !== 'refused')
  if (!lost) return undefined

  const id = getBlockId(lost.message as Message)
  const request = run.notes('requestsParent').find(({ node, values }) => node === lost.to && values['missing'] === id)
  const arrivals = request ? getArrivals(lost.to, { since: request.at, until: run.to }, context) : []
  const arrival = arrivals.find(({ message }) => getBlockId(message as Message) === id)
  if (!arrival) return undefined

  return {
    kind: 'tolerated',
    at: arrival.at,
    subject: { type: 'block', id },
    nodes: [lost.to],
    events: [lost.send, arrival.id],
    describe: () => ({
      text: `${names(lost.to)} missed block ${id}, but fetches it from ${names(arrival.messageId.from)} once a later block builds on it`,
      remark: 'Miners do not relay blocks in this version, whereas in Bitcoin another peer would pass the block on',
    }),
  }
}

/** Finds blocks that a miner abandons only with the fault, if that makes forks more frequent. */
function findShortFork(context: Context): OwnFinding | undefined {
  const { run, previous, names } = context
  const switches = run.notes('reorganizes')
  const usual = previous.notes('reorganizes')
  const note = switches.find(({ values }) => usual.every((other) => other.values['removed'] !== values['removed']))
  if (!note || switches.length <= usual.length) return undefined

  const describe = () =>
    `the chain forked, and ${names(note.node)} abandons ${note.values['removed']}, because the longest chain wins`
  return { kind: 'side-effect', ...aboutBlock(note), describe }
}

function findGrowth(context: Context): OwnFinding | undefined {
  const { run, actionIsRepair } = context
  const repaired = actionIsRepair ? getTarget(context) : undefined
  const block = run.notes(...NEW_BLOCKS).find(({ node }) => node === (repaired ?? node))
  if (!block) return undefined

  return {
    kind: actionIsRepair && !setsClock(context) ? 'recovered' : 'tolerated',
    ...aboutBlock(block),
    describe: () => describeGrowth(block, context),
  }
}

function describeGrowth(block: Note, context: Context): Wording {
  const { run, previous, from, names } = context
  if (setsClock(context)) return CLOCK_USE

  const share = getHashPowerPct(from, context)
  if (share < getHashPowerPct(from, { ...context, run: previous })) {
    const isSlower = run.notes(...NEW_BLOCKS).length < previous.notes(...NEW_BLOCKS).length
    const text = `mining needs no quorum, so the remaining ${Math.round(share)}% of the hash power keeps finding blocks`
    const remark = 'The difficulty is fixed in this version, whereas Bitcoin would lower it to restore the block rate'
    return isSlower ? { text: `${text}, only more slowly`, remark } : text
  }
  return (
    describeHarmlessMessage(context) ??
    `${names(block.node)} finds a block, because mining needs no quorum and waits for no other miner`
  )
}

function describeHarmlessMessage(context: Context): string | undefined {
  const { run, previous, action, names } = context
  const countExtra = (...notes: readonly NoteName[]) => run.notes(...notes).length - previous.notes(...notes).length
  if (action.do === 'duplicate' && countExtra('knowsBlock', 'ignoresPayment') > 0)
    return 'a miner ignores a block or a payment that it already has'

  const dropped = getDropped(context)
  if (!dropped) return undefined

  const message = dropped.message as Message
  if (message.type === 'tx' && countExtra('acceptsPayment') >= 0)
    return 'any miner that has a payment can put it in a block, so not every miner needs to receive it'
  if (message.type !== 'block') return undefined
  return `${names(dropped.to)} missed block ${message.block.id}, but needs it only if a longer chain builds on it`
}
