import {
  describeActiveObstacle,
  describeLoss,
  describeRestart,
  describeUnreachable,
  explainRuleOff,
  explainSlowLink,
  findLongestLasting,
  findNewHarm,
  getNewNotes,
  isClockFault,
  type ComparedResult,
  type Micros,
  type NodeId,
  type NodeState,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import {
  findDeadlock,
  getPermissionsNeeded,
  getPhase,
  getWaitForEdges,
  type SeekerState,
  type State,
} from './invariants.ts'
import { usesClocks } from './settings.ts'
import type { Config } from './spec.ts'

type Context = ResultContext<State, Config>
type Node = NodeState<State>

function clocks({ config }: Context): string {
  const stay = 'the clock only times a node’s stay in the critical section'
  if (config.algorithm === 'token-ring' && config.regenerate)
    return 'entering depends on the token, and clocks time only the critical section and the token timeout'
  if (usesClocks(config)) return `Lamport timestamps order the requests, and ${stay}`
  const permission = { central: 'the coordinator’s GRANT', 'token-ring': 'the token' }[config.algorithm as string]
  return `entering depends on ${permission ?? 'votes'}, and ${stay}`
}

export const results: ResultRules<State, Config> = {
  milestones: { enters: { phrase: 'enter the critical section' } },

  question: () => 'Does every request enter the critical section, one at a time?',

  clocks,

  find(context) {
    const result = findNewHarm(context, findBlocked) ?? findEntry(context)
    return result ? [result] : []
  },

  explain(result, context) {
    if (result.kind === 'violation') return explainViolation(result, context)
    if (result.kind === 'unchanged') return isClockFault(context) ? undefined : explainUnchanged(context)
    if (result.kind !== 'delayed') return null
    const regeneration = context.run.notes('regenerates').find(({ at }) => at <= result.at)
    if (regeneration)
      return `${result.fact}, because ${context.names(regeneration.node)} had to time out and create a new token`
    if (isClockFault(context)) return `${result.fact}, because a node times its stay inside by its own clock`
    if (context.delayed) return undefined

    const node = context.run.serversAt(result.at).find(({ id }) => id === result.nodes[0])
    const wait = node && `${result.fact}, because it has to wait for ${describePermissions(node.context, context)}`
    return explainSlowLink(result, 'a node waits without a timeout', context) ?? wait
  },
}

const getWaiting = (at: Micros, run: Context['run']): readonly Node[] =>
  run.serversAt(at).filter((node) => node.up === 'up' && getPhase(node) === 'wanted')

function explainUnchanged(context: Context): string {
  const { run, names } = context
  const [first] = getWaiting(run.to, run)
  if (describeDeadlock(run.to, context).length > 0)
    return 'the requests deadlock anyway: each node holds a vote that another needs'
  if (first) return `${names(first.id)} cannot get ${describePermissions(first.context, context)} anyway`
  if (findStoppedToken(context)) return 'the token cannot get around the ring anyway'

  const [lost] = run.undelivered
  return `no running node is waiting to enter${lost ? `, so no request notices that ${describeLoss(lost, context)}` : ''}`
}

const RULE_REASONS = {
  'durable-coordinator': 'the coordinator forgot the holder when it crashed',
  'tie-break': 'nothing orders two requests with equal timestamps, so neither waits for the other',
  'advance-clock': 'a node does not advance its Lamport clock, so a later request can get a lower timestamp',
  'fifo-links': 'an ACK can overtake an older REQUEST, which is then missing from the receiver’s queue',
  'one-vote': 'the common member of their voting sets voted for both',
  'sets-intersect': 'their voting sets have no member in common',
}

function explainViolation({ check, fact, nodes, at }: ComparedResult, context: Context): string | null | undefined {
  const { config, action, run, history } = context
  const ordersByTimestamp = config.algorithm === 'lamport' || config.algorithm === 'ricart-agrawala'
  if (check === 'happened-before-order' && !ordersByTimestamp) return null

  if (history.notes('regenerates').some((note) => note.at <= at))
    return `${fact}: a timeout cannot tell a slow token from a lost one`
  const ruleOff = explainRuleOff(fact, RULE_REASONS, context)
  if (ruleOff) return ruleOff
  if (action.do === 'duplicate') return `${fact}: the algorithm assumes that the network duplicates no message`

  const isOrder = check?.endsWith('-order')
  const restart = describeRestart(isOrder ? nodes : run.serversAt(at).map(({ id }) => id), context)
  return restart && `${fact}: ${restart}${isOrder ? ', including its Lamport clock' : ''}`
}

// A request is never granted

/** `cause` is the fault that keeps the node waiting, if the run shows it. */
interface Wait {
  readonly text: string
  readonly cause: string | undefined
}

function findBlocked(context: Context): Result | undefined {
  const { run, baseline, config, from } = context
  if (run.serversAt(run.to).every((node) => node.up !== 'up' || node.context.kind === 'coordinator'))
    return {
      kind: 'blocked',
      at: from,
      nodes: [],
      text: 'no process is left running that could request the critical section',
    }

  // The sentence is about a node that the latest action has blocked, if there is one.
  const nodes = getWaiting(run.to, run).map(({ id }) => id)
  const usual = getWaiting(baseline.to, baseline).map(({ id }) => id)
  const added = nodes.filter((id) => !usual.includes(id))
  const stuck = added.length > 0 ? added : nodes
  const find = (describe: (wait: Wait) => string | undefined) =>
    findLongestLasting(context, (at) =>
      getWaiting(at, run).flatMap((node) => (stuck.includes(node.id) && describe(getWait(node, at, context))) || []),
    )

  const deadlock = config.deadlockHandling
    ? undefined
    : findLongestLasting(context, (at) => describeDeadlock(at, context))
  if (deadlock)
    return {
      kind: 'blocked',
      ...deadlock,
      nodes,
      detail: 'Without deadlock handling, overlapping requests can deadlock even without a fault.',
    }

  // Without a safety rule, nodes can wait for each other although no message is lost.
  const loss = Object.values(config.rules).every(Boolean) ? ', and no node resends a message that was lost' : ''
  const found =
    findStoppedToken(context) ??
    find(({ text, cause }) => cause && `${text}, but ${cause}`) ??
    find(({ text }) => text + loss) ??
    findBlockedNextRequest(context)
  const detail = 'The algorithm assumes that no node crashes, and that links eventually deliver every message.'
  return found && { kind: 'blocked', nodes, ...found, detail }
}

function getNeededNodes(node: State): readonly NodeId[] {
  if ('permissions' in node) return getPermissionsNeeded(node)
  if (node.kind === 'central') return [node.coordinator]
  return node.kind === 'token-ring' && node.successor !== null ? [node.successor] : []
}

/** Finds a node that does not wait yet, but cannot reach a node whose permission it needs. */
function findBlockedNextRequest(context: Context): Pick<Result, 'at' | 'text' | 'nodes'> | undefined {
  const { run, from, names } = context
  for (const { id, up, context: node } of run.serversAt(run.to)) {
    const needed = getNeededNodes(node)
    const cause = up === 'up' && describeUnreachable(id, needed, run.to, context)
    if (!cause) continue

    const at = run.notes('enters').findLast((note) => note.node === id)?.at ?? from
    if (node.kind === 'token-ring') return { at, text: `no token can get around the ring, because ${cause}` }
    return {
      at,
      nodes: [id],
      text: `${names(id)}’s next request needs ${describePermissions(node, context)}, but ${cause}`,
    }
  }
  return undefined
}

function describeDeadlock(at: Micros, { run, names }: Context): readonly string[] {
  const cycle = findDeadlock(getWaitForEdges(run.serversAt(at))).map(({ from }) => from)
  return cycle.length > 0
    ? [`${names(...cycle)} are deadlocked, because each holds a vote that another of them needs`]
    : []
}

function getWait({ id, context: node }: Node, at: Micros, context: Context): Wait {
  if (node.kind === 'central') return getCentralWait(id, node.coordinator, at, context)
  if ('permissions' in node) return getPermissionWait(node, at, context)
  const text = `${context.names(id)} needs the token, which must pass every node on the ring`
  return { text, cause: describeUnreachable(id, node.members, at, context) }
}

/** Returns why `id` gets no message from `peers`. */
function describeCause(id: NodeId, peers: readonly NodeId[], at: Micros, context: Context): string | undefined {
  const { action, names } = context
  const hasRestarted = (action.do === 'restart' || action.do === 'wipe') && peers.includes(action.node)
  const restart = hasRestarted ? `${names(action.node)} has restarted without a record of it` : undefined
  return describeActiveObstacle(id, peers, at, context) ?? restart
}

function getCentralWait(id: NodeId, coordinator: NodeId, at: Micros, context: Context): Wait {
  const { run, names } = context
  const state = run.serversAt(at).find((node) => node.id === coordinator)?.context
  const lock = state?.kind === 'coordinator' ? state.disk : undefined
  const isQueued = lock?.queue.includes(id) && !describeUnreachable(id, [coordinator], at, context)
  if (!isQueued || !lock?.holder) {
    const text = `${names(id)} needs a GRANT from the coordinator to enter`
    return { text, cause: describeCause(id, [coordinator], at, context) }
  }

  const text = `the coordinator grants ${names(id)}’s request only after a RELEASE from ${names(lock.holder)}`
  return { text, cause: describeCause(coordinator, [lock.holder], at, context) }
}

/** A ring without regeneration stops for all nodes, whether or not one of them is waiting. */
function findStoppedToken(context: Context): Pick<Result, 'at' | 'text'> | undefined {
  const { algorithm, regenerate } = context.config
  if (algorithm !== 'token-ring' || regenerate) return undefined
  return findLongestLasting(context, (at) => {
    const cause = describeStoppedToken(at, context)
    return cause ? [`no node can enter without the token, and ${cause}`] : []
  })
}

function describeStoppedToken(at: Micros, context: Context): string | undefined {
  const { run, names } = context
  const world = run.worldAt(at)

  const inFlight = world.inFlight.find(({ message }) => message.type === 'token')
  if (inFlight) {
    const { from, to } = inFlight.messageId
    const cause = describeUnreachable(from, [to], at, context)
    return cause && `${names(from)} cannot pass it on, because ${cause}`
  }

  const holder = world.nodes.find(({ state, inbox }) => {
    const node = state.context as State
    const hasToken = node.kind === 'token-ring' && node.token !== null
    return state.up !== 'down' && (hasToken || inbox.some(({ type }) => type === 'token'))
  })?.state
  if (holder) return holder.up === 'paused' ? `it is stuck at ${names(holder.id)}, which is paused` : undefined

  const lost = run.undelivered.find((entry) => entry.message.type === 'token' && entry.at <= at)
  if (lost?.why === 'refused')
    return `${names(lost.from)} has passed the only one to ${names(lost.to)}, which had crashed`
  if (lost) return `the only one was lost between ${names(lost.from)} and ${names(lost.to)}`
  return 'the only one is gone: this ring never creates a new token'
}

function getPermissionWait(node: SeekerState, at: Micros, context: Context): Wait {
  const { run, names } = context
  const { self } = node
  const missing = getPermissionsNeeded(node).filter((id) => !node.permissions.includes(id))
  const cause = describeCause(self, missing, at, context)
  const text = `${names(self)} needs ${describePermissions(node, context)} to enter`

  const head = node.queue[0]?.node
  if (node.kind === 'lamport' && missing.length === 0 && head !== undefined) {
    const behind = `${names(self)} needs a RELEASE from ${names(head)}, whose request heads its queue`
    return { text: behind, cause: describeCause(self, [head], at, context) }
  }
  if (cause) return { text, cause }

  for (const { id, context: voter } of run.serversAt(at)) {
    const holder = voter.kind === 'maekawa' && missing.includes(id) ? voter.votedFor?.node : undefined
    const obstacle = holder && describeCause(id, [holder], at, context)
    if (obstacle)
      return {
        text: `${names(self)} needs ${names(id)}’s vote, which is free only after a RELEASE from ${names(holder)}`,
        cause: obstacle,
      }
  }
  return { text, cause: undefined }
}

function describePermissions(node: State, { names }: Context): string {
  switch (node.kind) {
    case 'maekawa':
      return `the votes of its voting set (${names(...node.votingSet)})`
    case 'lamport':
      return 'a later timestamp from every other node'
    case 'ricart-agrawala':
      return 'a REPLY from every other node'
    case 'token-ring':
      return 'the token'
    default:
      return 'a GRANT from the coordinator'
  }
}

// Every request is granted

function findEntry(context: Context): Result | undefined {
  const { run, previous, from, isRepair, action, names, config } = context
  const waited = run.serversAt(from).flatMap((node) => (getPhase(node) === 'wanted' ? node.id : []))
  const entries = isRepair ? getNewNotes({ ...context, baseline: previous }, 'enters') : run.notes('enters')
  const entry = entries.find(({ node }) => isRepair && waited.includes(node)) ?? entries[0]
  const node = entry && run.serversAt(entry.at).find(({ id }) => id === entry.node)?.context
  if (!entry || !node) return undefined

  const { at } = entry
  const about = { kind: isRepair ? 'recovered' : 'tolerated', at, nodes: [entry.node] } as const
  if (isClockFault(context)) return { ...about, text: clocks(context) }

  const fact = `${names(entry.node)} enters the critical section`
  const needs = describePermissions(node, context)
  const [regeneration] = getNewNotes(context, 'regenerates')
  if (regeneration && regeneration.at <= at)
    return { ...about, text: `${fact}, because ${names(regeneration.node)} timed out and created a new token` }
  if (isRepair) return { ...about, text: `${fact}, because it now gets ${needs}` }
  if (action.do === 'duplicate' && run.notes('ignores').length > 0)
    return { ...about, text: `${fact} as usual, because a node ignores a message that it does not expect` }
  if (action.do === 'drop' && config.algorithm === 'lamport') {
    if (action.type === 'ack')
      return { ...about, text: `${fact}, because any message with a later timestamp replaces a lost ACK` }
    const detail = 'One queue was wrong after the loss. With other timing, that violates a guarantee.'
    return { ...about, text: `${fact}, because its request heads its queue and it has ${needs}`, detail }
  }

  const isPartial = node.kind === 'central' || node.kind === 'maekawa'
  return { ...about, text: `${fact}, because it ${isPartial ? 'needs only' : 'still gets'} ${needs}` }
}
