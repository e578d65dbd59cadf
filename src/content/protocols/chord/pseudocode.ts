import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import type { NodeId } from '../../../core/engine/protocol.ts'
import { countLookupHops } from './definitions.ts'
import type { ChordEventOf, ChordInputEvent, ChordLookup, ChordMessage, ChordNodeState } from './definitions.ts'
import { getFingerStart, getKeyRingPoint } from './identifier-ring.ts'
import { getChordIdOfPeer, getLiveSuccessor, getOwnChordId } from './rules/lookup.ts'

/** Follows Figures 4 and 7 of the Chord paper, with recursive lookups. `n` is the peer that runs the code. */
const text = `
# Lookup (recursive variant)
n.find_successor(id)                         @ note:begins | on:find | on:answerTimeout eval:clientLookup
  if id ∈ (predecessor, n], or the sender found that n is the owner   @ eval:isOwner
    return n
  else if id ∈ (n, successor]                @ eval:successorIsOwner
    forward to successor, as the owner
  else forward to                            @ eval:isForwarded
    the closest finger that precedes id      @ eval:closestFinger rule:fingers
    or, if there is none, to successor       @ eval:fallback
  if all of these are suspected, fail        @ note:isStuck
on lookup, send an ack                       @ on:find routine
on timeout, suspect the silent peer          @ note:passesOver eval:suspects
  skip it in the finger table                @ only:fingers
  use the next successor in the list         @ eval:nextSuccessor rule:several-successors

# Stabilization
n.stabilize(), periodically                  @ on:stabiliseTimeout routine
  notify successor, ask for its predecessor  @ send:check routine
    (in the paper, notify comes after the reply)   @ routine
  if predecessor is silent for 3 periods     @ set:predecessor eval:silentPredecessor
    predecessor := nil
n.notify(n′)                                 @ on:check routine
  if predecessor is nil or n′ ∈ (predecessor, n)   @ eval:isCloserPredecessor
    predecessor := n′
  reply with the old predecessor x and the successor list
on that reply from s                         @ on:about routine
  if x ∈ (n, s) and x is not suspected       @ eval:isCloserSuccessor
    successor := x
  else successor := s                        @ note:turnsTo eval:adoptsSender
  append s’s successors to the list          @ routine rule:several-successors
n.fix_fingers(), periodically                @ on:fingersTimeout set:nextFinger routine rule:fingers
  for the next i, look up n + 2^(i−1)        @ eval:fingerStart routine
on the result, finger[i] := its owner        @ on:found | on:find set:fingers | on:fingersTimeout set:fingers | on:answerTimeout set:fingers routine only:fingers
  the entry changes                          @ eval:changedFinger

## Bookkeeping
on start, build the tables of a full ring    @ on:start routine
  (unlike in the paper, IDs are not hashes of addresses, and there is no join)   @ routine
on an ack, stop waiting for that peer        @ on:got routine
on timeout, route any overdue lookups again  @ on:answerTimeout routine
`

type Step<Type extends ChordInputEvent['type'] = ChordInputEvent['type']> = PseudocodeHandledEvent<
  ChordNodeState,
  ChordEventOf<Type>
>

const formatPeer = (state: ChordNodeState, peer: NodeId): string => `${peer} (${getChordIdOfPeer(state, peer)})`

/** Returns the client's lookup that this step routes, if any. Lookups that only refresh a finger are not explained. */
function getClientLookup({ before, event, node }: Step): ChordLookup | undefined {
  const isForClient = (lookup: ChordLookup | null) => typeof lookup?.of === 'string'
  if (event.type === 'request') {
    return {
      point: getKeyRingPoint(before.ring, event.message.key ?? ''),
      way: [node],
      asker: event.from,
      of: event.message.id,
    }
  }
  if (event.type === 'find') return isForClient(event.message.search) ? event.message.search : undefined
  return (
    before.pending.find(({ deadline, lookup }) => deadline <= event.mono && isForClient(lookup))?.lookup ?? undefined
  )
}

/** Returns the client lookup's id, and where this step sent the lookup. */
function getRoute(step: Step) {
  const { of, point: id = 0 } = getClientLookup(step) ?? {}
  for (const effect of step.effects) {
    if (effect.type !== 'send') continue
    const message = effect.params.message as ChordMessage
    if (message.type === 'response' && message.id === of && message.outcome === 'ok') return { id, isOwner: true }
    if (message.type === 'find' && message.search.of === of) return { id, to: effect.params.to, isLast: message.isLast }
  }
  return { id }
}

/** Returns the finger table entry that routed the lookup, counted from 1, or 0 if the lookup went to the successor. */
function getUsedFinger(step: Step): number {
  const { to = '' } = getRoute(step)
  return step.after.fingers.lastIndexOf(to) + 1
}

const lookupEvaluators = {
  clientLookup(step: Step): PseudocodeLineEvaluation {
    const lookup = getClientLookup(step)
    return lookup && `n is ${getOwnChordId(step.after)}, id is ${lookup.point}; hops so far: ${countLookupHops(lookup)}`
  },
  isOwner(step: Step): PseudocodeLineEvaluation {
    const { after, event } = step
    if (event.type === 'find' && event.message.isLast) return [true, `${event.from} forwarded it to its successor`]
    const { id, isOwner = false } = getRoute(step)
    if (after.predecessor === null)
      return [isOwner, after.successors.length === 0 ? 'n is the only peer' : 'predecessor is nil']
    const from = getChordIdOfPeer(after, after.predecessor.id)
    return [isOwner, `${id} ${isOwner ? '∈' : '∉'} (${from}, ${getOwnChordId(after)}]`]
  },
  successorIsOwner(step: Step): PseudocodeLineEvaluation {
    const { id, isOwner, isLast = false } = getRoute(step)
    if (isOwner) return undefined
    const successor = getLiveSuccessor(step.after)
    if (successor === undefined) return [false, 'all successors are suspected']
    return [
      isLast,
      `${id} ${isLast ? '∈' : '∉'} (${getOwnChordId(step.after)}, ${getChordIdOfPeer(step.after, successor)}]`,
    ]
  },
  isForwarded: (step: Step) => getRoute(step).isLast === false,
  closestFinger(step: Step): PseudocodeLineEvaluation {
    const [{ to = '' }, finger] = [getRoute(step), getUsedFinger(step)]
    return finger > 0 && `finger[${finger}] is ${formatPeer(step.after, to)}`
  },
  fallback: (step: Step) => getUsedFinger(step) === 0 && formatPeer(step.after, getRoute(step).to ?? ''),
  suspects: ({ before, after }: Step) =>
    after.suspected
      .slice(before.suspected.length)
      .map(({ id }) => formatPeer(after, id))
      .join(', '),
  nextSuccessor({ before, after }: Step): PseudocodeLineEvaluation {
    const successor = getLiveSuccessor(after)
    return (
      successor !== undefined &&
      successor !== getLiveSuccessor(before) &&
      `successor is now ${formatPeer(after, successor)}`
    )
  },
}

const stabilizationEvaluators = {
  silentPredecessor: ({ before }: Step) => formatPeer(before, before.predecessor?.id ?? ''),
  isCloserPredecessor({ before, after, event: { from } }: Step<'check'>): PseudocodeLineEvaluation {
    const old = before.predecessor?.id
    const values = `n′ is ${getChordIdOfPeer(before, from)}, predecessor is ${old === undefined ? 'nil' : getChordIdOfPeer(before, old)}, n is ${getOwnChordId(before)}`
    return [after.predecessor?.id !== old, values]
  },
  isCloserSuccessor({ after, event: { from, message } }: Step<'about'>): PseudocodeLineEvaluation {
    const x = message.predecessor
    if (x === null) return [false, 'x is nil']
    const suspicion = after.suspected.some(({ id }) => id === x) ? ' (suspected)' : ''
    const values = `x is ${getChordIdOfPeer(after, x)}${suspicion}, n is ${getOwnChordId(after)}, s is ${getChordIdOfPeer(after, from)}`
    return [after.successors[0] === x && x !== from, values]
  },
  adoptsSender: ({ after, event }: Step<'about'>) =>
    after.successors[0] === event.from && formatPeer(after, event.from),
  fingerStart: ({ before }: Step) =>
    `i is ${before.nextFinger + 1}, id is ${getFingerStart(before.ring, getOwnChordId(before), before.nextFinger)}`,
  changedFinger({ before, after }: Step): PseudocodeLineEvaluation {
    const index = after.fingers.findIndex((peer, i) => peer !== before.fingers[i])
    return index >= 0 && `finger[${index + 1}] is now ${formatPeer(after, after.fingers[index] ?? '')}`
  },
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'partially synchronous; a peer that misses a timeout is skipped',
    links: 'may lose, duplicate and reorder messages; a partition can split the ring for good',
    failures: 'crash-recovery; each peer needs one live peer in its successor list',
  }),
  text,
  evaluators: { ...lookupEvaluators, ...stabilizationEvaluators },
}
