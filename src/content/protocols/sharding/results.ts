import {
  describeLossCause,
  describeSlowLink,
  describeStopped,
  describeUnreachable,
  describeWipe,
  explainLostResponse,
  explainMissingRule,
  explainNoEffect,
  findNoteBeforeResult,
  getServerIds,
  getTarget,
  isClockFault,
  plural,
  type ComparedResult,
  type Micros,
  type NodeId,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { State } from './nodes.ts'
import { getShardForKey } from './placement.ts'
import type { Config } from './spec.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  milestones: { settled: { phrase: 'complete the migration' } },

  question: () => 'Can clients reach the shard that owns each key?',

  clocks: () =>
    'the shard map decides where a key is stored, and clocks only time the retransmissions during a migration',

  explain(result, context) {
    const { kind, request } = result
    switch (kind) {
      case 'violation':
      case 'lost-write':
        return explainMissingRule(result, context.config.rules, MISSING_RULES) ?? explainWipedShard(result, context)
      case 'different-result':
        return explainWipedShard(result, context)
      case 'blocked':
      case 'rejected':
      case 'outcome-unknown':
        if (!request) return explainStuckMigration(result, context)
        return explainUnavailableKey(result, context) ?? explainLostResponse(result, context)
      case 'unchanged':
        return explainUnusedShard(result, context)
      case 'delayed':
      case 'tolerated':
      case 'recovered':
        if (kind === 'tolerated' && isClockFault(context)) return undefined
        return request
          ? explainSuccess(result, context)
          : `${result.fact}, because maps and keys are resent until they are acknowledged`
      default:
        return undefined
    }
  },
}

const OUTDATED_MAP = 'a client with an outdated shard map asked the old owner, which does not redirect it'

const MISSING_RULES = {
  'one-home': { 'owner-answers': OUTDATED_MAP, 'data-first': 'the new owner served the key before it had received it' },
  'no-key-lost': { 'keep-until-moved': 'the old owner deleted it before the new owner had acknowledged it' },
  'newest-stays': { 'data-first': 'the new owner accepted a write before it had received the key' },
}

const findController = (at: Micros, { run }: Context) =>
  run.serversAt(at).find(({ context }) => context.kind === 'controller')

function explainWipedShard({ fact, at }: ComparedResult, context: Context): string | undefined {
  const wipe = describeWipe(getServerIds(at, context), context)
  return wipe && `${fact}: ${wipe}, and sharding keeps only one copy of each key`
}

function explainUnusedShard(result: ComparedResult, context: Context): string | undefined {
  const target = getTarget(context)
  const stuck = explainNoEffect(result, 'no request or migration follows, so no shard is asked for a key', context)
  if (target === undefined || isClockFault(context) || context.isRepair || result.undelivered.length > 0) return stuck

  const name = context.names(target)
  if (target === findController(result.at, context)?.id) return `only a change of the shard map needs ${name}`
  return stuck ?? `a request needs only its key’s shard, and no request gets as far as ${name}`
}

function getOwner({ request, at }: ComparedResult, context: Context) {
  const controller = findController(at, context)
  const key = request?.op.key ?? ''
  return { key, owner: controller && getShardForKey(controller.context.disk.map, key) }
}

function explainUnavailableKey(result: ComparedResult, context: Context): string | Partial<Result> | undefined {
  const { fact, request, at } = result
  const { names } = context
  const { key, owner } = getOwner(result, context)
  if (!request || owner === undefined) return undefined

  const obstacle =
    describeUnreachable(request.client, [owner], at, context) ?? describeStopped([request.client], at, context)
  if (obstacle) {
    const text = `${fact}: ${key} belongs to ${names(owner)} alone, and ${obstacle}`
    return { text, detail: 'Sharding spreads the keys over the servers, but does not replicate them.' }
  }
  const wait = findNoteBeforeResult(result, context, 'waitsForKey')
  return (
    wait &&
    `${fact}, because ${names(wait.node)} may serve ${key} only once it has received the key from ${names(String(wait.values['owner']))}`
  )
}

function explainStuckMigration({ fact, at }: ComparedResult, context: Context): string | undefined {
  const controller = findController(context.run.to, context)
  if (!controller) return undefined

  const involved = [controller.id, ...controller.context.disk.unsettled]
  const obstacles = involved.flatMap((from) =>
    involved.flatMap((to) => describeUnreachable(from, [to], at, context) ?? []),
  )
  return obstacles[0] && `${fact}: every shard must confirm that its keys have moved, but ${obstacles[0]}`
}

function explainSuccess(result: ComparedResult, context: Context): string | undefined {
  const { kind, fact, request, undelivered, at } = result
  const { run, action, names } = context
  const { key, owner } = getOwner(result, context)
  if (!request || owner === undefined) return undefined

  if (kind === 'delayed') {
    const [lost] = undelivered
    const migration =
      findNoteBeforeResult(result, context, 'waitsForKey') && `${key} was still moving to ${names(owner)}`
    const reason =
      migration ??
      (lost
        ? `${describeLossCause(lost, context)}, so the client timed out and retried`
        : describeSlowLink(at, context))
    return reason && `${fact}, because ${reason}`
  }
  if (action.do === 'duplicate')
    return `${fact}, because writes and shard maps are numbered, so a duplicate changes nothing`

  const controller = findController(at, context)
  const others = run.serversAt(at).filter(({ id }) => id !== controller?.id)
  const isUnreachable = (id: NodeId) => describeUnreachable(request.client, [id], at, context) !== undefined
  if (kind === 'tolerated' && controller && isUnreachable(controller.id))
    return `${fact}, because the shards have the shard map too, and only a change of the map needs the controller`
  const spares = others.flatMap(({ id }) =>
    isUnreachable(id) && !controller?.context.disk.map.shards.includes(id) ? id : [],
  )
  const spare =
    kind === 'tolerated' && spares.length > 0
      ? `, and ${names(...spares)} ${plural(spares.length, 'owns', 'own')} no keys`
      : ''
  return `${fact}, because a request needs only its key’s shard, ${names(owner)}${spare}`
}
