import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type { DroneSwarmConfig, SwarmEventOf, SwarmInputEvent, SwarmMemberState } from './definitions.ts'

/** Orders are leases (Gray & Cheriton 1989). Elections follow §5.2 of the Raft paper, without a log. */
const text = `
# Controller
on start in term 1, the first node is the controller   @ do:startAsSwarmController
as controller, at once and periodically           @ do:broadcastDroneOrder | do:startAsSwarmController | do:becomeSwarmController routine
  send order(term) to all other nodes             @ send:order routine
on an order request, send an order now            @ do:sendOrderToReadyDrone
on an ack, count its sender                       @ do:recordDroneOrderAck routine only:acks
if no majority acks in time, step down            @ do:stepDownWithoutSwarmQuorum eval:noQuorum only:acks only:withoutOrders=elect

# Drone
on order(term)                                    @ on:order routine
  if term < currentTerm, reject it                @ note:refusesOrder eval:staleTerm rule:old-terms-are-refused
  ignore it if it is repeated or overtaken        @ do:rejectStaleDroneOrder !note:refusesOrder
  otherwise follow its sender                     @ do:acceptDroneOrder routine
    raise currentTerm to term                     @ set:disk eval:newTerm
    as a drone, renew the lease                   @ timer:expiry routine
    if not acting yet, start acting               @ note:acts
    reset the election timer                      @ timer:silence routine only:withoutOrders=elect
    send an ack                                   @ send:ack routine only:acks
when the lease expires                            @ on:expiryTimeout routine
  stop following the order                        @ do:expireDroneOrder eval:orderAge rule:orders-expire
  continue autonomously                           @ note:carriesOn only:!withoutOrders=stop,elect
while no orders arrive                            @ do:askControllerForOrders routine
  ask the last controller for an order            @ send:ready

## Election
on election timeout, as a drone                   @ do:startSwarmElection only:withoutOrders=elect
  currentTerm += 1, vote for self                 @ eval:newTerm
  send RequestVote to all other nodes             @ send:candidacy
on RequestVote, grant the vote if                 @ on:candidacy
  term ≥ currentTerm                              @ eval:termIsCurrent
  and no other candidate has this term’s vote     @ !send:newerTerm eval:voteIsFree rule:one-vote-per-term
  then currentTerm := term, vote for it, become a follower   @ do:grantSwarmVote
before sending, write votedFor to disk            @ do:grantSwarmVote | do:startSwarmElection rule:vote-is-durable
on a vote, as candidate, count it                 @ do:becomeSwarmController | do:countSwarmVote set:supporters
  require a majority of all nodes                 @ eval:hasMajority rule:majority-of-all
    become the controller                         @ do:becomeSwarmController
on a rejection with a higher term                 @ do:stepDownForNewerSwarmTerm
  currentTerm := term, step down                  @ eval:newTerm

## Other events
on start, load currentTerm and votedFor           @ do:startAsSwarmFollower routine
on a status request, respond                      @ do:reportDroneStatus
`

type Step<Type extends SwarmInputEvent['type'] = SwarmInputEvent['type']> = PseudocodeHandledEvent<
  SwarmMemberState,
  SwarmEventOf<Type>
>

const evaluators = {
  noQuorum: (step: Step) => `no majority for ${String(getNotesEmittedInStep(step, 'resigns')[0]?.['silentMs'])} ms`,
  staleTerm: ({ before, event }: Step<'order'>) => `${event.message.term} < ${before.disk.term}`,
  newTerm: ({ before, after }: Step) => `currentTerm goes from ${before.disk.term} to ${after.disk.term}`,
  orderAge: (step: Step) =>
    `the last order is ${String(getNotesEmittedInStep(step, 'stops', 'carriesOn')[0]?.['ageMs'])} ms old`,
  termIsCurrent: ({ before: { disk }, event: { message } }: Step<'candidacy'>): PseudocodeLineEvaluation => [
    message.term >= disk.term,
    `term is ${message.term}, currentTerm is ${disk.term}`,
  ],
  voteIsFree({ before: { disk }, event: { from, message }, has }: Step<'candidacy'>): PseudocodeLineEvaluation {
    const vote = message.term > disk.term ? null : disk.vote
    return [has('do:grantSwarmVote'), `votedFor is ${vote ?? 'null'}, the candidate is ${from}`]
  },
  hasMajority: ({ before: { supporters, members }, has }: Step): PseudocodeLineEvaluation => [
    has('do:becomeSwarmController'),
    `votes: ${supporters.length + 1} of ${members.length}; a majority is ${majorityOf(members.length)}`,
  ],
}

export const pseudocode: Pseudocode = {
  model: ({ withoutOrders }: DroneSwarmConfig) => ({
    timing: 'partially synchronous; leases need bounded clock drift',
    links: 'may lose, duplicate and reorder messages',
    failures:
      withoutOrders === 'elect'
        ? 'crash-recovery; an election needs a majority'
        : 'crash-recovery; only one node can give orders',
  }),
  text,
  evaluators,
}
