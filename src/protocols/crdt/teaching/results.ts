import { isSameJsonValue, sum, type ConfigOf, type Micros, type NodeId, type OperationRecord } from '#kit'
import {
  because,
  explainRuleOff,
  explainToleratedMessage,
  getArrivals,
  getField,
  getNextActionTime,
  getRunningServers,
  ifResent,
  type MessageReasons,
  type OwnFinding,
  type ResultContext,
  type ResultRules,
  type Statement,
  type UndeliveredMessage,
} from '#result-kit'
import { formatValues, joinStates } from '../data-types.ts'
import type { NoteName, spec, State } from '../replica.ts'

type Config = ConfigOf<typeof spec>
type Context = ResultContext<State, Config, NoteName>

export const results: ResultRules<State, Config, NoteName> = {
  question: () => 'Do the replicas converge, with every update?',

  clocks({ config, run }) {
    const usesTimestamps = run.serversAt(run.to).some(({ context }) => hasEntries(context.disk.state.registers))
    if (usesTimestamps) return undefined

    const expiry = config.tombstoneMs > 0 ? ' and deletes tombstones' : ''
    return `counters and sets merge without timestamps, so a clock decides only when a replica gossips${expiry}`
  },

  find: (context) => [findRestoredState(context)],

  review({ what, at }, { run }) {
    const isStale = what.is === 'otherValue' && isStaleCount(what.request, run.worldAt(at).operations)
    return isStale ? { kind: 'stale-read' } : undefined
  },

  explain(statement, context) {
    switch (statement.kind) {
      case 'lost-write':
      case 'violation':
        return explainUnsafe(statement, context)
      case 'unavailable-write':
        return because(statement.fact, 'a replica acknowledges an update before it gossips')
      case 'stale-read':
      case 'different-result':
        return explainLocalRead(statement)
      case 'diverged':
        return explainDiverged(statement, context)
      case 'tolerated':
        return (
          explainToleratedMessage(statement, context, getMessageReasons(context)) ?? explainServed(statement, context)
        )
      case 'recovered':
        return explainConvergence(statement, context) ?? explainServed(statement, context)
      default:
        return undefined
    }
  },
}

const hasEntries = (record: object): boolean => Object.keys(record).length > 0

/** Finds the merge that gives a wiped replica a state again. */
function findRestoredState({ action, run, names }: Context): OwnFinding | undefined {
  const merge = run.notes('merged').find(({ node }) => action.do === 'wipe' && node === action.node)
  if (!merge) return undefined

  const { id, node, at, values } = merge
  const describe = () =>
    `${names(node)} lost its state, but gets updates back by merging ${names(String(values['from']))}’s gossip`
  return { kind: 'side-effect', at, subject: { type: 'replica', id: node }, nodes: [node], events: [id], describe }
}

const RULES = {
  'own-entry': 'the replicas share one counter entry, and a merge keeps only the larger count',
  'larger-wins': 'a merge adds up the counts instead of taking the maximum',
  'fresh-entry': 'a replica that lost its disk reuses its old counter entry',
  tombstones: 'a removal leaves no tombstone',
}

function explainUnsafe(statement: Statement, context: Context) {
  const { fact, check } = statement
  const isLong = check === 'same-effects-same-state'
  const short = isLong ? { ...statement, fact: 'two replicas differ after the same updates' } : statement
  const text = explainRuleOff(short, RULES, context)
  return text && { text, remark: isLong ? fact : undefined }
}

/** Returns true if a counter was read below the increments that were acknowledged before, minus all decrements. */
function isStaleCount(read: OperationRecord, operations: readonly OperationRecord[]): boolean {
  if (read.op.op !== 'count' || read.outcome !== 'ok') return false

  const changes = operations.map(({ op, outcome, returnedAt = Infinity }) => {
    if (op.key !== read.op.key) return 0
    if (op.op === 'decrement') return -Number(op.value)
    return op.op === 'increment' && outcome === 'ok' && returnedAt < read.calledAt ? Number(op.value) : 0
  })
  return Number(read.value) < sum(changes)
}

/** Only a register that orders its writes by timestamps can return another value after the same updates. */
function explainLocalRead({ fact, request }: Statement) {
  if (!request || request.op.op === 'read') return undefined
  return because(fact, 'a replica answers with only the updates that have reached it')
}

/** Without a safety rule, replicas can diverge although their gossip arrives. */
function explainDiverged({ fact, at, what }: Statement, context: Context) {
  if (what.is !== 'divergence') return undefined

  const [left, right] = what.sides
  const period = { since: at, until: getNextActionTime(at, context) - 1 }
  const reaches = (senders: readonly NodeId[], receivers: readonly NodeId[]) =>
    receivers.some((id) => getArrivals(id, period, context).some(({ messageId }) => senders.includes(messageId.from)))
  const isStopped = context.run.undelivered.some(
    ({ from, to, why }) => why !== 'dropped' && left.includes(from) && right.includes(to),
  )
  if (isStopped && !reaches(left, right) && !reaches(right, left))
    return because(fact, 'each side accepts updates on its own, and no gossip gets across')

  const hasLostGossip = context.history.undelivered.some(({ message }) => message.type === 'gossip')
  if (context.config.rules['repeat-until-confirmed'] || !hasLostGossip) return undefined
  return because(fact, 'each update is sent only once, and no replica makes up for a lost message')
}

function explainServed({ fact, what }: Statement, { delayed }: Context) {
  if (what.is !== 'success' || delayed) return undefined
  return because(fact, 'a replica serves requests on its own, without waiting for any other replica')
}

/** Gives a reason if the receiver has everything that a lost gossip message carried. */
function describeCoveredState(
  { to, message }: Pick<UndeliveredMessage, 'to' | 'message'>,
  at: Micros,
  context: Context,
) {
  const state = getRunningServers(at, context).find(({ id }) => id === to)?.context.disk.state
  if (!state || joinStates(state, getField(message, 'state') as typeof state, 'larger') !== state) return undefined

  return `every gossip message repeats the full state, and ${context.names(to)} already has all of these updates`
}

function getMessageReasons(context: Context): MessageReasons<NoteName> {
  const { gossip, rules } = context.config
  const isIdempotent = rules['larger-wins']
  const sendsState = gossip === 'state' && isIdempotent
  const resends = rules['repeat-until-confirmed']
    ? ifResent('a replica resends its changes until they are acknowledged')
    : undefined
  const copies: Readonly<Record<string, string | undefined>> = {
    gossip: isIdempotent ? 'a CRDT merge is idempotent' : undefined,
    request: 'a replica applies each request only once',
  }

  return {
    lost: {
      gossip: sendsState ? (lost, at) => describeCoveredState(lost, at, context) : resends,
      gossipAck: resends,
    },
    duplicated: ({ message }) => copies[message.type],
  }
}

function explainConvergence({ fact, at, what }: Statement, context: Context) {
  const { rules } = context.config
  const states = getRunningServers(at, context).map((server) => server.context.disk.state)
  const [state] = states
  if (what.is !== 'convergence' || !state || !rules['own-entry'] || !rules['larger-wins']) return undefined

  const hasOnlyCounters = ![state.sets, state.registers, state.siblings].some(hasEntries)
  const merge = hasOnlyCounters
    ? 'keeps the maximum of each replica’s counter entry'
    : 'combines the updates of both replicas'
  const keepsRemovals = hasOnlyCounters || (rules['tombstones'] && context.history.notes('collected').length === 0)
  const isAgreed = states.every((other) => isSameJsonValue(formatValues(other), formatValues(state)))
  return {
    text: because(fact, keepsRemovals && `a merge ${merge}`),
    remark: isAgreed ? `The merged state is ${formatValues(state).join(', ')}` : undefined,
  }
}
