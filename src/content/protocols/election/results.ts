import {
  describeDelay,
  describeLoss,
  describeLossCause,
  describeObstacle,
  describeUnreachable,
  explainRuleOff,
  explainSlowLink,
  findNewHarm,
  getDriftPpm,
  getRunningServers,
  isClockFault,
  type ComparedResult,
  type Micros,
  type Result,
  type ResultContext,
  type ResultRules,
  type UndeliveredMessage,
} from '#kit'
import { isInElection, type State } from './protocol.ts'
import type { Config } from './spec.ts'

type Context = ResultContext<State, Config>

const WINNING_NOTES = ['isHighest', 'getsNoAnswer', 'winsRing', 'leadsAlone']
const DECIDING_NOTES = [...WINNING_NOTES, 'accepts', 'acceptsHeartbeat', 'learnsLeader']

function clocks({ config }: Context): string {
  if (config.algorithm === 'bully')
    return 'the bully algorithm uses clocks only for timeouts, and the highest running id still wins'
  return config.skipCrashed
    ? 'the ring uses clocks only for ACK timeouts, and the highest running id still wins'
    : 'Chang–Roberts compares ids, and uses no clocks or timeouts'
}

export const results: ResultRules<State, Config> = {
  milestones: Object.fromEntries(
    DECIDING_NOTES.map((note) => [note, { phrase: 'learn the election’s result', isPeriodic: true }]),
  ),

  question: (context) => `Do all running nodes agree on one ${getTitle(context)}?`,

  clocks,

  find(context) {
    const isUnfinished = getRunningServers(context.run.to, context).some(isInElection)
    const result =
      findNewHarm(context, findSkippedNode) ??
      (isUnfinished ? findNewHarm(context, findUnfinished) : findAgreement(context))
    return result ? [result] : []
  },

  explain(result, context) {
    const { kind, check, nodes } = result
    if (kind === 'split-brain' || check === 'one-leader') return explainRivals(result, context)
    if (kind === 'failover') return explainFailover(result, context)
    if (kind === 'delayed') return explainDelay(result, context)
    if (kind === 'unchanged') return explainUnchanged(context)
    if (check === 'same-coordinator') {
      const text = `${context.names(...nodes)} follow different coordinators, because each node believes the last COORDINATOR that it received`
      return hasUsualWinners(context) ? null : { kind: 'diverged', text }
    }
    if (kind !== 'violation') return null

    const reason = check === 'election-terminates' ? undefined : describeFalseSuspicion(result, context)
    if (!reason) return explainRuleOff(result.fact, RULE_REASONS, context)
    return `a lower id wins although ${context.names(...nodes.slice(1))} has not crashed, because ${reason}`
  },
}

const RULE_REASONS = {
  'unique-ids': 'two nodes have the same id, and each takes the other’s for its own',
  'discard-smaller-ids': 'the nodes forward smaller ids, so every id gets around the ring',
}

/** Returns true if every running node ends up with the winner that it has in the baseline. */
function hasUsualWinners(context: Context): boolean {
  const { run, baseline } = context
  const usual = baseline.serversAt(baseline.to)
  return getRunningServers(run.to, context).every(({ id, context: node }) =>
    usual.some((other) => other.id === id && other.context.elected === node.elected),
  )
}

function explainUnchanged(context: Context): string | undefined {
  const { run, names } = context
  const waiting = getRunningServers(run.to, context).flatMap((node) => (isInElection(node) ? node.id : []))
  if (waiting.length > 0) return `the message that would end the election does not reach ${names(...waiting)} anyway`
  if (isClockFault(context) || !hasUsualWinners(context)) return undefined
  return run.notes(...DECIDING_NOTES).length > 0
    ? 'every running node gets the same announcement of the winner anyway'
    : 'no election is running, and only an election changes the winner'
}

const getTitle = ({ config }: Context) => (config.algorithm === 'bully' ? 'coordinator' : 'leader')

/** Returns why the latest winner below the highest live id has left out the higher ids. */
function describeFalseSuspicion({ at, kind, nodes }: ComparedResult, context: Context): string | undefined {
  const { run, history, names, config } = context
  // A split brain is between its rivals, even if a higher id has restarted since.
  const isCandidate = (id: string) => kind !== 'split-brain' || nodes.includes(id)
  const live = run.serversAt(at).filter(({ id, up }) => up !== 'down' && isCandidate(id))
  const [highest] = live.toSorted((a, b) => b.context.id - a.context.id)
  const win = history
    .notes(...WINNING_NOTES)
    .findLast((note) => note.at <= at && note.node !== highest?.id && isCandidate(note.node))
  if (!win || !highest) return undefined
  const wasDown = history.serversAt(win.at).some(({ id, up }) => id === highest.id && up === 'down')
  if (wasDown) return undefined

  const fastClock = getDriftPpm(win.node, win.at, context) > 0 ? 'that clock is fast' : undefined
  const cause = describeObstacle(win.node, [highest.id], win.at, context) ?? (win.note === 'getsNoAnswer' && fastClock)
  const suffix = cause ? `: ${cause}` : ', which looks like a crash'
  if (win.note === 'getsNoAnswer')
    return `${names(win.node)} got no ANSWER within ${config.answerTimeoutMs} ms on its clock${suffix}`
  if (win.note === 'isHighest')
    return `${names(win.node)} suspected ${names(highest.id)} of having crashed${cause ? suffix : ''}`
  return config.skipCrashed ? `the ring skipped ${names(highest.id)} after a missing ACK${suffix}` : undefined
}

function explainRivals(result: ComparedResult, context: Context): string {
  const { nodes, at } = result
  const rivals = context.run.serversAt(at).filter(({ id }) => nodes.includes(id))
  const isOngoing = rivals.every(({ up, context: node }) => up !== 'down' && node.elected === node.id)
  const fact = `${context.names(...nodes)} ${isOngoing ? 'are' : 'were'} both ${getTitle(context)}s`
  const reason = describeFalseSuspicion(result, context)
  if (reason) return `${fact}, because ${reason}`
  if (context.config.algorithm !== 'bully') return explainRuleOff(fact, RULE_REASONS, context) ?? fact

  const obstacle = describeObstacle(nodes[0] ?? '', nodes.slice(1), at, context)
  return `${fact}, because a coordinator steps down only when a higher id reaches it${obstacle ? `, and ${obstacle}` : ''}`
}

function explainFailover({ nodes, at }: ComparedResult, context: Context): string | null | undefined {
  const { run, names, config, isRepair } = context
  const win = run.notes(...WINNING_NOTES).find((note) => note.at === at)
  // That the highest id takes over again is the recovery.
  if (isRepair && findAgreement(context)) return null
  // The old coordinator has not failed, so this is a split brain.
  const coordinators = getRunningServers(run.to, context).filter(({ leaf }) => leaf.path === 'coordinator')
  if (coordinators.length > 1) return null

  const fact = `${names(...nodes)} took over as ${getTitle(context)}`
  if (win?.note === 'getsNoAnswer')
    return `${fact}, because no higher id answered its ELECTION within ${config.answerTimeoutMs} ms`
  if (win?.note === 'winsRing') return `${fact}, because its id is the highest that got around the ring`
  return win && `${fact}, because it has the highest id among the nodes that it does not suspect`
}

function explainDelay(result: ComparedResult, context: Context): string | null | undefined {
  const { fact, at } = result
  const timeout = context.run.notes('getsNoCoordinator', 'skips', 'getsNoAnswer').find((note) => note.at <= at)
  if (!timeout) return explainSlowLink(result, 'the election waits for its messages', context) ?? null

  const awaited = { getsNoCoordinator: 'a COORDINATOR', skips: 'an ACK' }[timeout.note] ?? 'an ANSWER'
  const reaction = { getsNoCoordinator: 'started again', skips: 'skipped its successor' }[timeout.note] ?? 'won'
  return `${fact}, because ${context.names(timeout.node)} timed out waiting for ${awaited} and ${reaction}`
}

/** Finds a running node that the ring still skips at the end. */
function findSkippedNode(context: Context): Result | undefined {
  const { run, from, config, names } = context
  const running = config.algorithm === 'bully' ? [] : getRunningServers(run.to, context)
  for (const { id, context: node } of running) {
    const suspect = running.find((other) => node.suspects.includes(other.id))?.id
    if (suspect === undefined) continue

    const skip = run.notes('skips').findLast((note) => note.node === id && note.values['suspect'] === suspect)
    const text = `${names(id)} missed an ACK from ${names(suspect)}, which is running, and skips it until ${names(suspect)} restarts`
    return { kind: 'declared-dead', at: skip?.at ?? from, nodes: [suspect], text }
  }
  return undefined
}

function findUnfinished(context: Context): Result | undefined {
  const { run, from, config, names } = context
  const ids = getRunningServers(run.to, context).flatMap((node) => (isInElection(node) ? node.id : []))
  const lastChange = run.events.findLast(({ kind }) => kind === 'state')?.at ?? from

  if (config.algorithm === 'bully') {
    const lost = run.undelivered.find(({ to, message }) => message.type === 'coordinator' && ids.includes(to))
    const text = `${names(...(lost ? [lost.to] : ids))} got an ANSWER and cannot finish the election without a COORDINATOR`
    return {
      kind: 'blocked',
      at: lost?.at ?? lastChange,
      nodes: ids,
      text: lost ? `${text}, but ${describeLoss(lost, context)}` : text,
    }
  }
  if (config.skipCrashed) return undefined

  const detail = 'Chang–Roberts assumes that no node crashes, and that links eventually deliver every message.'
  const [lost] = run.undelivered
  if (!lost) {
    const members = run.serversAt(run.to).map(({ id }) => id)
    const obstacle = describeUnreachable(ids[0] ?? '', members, run.to, context)
    if (obstacle)
      return {
        kind: 'blocked',
        at: lastChange,
        nodes: ids,
        text: `an election needs the whole ring, but ${obstacle}`,
        detail,
      }

    const text =
      'the election is still stuck, because its message is lost and a participant discards smaller ids instead of starting again'
    return { kind: 'blocked', at: lastChange, nodes: ids, text, detail }
  }
  const cause = describeLossCause(lost, context)
  const text = `${context.formatMessage(lost.message)} must travel around the whole ring, but ${cause}`
  return { kind: 'blocked', at: lost.at, nodes: ids, text, detail }
}

function findAgreement(context: Context): Result | undefined {
  const { run, from, isRepair, names } = context
  const running = getRunningServers(run.to, context)
  const [winner] = running.toSorted((a, b) => b.context.id - a.context.id)
  if (!winner)
    return { kind: 'blocked', at: from, nodes: [], text: 'no node is left running that could win an election' }

  const last = run.notes(...DECIDING_NOTES).at(-1)
  const [lost] = run.undelivered
  const { action } = context
  if (!last && !lost && action.do === 'crash' && context.config.algorithm === 'bully') {
    const text = `no node sends ${names(action.node)} a message, so none notices its crash`
    return { kind: 'unchanged', at: from, nodes: [action.node], text }
  }
  if (!(last || lost) || running.some((node) => node.context.elected !== winner.context.id)) return undefined

  const at = Math.max(last?.at ?? from, lost?.at ?? from)
  const nodes = [winner.id]
  if (isClockFault(context)) return { kind: 'tolerated', at, nodes, text: clocks(context) }
  const beforeRestart = explainLossBeforeRestart(context)
  if (beforeRestart) {
    const detail = `After the restart, every running node elects ${names(winner.id)}.`
    return { kind: 'tolerated', at, nodes, text: beforeRestart, detail }
  }

  const text = `every running node elects ${names(winner.id)}, the highest running id, because ${explainAgreement(context)}`
  return { kind: isRepair ? 'recovered' : 'tolerated', at, nodes, text }
}

/** Describes the election in which a message was lost or delayed, if a restart then begins another election. */
function explainLossBeforeRestart(context: Context): string | undefined {
  const { run, previous, isRepair, names } = context
  const [restart] = run.notes('recovers')
  if (isRepair || !restart) return undefined

  const isLostAnyway = ({ from, to, why }: UndeliveredMessage) =>
    previous.undelivered.some((other) => other.from === from && other.to === to && other.why === why)
  const lost = run.undelivered.find((message) => message.at < restart.at && !isLostAnyway(message))
  const stall = run.events.filter((event) => event.kind === 'stall').find(({ at }) => at < restart.at)
  const wait = stall && `a message from ${names(stall.messageId.from)} to ${names(stall.node)} had to wait`
  const loss = describeDelay(restart.at, context) ?? (lost ? describeLoss(lost, context) : wait)
  if (!loss) return undefined

  const running = getRunningServers(restart.at - 1, context)
  const [highest] = running.toSorted((a, b) => b.context.id - a.context.id)
  const unaware = running.flatMap(({ id, context: node }) => (node.elected === highest?.context.id ? [] : id))
  const restarted = `${names(restart.node)} restarted`
  if (highest && unaware.length === 0)
    return `${loss}, but every running node still elected ${names(highest.id)} before ${restarted}`
  return `${loss}, and ${names(...unaware)} did not know the winner until ${restarted} and a new election began`
}

function explainAgreement({ run, config, action, from, isRepair, names }: Context): string {
  if (config.algorithm !== 'bully') {
    const isDown = (id: unknown) => run.serversAt(run.to).some((node) => node.id === id && node.up !== 'up')
    const skip = run.notes('skips').find(({ values }) => isDown(values['suspect']))
    if (skip) return `${names(skip.node)} skips its successor after a missing ACK`
    if (run.undelivered.some(({ message }) => message.type === 'elected'))
      return 'they had all recorded it before ELECTED stopped'
    return action.do === 'duplicate'
      ? 'a duplicate cannot change which id is highest'
      : 'that id gets around the whole ring'
  }

  const restart = run.notes('recovers').at(-1)
  if (restart) return `${names(restart.node)} starts an election when it restarts`

  const isCoordinator = (id: string, at: Micros) =>
    run.serversAt(at).some((node) => node.id === id && node.leaf.path === 'coordinator')
  const rivals = run.serversAt(from).filter(({ id }) => isCoordinator(id, from))
  const deposed = rivals.find(({ id }) => !isCoordinator(id, run.to))
  if (rivals.length > 1 && deposed && isRepair)
    return `${names(deposed.id)} steps down when a higher id announces itself`
  if (run.notes('getsNoCoordinator').length > 0)
    return 'a node that gets no COORDINATOR in time starts the election again'

  const lost = run.undelivered.find(({ to }) => 'node' in action && to === action.node) ?? run.undelivered[0]
  const isReceiverRunning = run.serversAt(run.to).some(({ id, up }) => id === lost?.to && up === 'up')
  if (!lost) return 'its COORDINATOR reaches all lower ids'
  if (!isReceiverRunning) return `an election needs no response from ${names(lost.to)}`
  if (lost.message.type === 'coordinator') return `${names(lost.to)} knows the winner from another announcement`
  if (lost.message.type === 'election')
    return 'the highest id announces itself to all, whichever node’s ELECTION reaches it'
  return 'a node gives up after any one ANSWER or COORDINATOR from a higher id'
}
