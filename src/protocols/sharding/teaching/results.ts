import { plural, type Micros, type NodeId } from '#kit'
import {
  because,
  describeLossCause,
  describeStopped,
  explainLostResponse,
  explainRuleOff,
  explainToleratedMessage,
  findNextArrival,
  findNoteOnPath,
  findReadAt,
  getNextActionTime,
  getResponsePath,
  ifResent,
  type MessageReasons,
  type ResultContext,
  type ResultRules,
  type Statement,
  type UndeliveredMessage,
  type Wording,
} from '#result-kit'
import type { State } from '../nodes.ts'
import { getShardForKey } from '../placement.ts'
import type { Config, NoteName } from '../spec.ts'

type Context = ResultContext<State, Config, NoteName>

export const results: ResultRules<State, Config, NoteName> = {
  milestones: { settled: { phrase: 'complete the migration' } },

  question: () => 'Can clients reach the shard that owns each key?',

  clocks: () => 'the shard map decides where a key is stored, and clocks only time the retransmissions',

  explain(statement, context) {
    switch (statement.kind) {
      case 'violation':
      case 'lost-write':
        return explainFailure(statement, context)
      case 'different-result':
        return explainWipedShard(statement, context)
      case 'blocked':
      case 'rejected':
      case 'outcome-unknown':
        if (!statement.request) return explainStuckMigration(statement, context)
        return (
          explainLostResponse(statement, context) ??
          explainMovingKey(statement, context) ??
          explainUnavailableKey(statement, context)
        )
      case 'delayed':
        return explainResend(statement, context) ?? explainMovedKey(statement, context)
      case 'tolerated':
        return explainToleratedMessage(statement, context, MESSAGE_REASONS) ?? explainSuccess(statement, context)
      case 'recovered':
        return explainResend(statement, context) ?? explainSuccess(statement, context)
      default:
        return undefined
    }
  },
}

const RULE_REASONS = {
  'owner-answers': 'a client asked a shard that does not own the key, and was not redirected',
  'data-first': 'the new owner served the key before it had received it',
  'keep-until-moved': 'the old owner deleted it before the new owner had acknowledged it',
}

const MIGRATION_MESSAGES = ['map', 'move', 'moved', 'settled']
const RESENDING = 'maps and keys are resent until they are acknowledged'

const MESSAGE_REASONS: MessageReasons<NoteName> = {
  lost: Object.fromEntries(MIGRATION_MESSAGES.map((type) => [type, ifResent(RESENDING)])),
  duplicated: () => 'requests and shard maps are numbered, so a duplicate changes nothing',
}

const findController = (at: Micros, { run }: Context) =>
  run.serversAt(at).find(({ context }) => context.kind === 'controller')

function getOwner({ request, at }: Statement, context: Context): NodeId | undefined {
  const controller = findController(at, context)
  return request && controller && getShardForKey(controller.context.disk.map, request.op.key ?? '')
}

/** The checker's sentence about a read leaves no room for a reason, so it becomes the remark. */
function explainFailure(statement: Statement, context: Context): Wording | undefined {
  const read = statement.check === 'linearizable' ? findReadAt(statement.at, context) : undefined
  const fact = read && `${context.names(read.client)}’s read of ${read.op.key} misses the latest write`
  const short = fact ? { ...statement, fact, request: read } : statement

  const text = explainWipedShard(short, context) ?? explainRuleOff(short, RULE_REASONS, context) ?? fact
  return text && { text, remark: fact && statement.fact }
}

/** Explains a loss by a wipe at that moment, or by an earlier wipe that has erased a write of the request's key. */
function explainWipedShard({ fact, check, request, at }: Statement, { run, names }: Context): string | undefined {
  const hasWrite = (shard: NodeId | undefined, time: Micros) =>
    run.serversAt(time).some(({ id, context }) => id === shard && context.disk.rows[request?.op.key ?? '']?.op)
  const wipes = run.actions.filter((action) => action.entry.do === 'wipe' && action.at <= at)
  const wipe = wipes.findLast(
    ({ at: wipedAt, nodes: [shard] }) => wipedAt === at || (hasWrite(shard, wipedAt - 1) && !hasWrite(shard, at)),
  )
  if (!wipe) return undefined

  const loss = `${names(...wipe.nodes)} lost its disk`
  return check === 'one-home'
    ? because(fact, `${loss} and went back to the first shard map`)
    : because(fact, `${loss}, and sharding keeps only one copy of each key`)
}

// Migrations

const isOfMigration = ({ message }: UndeliveredMessage): boolean => MIGRATION_MESSAGES.includes(message.type)

function explainStuckMigration({ fact, at }: Statement, context: Context): Wording | undefined {
  const controller = findController(at, context)
  const stopped = controller && describeStopped([controller.id], at, context)
  if (stopped)
    return {
      text: because(fact, stopped),
      remark: 'Consistent hashing itself needs no controller, but this version uses one to move the keys',
    }

  const losses = context.run.undelivered.filter(
    (lost) => isOfMigration(lost) && lost.at <= getNextActionTime(at, context),
  )
  const lost = losses.find((loss) => !findNextArrival(loss, context))
  if (!lost) return undefined

  const text = `${fact}: every shard must confirm that its keys have moved, but ${describeLossCause(lost, context)}`
  return { text, missing: [lost] }
}

function explainResend({ kind, fact, note, at }: Statement, context: Context): string | undefined {
  const { undelivered } = kind === 'recovered' ? context.history : context.run
  const isResent = (lost: UndeliveredMessage) => (findNextArrival(lost, context)?.at ?? Infinity) <= at
  const lost = note && undelivered.filter(isOfMigration).find(isResent)
  if (!lost) return undefined

  return because(
    fact,
    kind === 'recovered' ? RESENDING : `${describeLossCause(lost, context)}, so it needed a retransmission`,
  )
}

// Requests

function explainMovingKey({ fact, request, at }: Statement, { run, names }: Context): string | undefined {
  const isQueuedAt = (server: State) =>
    server.kind === 'shard' && server.blockedRequests.some(({ message }) => message.id === request?.op.id)
  const shard = run.serversAt(at).find(({ context }) => isQueuedAt(context))
  if (!shard?.context.disk.previous) return undefined

  const key = request?.op.key ?? ''
  const former = getShardForKey(shard.context.disk.previous, key)
  return (
    former &&
    because(fact, `${names(shard.id)} may serve ${key} only once it has received the key from ${names(former)}`)
  )
}

function explainMovedKey({ fact, request }: Statement, context: Context): string | undefined {
  const arrival = findNoteOnPath(request, context, 'takes', 'trades')
  return arrival && because(fact, `${request?.op.key} was still moving to ${context.names(arrival.node)}`)
}

function explainUnavailableKey(statement: Statement, context: Context): Wording | undefined {
  const { fact, request, undelivered } = statement
  const owner = getOwner(statement, context)
  const lost = undelivered.findLast(({ to, message }) => to === owner && message.type === 'request')
  if (!lost) return undefined

  return {
    text: `${fact}: ${request?.op.key} belongs to ${context.names(lost.to)} alone, and ${describeLossCause(lost, context)}`,
    remark: 'Sharding spreads the keys over the servers, but does not replicate them',
    labels: [{ nodes: [lost.to], text: `only owner of ${request?.op.key}`, isNotice: true }],
    missing: [lost],
  }
}

/** Returns the nodes that the action stops, or separates from a client. */
function getRemovedNodes(client: NodeId, { action }: Context): readonly NodeId[] {
  if (action.do === 'crash' || action.do === 'pause') return [action.node]
  if (action.do !== 'partition' || !action.sides.flat().includes(client)) return []
  return action.sides.filter((side) => !side.includes(client)).flat()
}

function explainSuccess(statement: Statement, context: Context): string | undefined {
  const { fact, request, at } = statement
  const { names } = context
  const controller = findController(at, context)
  const owner = getOwner(statement, context)
  const senders = getResponsePath(request, context).flatMap((event) => (event.kind === 'send' ? event.node : []))
  if (request?.outcome !== 'ok' || !controller || !owner || senders[0] !== owner) return undefined

  const unused = getRemovedNodes(request.client, context).filter((id) => !senders.includes(id))
  if (unused.includes(controller.id))
    return because(fact, 'the shards have the shard map too, and only a change of the map needs the controller')

  const { members, disk } = controller.context
  const spares = unused.filter((id) => members.includes(id) && !disk.map.shards.includes(id))
  const reason = `a request needs only its key’s shard, ${names(owner)}`
  if (spares.length === 0) return because(fact, reason)
  return because(fact, `${reason}, and ${names(...spares)} ${plural(spares.length, 'owns', 'own')} no keys`)
}
