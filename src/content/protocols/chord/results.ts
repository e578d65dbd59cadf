import {
  describeLossCause,
  describeSlowLink,
  describeUnreachable,
  explainLostResponse,
  explainMissingRule,
  explainNoEffect,
  explainUnmetNeed,
  findLasting,
  findNoteBeforeResult,
  formatSlowLink,
  getDriftPpm,
  getDropped,
  getRunningServers,
  isClockFault,
  type ComparedResult,
  type Micros,
  type NodeId,
  type NodeState,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import { clockwiseDistance, getOwnId } from './identifier-ring.ts'
import { getLiveSuccessor, isUnsuspected, type State } from './protocol.ts'

type Context = ResultContext<State>

export const results: ResultRules<State> = {
  question: () => 'Does a lookup find the peer that is responsible for its key?',

  clocks: () => 'Chord routes by IDs, and uses clocks only to time stabilization and to give up on a silent peer',

  find(context) {
    const split = findLasting(context, (at) => describeWrongSuccessor(at, context))
    const nodes = getSkips(context.run.to, context).map(({ peer }) => peer.id)
    const result = findWholeRing(context) ?? findLostMaintenance(context)
    return [split && ({ kind: 'diverged', nodes, ...split } as const), result].flatMap((found) => found ?? [])
  },

  explain(result, context) {
    const { kind, fact, at } = result
    const { names } = context
    switch (kind) {
      case 'violation':
        return explainMissingRule(result, context.config.rules, MISSING_RULES, 'a lookup takes too many hops')
      case 'unchanged':
        return explainNoEffect(
          result,
          'no lookup follows, and a peer notices a failure only if it sends a message',
          context,
        )
      case 'blocked':
        return (
          explainLostResponse(result, context) ??
          explainUnmetNeed(result, { request: 'a lookup starts at one peer' }, context)
        )
      case 'rejected': {
        const note = findNoteBeforeResult(result, context, 'isStuck')
        return (
          note &&
          `${fact}, because ${names(note.node)} gets no response from any peer in its successor list, so the ring is broken there`
        )
      }
      case 'different-result':
        return explainOtherOwner(result, context)
      case 'delayed': {
        const lost = result.undelivered.find(({ message }) => message.type === 'find')
        const reason = lost
          ? `${names(lost.from)} timed out waiting for ${names(lost.to)}, and routed around it`
          : describeSlowLink(at, context)
        return reason && `${fact}, because ${reason}`
      }
      case 'tolerated':
        if (findWholeRing(context)) return null
        return isClockFault(context)
          ? undefined
          : `${fact}, because each peer on its path has a finger or a successor that responds`
      case 'recovered':
        return findWholeRing(context) ? null : undefined
      default:
        return undefined
    }
  },
}

const MISSING_RULES = { 'halves-the-way': { fingers: 'a peer without fingers can forward only to its successor' } }

function explainOtherOwner(
  { fact, request, at }: ComparedResult,
  { run, baseline, names }: Context,
): string | undefined {
  const owner = baseline.worldAt(baseline.to).operations.find(({ op }) => op.id === request?.op.id)?.value
  if (typeof owner !== 'string') return undefined
  const isSkipped = run.serversAt(at).some((peer) => peer.up === 'up' && !isUnsuspected(peer.context, owner))
  return isSkipped
    ? `${fact}, because ${names(owner)} did not respond, so its keys pass to the next peer that does`
    : undefined
}

/** Finds a lost message of the periodic maintenance. */
function findLostMaintenance(context: Context): Result | undefined {
  const dropped = getDropped(context)
  if (!dropped || !['check', 'about', 'found'].includes(dropped.message.type)) return undefined
  const text = `${describeLossCause(dropped, context)}, but peers repeat stabilization and finger updates periodically`
  return { kind: 'tolerated', at: dropped.at, nodes: [dropped.to], text }
}

const getRingMembers = (at: Micros, context: Context) =>
  getRunningServers(at, context).filter(({ context: peer }) => peer.hasJoined)

function describeSkipCause(
  { id, context: peer }: NodeState<State>,
  next: NodeId,
  at: Micros,
  context: Context,
): string {
  const obstacle = describeUnreachable(id, [next], at, context)
  if (obstacle) return obstacle
  if (getDriftPpm(id, at, context) > 0) return 'its fast clock makes it time out before responses arrive'

  const { links } = context.run.worldAt(at)
  const slowLink = links.find(
    ({ from, to, slowUs }) => slowUs > 0 && [id, next].every((end) => end === from || end === to),
  )
  if (slowLink) return formatSlowLink(slowLink, context)
  return isUnsuspected(peer, next)
    ? 'stabilization has not corrected its successor pointer'
    : 'it got no response in time, and takes that for a crash'
}

/** Returns the running peers whose successor is not the next running peer on the ring. */
function getSkips(at: Micros, context: Context) {
  // The peer with the fastest clock is the first to skip others, and it keeps doing so.
  const peers = getRingMembers(at, context).toSorted(
    (a, b) => getDriftPpm(b.id, at, context) - getDriftPpm(a.id, at, context),
  )
  return peers.flatMap((peer) => {
    const getDistance = (other: NodeState<State>) =>
      clockwiseDistance(peer.context.ring, getOwnId(peer.context), getOwnId(other.context))
    const [next] = peers.filter((other) => other !== peer).toSorted((a, b) => getDistance(a) - getDistance(b))
    return next && getLiveSuccessor(peer.context) !== next.id ? { peer, next: next.id } : []
  })
}

function describeWrongSuccessor(at: Micros, context: Context): string | undefined {
  const { names } = context
  const [skip] = getSkips(at, context)
  if (!skip) return undefined

  const reason = describeSkipCause(skip.peer, skip.next, at, context)
  return `the ring is inconsistent: ${names(skip.peer.id)} skips its true successor ${names(skip.next)}, because ${reason}`
}

/** Returns when the ring is closed again, after a repair or after a peer has stopped. */
function findWholeRing(context: Context): Result | undefined {
  const { run, action, isRepair, names } = context
  const stopped = action.do === 'crash' || action.do === 'pause' ? action.node : undefined
  const skip = run.notes('passesOver').find(({ values }) => values['peer'] === stopped)
  if (!isRepair && !(stopped && skip)) return undefined
  if (getRingMembers(run.to, context).length < 2) return undefined

  const text = stopped
    ? `the ring closes around ${names(stopped)}: its predecessor times out and takes the next peer from its successor list`
    : 'the ring is whole, because stabilization points each peer’s successor at the next running peer'
  const whole = findLasting(context, (at) => (describeWrongSuccessor(at, context) ? undefined : text))
  return whole && { kind: isRepair ? 'recovered' : 'tolerated', nodes: [], ...whole }
}
