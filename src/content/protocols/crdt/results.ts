import {
  areConnected,
  explainCutOffClient,
  explainDelay,
  explainIdle,
  explainSlowLink,
  explainToleratedMessage,
  explainUnreachableReplica,
  explainUnsafeStep,
  isClockFault,
  type ComparedResult,
  type ConfigOf,
  type ResultContext,
  type ResultRules,
} from '#kit'
import { formatValues } from './data-types.ts'
import type { spec, State } from './replica.ts'

type Config = ConfigOf<typeof spec>
type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  question: () => 'Do the replicas converge, with every update?',

  clocks: ({ config }) =>
    config.tombstoneMs > 0
      ? 'counters merge without timestamps. The clock only times the gossip and the expiry of tombstones'
      : 'counters and sets merge without timestamps, so a wrong clock changes only when a replica gossips',

  explain(result, context) {
    switch (result.kind) {
      case 'lost-write':
      case 'violation':
        return explainUnsafe(result, context)
      case 'unavailable-write':
        return `${result.fact}. A replica acknowledges an update before it gossips`
      case 'different-result':
        return `${result.fact}, because a replica answers from its own state, with only the updates that have reached it`
      case 'blocked':
        return explainUnreachableReplica(result, context) ?? explainCutOffClient(result, context)
      case 'outcome-unknown':
        // A replica responds without the others, so their lost messages do not make it late.
        return result.request?.late && (explainSlowLink(result, 'the response comes too late', context) ?? result.fact)
      case 'diverged':
        return explainDiverged(result, context)
      case 'delayed':
        return explainDelay(result, context)
      case 'tolerated':
        return isClockFault(context) ? undefined : explainTolerated(result, context)
      case 'recovered':
        return explainRecovered(result, context)
      case 'unchanged':
        return explainIdle(result, getMessageReasons(context), SERVES_ALONE, context)
      default:
        return undefined
    }
  },
}

const SERVES_ALONE = 'a replica serves requests on its own, without waiting for any other replica'

function explainUnsafe(result: ComparedResult, context: Context): string | undefined {
  const { kind, fact, check } = result
  const { rules } = context.config
  if (check === 'replicas-converge' && !rules['repeat-until-confirmed'])
    return `${fact}. Each update is sent only once, so no replica makes up for a lost message`

  const steps = {
    overruled: 'merged two counts of one shared counter entry, and kept only the larger',
    collected:
      kind === 'violation' && 'deleted its tombstones, so a replica that missed a removal can bring the element back',
    merged: !rules['larger-wins'] && 'adds up the counts that it receives, instead of taking the maximum',
  }
  return explainUnsafeStep(result, steps, context)
}

/** Without a safety rule, replicas can diverge although their gossip arrives. */
function explainDiverged({ fact, nodes }: ComparedResult, { run }: Context) {
  const world = run.worldAt(run.to)
  if (nodes.every((a) => nodes.every((b) => areConnected(world, a, b)))) return undefined
  return {
    text: `${fact}, because each side accepts updates on its own, and no gossip gets across`,
    detail: 'CRDTs stay available, and merge their states when gossip gets through again',
  }
}

function explainTolerated(result: ComparedResult, context: Context) {
  const { action, run, names } = context
  const merge = run.notes('merged').find(({ node }) => action.do === 'wipe' && node === action.node)
  if (merge) {
    const text = `${names(merge.node)} lost its state, but gets the updates back by merging another replica’s gossip`
    return { text, at: Math.max(result.at, merge.at) }
  }

  return (
    explainToleratedMessage(result, context, getMessageReasons(context)) ?? `${result.fact}, because ${SERVES_ALONE}`
  )
}

function getMessageReasons({ config: { gossip, rules } }: Context) {
  const isIdempotent = rules['larger-wins']
  const sendsState = gossip === 'state' && isIdempotent
  const resends = rules['repeat-until-confirmed']
    ? 'a replica resends its changes until they are acknowledged'
    : undefined
  return {
    lost: {
      gossip: sendsState ? 'every later gossip message carries the full state again' : resends,
      gossipAck: resends,
    },
    duplicated: isIdempotent ? 'CRDT merges are idempotent, and a replica applies each request only once' : undefined,
  }
}

function explainRecovered(
  { fact, at, request }: ComparedResult,
  { run, config: { rules } }: Context,
): string | undefined {
  const states = run
    .serversAt(at)
    .flatMap(({ up, context }) => (up === 'up' ? formatValues(context.disk.state).join(', ') : []))
  if (states.length === 1) return request && `${fact}, because a replica serves requests even if no other is running`

  const [state = ''] = states
  if (state === '' || states.some((other) => other !== state) || !rules['own-entry'] || !rules['larger-wins'])
    return undefined
  return `${fact}. Every running replica has ${state}, because a merge keeps the maximum of each replica’s counter entry`
}
