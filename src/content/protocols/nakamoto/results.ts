import {
  describeUnreachable,
  explainRuleOff,
  findLasting,
  findNewHarm,
  getDropped,
  getRunningServers,
  getTarget,
  isClockFault,
  sum,
  type NodeState,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import { diffBlockChains, findBlockById } from './block-tree.ts'
import type { Config, State } from './miner.ts'

type Context = ResultContext<State, Config>

const CLOCK_USE =
  'miners follow the longest chain, not timestamps. In this model, a clock’s speed only changes how fast its miner finds blocks'
/** Blocks that are found at almost the same time do not cause a fork this long. */
const LASTING_FORK_BLOCKS = 10

export const results: ResultRules<State, Config> = {
  question: () => 'Do the miners still build one chain?',

  clocks: () => CLOCK_USE,

  find(context) {
    const result =
      findNewHarm(context, findFork) ??
      findAttack(context) ??
      (context.isRepair ? findRecovery(context) : findTolerance(context))
    return result ? [result] : []
  },

  explain({ kind, check, fact }, context) {
    if (check === 'accepted-payments-stay') return `${fact}: the longest chain wins, even over confirmed blocks`
    return kind === 'violation' ? explainRuleOff(fact, RULE_REASONS, context) : undefined
  },
}

const RULE_REASONS = {
  'validate-blocks': 'a miner does not check the payments in a block',
  'longest-chain': 'a miner does not switch to a longer branch',
}

/** Returns the length of the longer branch, or 0 if one miner's chain contains the other's. */
function measureFork(a: NodeState<State> | undefined, b: NodeState<State> | undefined): number {
  if (!a || !b) return 0
  const { removed, added } = diffBlockChains(a.context.disk.chain, b.context.disk.chain)
  return removed.length > 0 && added.length > 0 ? Math.max(removed.length, added.length) : 0
}

function findFork(context: Context): Result | undefined {
  const { run, names } = context
  const [first, ...others] = getRunningServers(run.to, context).filter(({ byzantine }) => !byzantine)
  const rival = others.find((other) => measureFork(first, other) >= LASTING_FORK_BLOCKS)
  if (!first || !rival) return undefined

  const obstacle = describeUnreachable(first.id, [rival.id], run.to, context)
  const reason = obstacle
    ? `each extends the longest chain that it knows, and ${obstacle}`
    : 'neither switches to the other’s branch'
  const text = `the chain forks, and ${names(first.id, rival.id)} mine on different branches: ${reason}`
  const lasting = findLasting(context, (at) => {
    const [a, b] = getRunningServers(at, context).filter(({ id }) => id === first.id || id === rival.id)
    return measureFork(a, b) > 0 ? text : undefined
  })
  return lasting && { kind: 'diverged', ...lasting, nodes: [first, ...others].map(({ id }) => id) }
}

/** Finds an honest miner that switches to a branch that an attacker has withheld. */
function findAttack({ run, action, names }: Context): Result | undefined {
  if (action.do !== 'byzantine') return undefined
  for (const { node, at, values } of run.notes('reorganizes')) {
    const miner = run.serversAt(at).find(({ id }) => id === node)
    const block = miner && findBlockById(miner.context.disk, String(values['block']))
    if (!block?.wasWithheld) continue
    const text = `${names(node)} abandons ${values['removed']}, because ${names(block.miner)} has published a longer branch that it mined in secret`
    return { kind: 'different-result', at, nodes: [node], text }
  }
  return undefined
}

function findRecovery(context: Context): Result | undefined {
  const { run, names } = context
  const target = getTarget(context)
  const [request] = run.notes('requestsParent')
  const notes = run.notes('reorganizes', 'extendsChain').filter(({ node }) => node === (target ?? node))
  const switched = target ? undefined : notes.find(({ note }) => note === 'reorganizes')
  const note = switched ?? notes[0]
  if (!note) {
    const block = run.notes('findsBlock', 'findsBlockWithPayments').find(({ node }) => node === (target ?? node))
    if (!block) return undefined
    return {
      kind: 'recovered',
      at: block.at,
      nodes: [block.node],
      text: `${names(block.node)} finds a block, because mining needs no quorum`,
    }
  }

  const { node, at, values } = note
  const fetches =
    request && request.at < at && run.notes('requestsParent').some((other) => other.node === node && other.at < at)
  const text =
    note.note === 'reorganizes'
      ? `${names(node)} switches to the longer branch and abandons ${values['removed']}, because the longest chain wins`
      : `${names(node)} ${fetches ? 'has fetched the blocks that it missed' : 'receives new blocks'}, and mines on the longest chain`
  return { kind: 'recovered', at, nodes: [node], text }
}

function findTolerance(context: Context): Result | undefined {
  const { run, from, action } = context
  const miners = getRunningServers(from, context)
  const [block] = run.notes('findsBlock', 'findsBlockWithPayments')
  if (!block && miners.every((miner) => miner.context.hashPowerPct === 0))
    return { kind: 'blocked', at: from, nodes: [], text: 'no miner is running, so the chain does not grow' }
  if (!block || action.do === 'byzantine') return undefined
  return { kind: 'tolerated', at: block.at, nodes: [block.node], text: describeTolerance(miners, context) }
}

function describeTolerance(miners: readonly NodeState<State>[], context: Context): string {
  const { run, from, action } = context
  if (isClockFault(context)) return CLOCK_USE
  if (action.do === 'duplicate') return 'a miner ignores a block or a payment that it already has'
  if (action.do === 'partition')
    return 'mining needs no quorum, so each side extends the chain that it knows. Only the longest branch survives a heal'
  if (action.do === 'slowLink') return 'a late block can cause only a short fork, because the longest chain wins'
  if (getDropped(context)?.message.type === 'tx')
    return 'any miner that has a payment can put it in a block, so not every miner needs to receive it'

  const isStopped = 'node' in action && run.serversAt(from).some(({ id, up }) => id === action.node && up !== 'up')
  const share = Math.round(sum(miners.map((miner) => miner.context.hashPowerPct)))
  return isStopped
    ? `mining needs no quorum, so the remaining ${share}% of the hash power keeps extending the chain, only more slowly`
    : 'the chain keeps growing, and a miner that misses a block fetches it once a later block builds on it'
}
