import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { getKnownSwimPeers, getSwimEntry, getSwimMessageUpdates, isSwimNeighbor } from './definitions.ts'
import type { SwimConfig, SwimEventOf, SwimInputEvent, SwimMemberStatus, SwimNodeState } from './definitions.ts'

/** Follows §3.1 and §4 of the SWIM paper. */
const text = `
# Failure detector
every protocol period                        @ on:periodTimeout routine
  if the last ping got no ack                @ eval:unacked
    mark its target suspect                  @ note:suspects rule:suspect-first
    mark its target dead                     @ note:buries only:!suspect-first
  ping the next member, round-robin          @ send:ping eval:nextTarget routine
    (a round includes one dead member, unlike in the paper)   @ eval:isTargetDead only:!deathIsFinal
on ping, send an ack                         @ on:ping routine
on ping timeout                              @ do:sendPingReqs routine
  send ping-req(target) to k members         @ send:pingReq eval:helpers only:helpers
on ping-req(target), ping the target         @ on:pingReq send:ping eval:requestedTarget
on ack                                       @ on:ack routine
  from the target: the probe succeeds        @ if:isAckForProbeTarget eval:isDirectAck routine
  relayed by a helper: it succeeds too       @ if:isAckForProbeTarget eval:relayedAck
  for a ping-req: relay the ack              @ send:ack eval:asker
on suspicion timeout                         @ note:gaveUp
  mark the suspect dead                      @ eval:confirmed

# Dissemination
piggyback the least-sent updates on every message   @ send:ping | send:ack | send:pingReq eval:piggybacked routine
on an update about another member            @ on:ping | on:ack | on:pingReq eval:hasUpdate routine
  if its incarnation is higher, or equal and dead > suspect > alive   @ eval:overrides only:!deathIsFinal
    store the update, and gossip it
    (in the paper, dead is final)            @ eval:revives
  if it overrides the entry: dead is final, then the higher incarnation wins, then suspect > alive   @ eval:overrides only:deathIsFinal
    store the update, and gossip it
on a new accusation against this member      @ note:objects eval:accusation
  raise incarnation, gossip alive            @ eval:refuted

## Joining
on start, list the initial members as alive  @ on:start routine
on hearing of a new member, add it           @ note:joins | note:heardOfNew
on joining, copy another member’s list       @ set:hasList only:listOnJoin

## Sparse networks (not in the paper)
probe, ask and time out only neighbors       @ on:periodTimeout eval:neighbors routine
ignore a ping-req for a non-neighbor         @ on:pingReq !send:ping eval:unreachableTarget
with each ack, send all changed entries      @ on:ping eval:isSparse routine

## Requests
on Suspect, treat a neighbor as if its probe had failed   @ note:accuses eval:accused
on a client request, count the members       @ on:request
`

type Step<Type extends SwimInputEvent['type'] = SwimInputEvent['type']> = PseudocodeHandledEvent<
  SwimNodeState,
  SwimEventOf<Type>
>
type ProbeStep = Step<'ping' | 'pingReq' | 'ack'>

const formatStatus = ({ is, life }: SwimMemberStatus): string => `${is}, inc ${life}`

const getSends = ({ effects }: Step) => effects.flatMap((effect) => (effect.type === 'send' ? [effect.params] : []))

/** Returns the received update to explain: the first one that was stored, or else the first about a known member. */
function findUpdate({ before, after, event }: ProbeStep) {
  if (event.config.deathIsFinal && getSwimEntry(before, event.from)?.is === 'dead') return undefined
  const updates = getSwimMessageUpdates(event.message).flatMap((update) => {
    const [old, now] = [getSwimEntry(before, update.about), getSwimEntry(after, update.about)]
    return old ? [{ update, old, isStored: now !== old && now?.is === update.is && now.life === update.life }] : []
  })
  return updates.find(({ isStored }) => isStored) ?? updates[0]
}

const evaluators = {
  unacked: ({ before }: Step) => {
    if (before.target === null) return undefined
    const is = getSwimEntry(before, before.target)?.is
    return `no ack from ${before.target}${is === 'alive' ? '' : `, which is already ${is}`}`
  },
  nextTarget: ({ after }: Step) => `the target is ${after.target}`,
  isTargetDead: ({ after }: Step) => getSwimEntry(after, after.target ?? '')?.is === 'dead',
  helpers: (step: Step) =>
    `target ${step.before.target}; sent to ${getSends(step)
      .map(({ to }) => to)
      .join(', ')}`,
  requestedTarget: ({ event }: Step<'pingReq'>) => `${event.from} asks about ${event.message.target}`,
  isDirectAck: ({ event }: Step<'ack'>) => event.from === event.message.of,
  relayedAck: ({ event: { from, message } }: Step<'ack'>) => from !== message.of && `${from} reached ${message.of}`,
  asker: ({ event: { message } }: Step<'ack'>) => `from ${message.of} to ${message.asker}`,
  confirmed: (step: Step) =>
    getNotesEmittedInStep(step, 'gaveUp')
      .map(({ peer, waitedMs }) => `no refutation from ${peer} for ${waitedMs} ms`)
      .join('; '),
  piggybacked(step: Step): PseudocodeLineEvaluation {
    const { news = [] } = (getSends(step)[0]?.message ?? {}) as Partial<ProbeStep['event']['message']>
    return news.length > 0 && news.map(({ about, is }) => `${about} ${is}`).join(', ')
  },
  hasUpdate: (step: ProbeStep) => findUpdate(step) !== undefined,
  overrides(step: ProbeStep): PseudocodeLineEvaluation {
    const found = findUpdate(step)
    if (!found) return undefined
    const { update, old, isStored } = found
    return [isStored, `${update.about}: received ${formatStatus(update)}; had ${formatStatus(old)}`]
  },
  revives(step: ProbeStep): PseudocodeLineEvaluation {
    const found = findUpdate(step)
    return found?.old.is === 'dead' && found.update.is !== 'dead'
  },
  accusation(step: ProbeStep): PseudocodeLineEvaluation {
    const update = getSwimMessageUpdates(step.event.message).findLast(
      ({ about, is, life }) => about === step.node && is !== 'alive' && life === step.after.incarnation - 1,
    )
    return update ? `${step.node} is ${formatStatus(update)}` : true
  },
  refuted: ({ before, after }: Step) => `incarnation goes from ${before.incarnation} to ${after.incarnation}`,
  neighbors: ({ before }: Step) =>
    before.neighbors && `neighbors: ${getKnownSwimPeers(before).filter((id) => isSwimNeighbor(before, id)).length}`,
  unreachableTarget: ({ node, event }: Step<'pingReq'>) => `${node} has no link to ${event.message.target}`,
  isSparse: ({ before }: Step) => before.neighbors !== undefined,
  accused: (step: Step) =>
    getNotesEmittedInStep(step, 'accuses')
      .map(({ peer, what }) => `${peer} is now ${what}`)
      .join(),
}

export const pseudocode: Pseudocode = {
  model: ({ deathIsFinal }: SwimConfig) => ({
    timing: 'asynchronous, so a live member can be declared dead',
    links: 'may lose, duplicate and reorder messages',
    failures: deathIsFinal ? 'crash-stop' : 'crash-recovery',
  }),
  text,
  evaluators,
}
