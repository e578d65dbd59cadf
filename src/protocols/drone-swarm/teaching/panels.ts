import {
  defineMessageCards,
  getNotesEmittedInStep,
  microsToMs,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTableCell,
  type StateTableDefinition,
  type StateTableInput,
} from '#kit'
import { isDrone, type Config, type Message, type NoteName, type On, type State } from '../member.ts'

/** Orders are leases (Gray & Cheriton 1989). Elections follow §5.2 of the Raft paper, without a log. */
const text = `
# Controller
on start in term 1, the first node is the controller   @ do:startAsController
as controller, at once and periodically           @ do:broadcastOrder | do:startAsController | do:becomeController routine
  send order(term) to all other nodes             @ send:order routine
on an order request, send an order now            @ do:sendOrder
on an ack, count its sender                       @ do:countAck routine only:acks
if no majority acks in time, step down            @ do:stepDownWithoutQuorum show:noQuorum only:acks only:withoutOrders=elect

# Drone
on order(term)                                    @ on:order routine
  if term < currentTerm, reject it: reply with currentTerm   @ note:refusesOrder show:staleTerm rule:old-terms-are-refused
  ignore it if it is repeated or overtaken        @ do:rejectOrder !note:refusesOrder
  otherwise follow its sender                     @ do:acceptOrder routine
    if term > currentTerm, currentTerm := term, votedFor := null   @ set:disk show:newTerm
    as a drone, renew the lease                   @ timer:expiry routine
    if not acting yet, start acting               @ note:acts
    reset the election timer                      @ timer:silence routine only:withoutOrders=elect
    send an ack                                   @ send:ack routine only:acks
when the lease expires                            @ on:expiryTimeout routine
  stop following the order                        @ do:expireOrder show:orderAge rule:orders-expire
  continue autonomously                           @ note:carriesOn only:!withoutOrders=stop,elect
while no orders arrive                            @ do:askForOrder routine
  ask the last controller for an order            @ send:ready

## Election
on election timeout, as a drone                   @ do:startElection only:withoutOrders=elect
  currentTerm += 1, vote for self                 @ show:newTerm
  reset the election timer
  send RequestVote to all other nodes             @ send:candidacy
on RequestVote, grant the vote if                 @ on:candidacy
  term ≥ currentTerm                              @ line:termIsCurrent
  and no other candidate has this term’s vote     @ check:one-vote-per-term
  then currentTerm := term, votedFor := the candidate, become a follower   @ do:grantVote
    send the vote, reset the election timer
  if term < currentTerm, reply with currentTerm        @ send:newerTerm
before sending, write currentTerm and votedFor to disk @ do:grantVote | do:startElection rule:vote-is-durable
on a new vote for currentTerm, as candidate, count it  @ do:becomeController | do:countVote set:supporters
  require a majority of all nodes                 @ check:majority-of-all
    become the controller                         @ do:becomeController
on a rejection with a higher term                 @ do:adoptTerm
  currentTerm := term, votedFor := null, step down     @ show:newTerm

## Other events
on start, load currentTerm and votedFor           @ do:startAsFollower routine
on a status request, respond                      @ do:reportStatus
`

type Step<Type = string> = PseudocodeHandledEvent<State, On<Type>, NoteName>

const values = {
  noQuorum: (step: Step) => `no majority for ${String(getNotesEmittedInStep(step, 'resigns')[0]?.['silentMs'])} ms`,
  staleTerm: ({ before, event }: Step<'order'>) => `${event.message.term} < ${before.disk.term}`,
  newTerm: ({ before, after }: Step) => `currentTerm goes from ${before.disk.term} to ${after.disk.term}`,
  orderAge: (step: Step) =>
    `the last order is ${String(getNotesEmittedInStep(step, 'stops', 'carriesOn')[0]?.['ageMs'])} ms old`,
}

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: ({ withoutOrders }: Config) => ({
    timing: 'partially synchronous; leases need bounded clock drift',
    links: 'may lose, duplicate and reorder messages',
    failures:
      withoutOrders === 'elect'
        ? 'crash-recovery; an election needs a majority'
        : 'crash-recovery; only one node can give orders',
  }),
  text,
  values,
}

/** Shows when a drone's lease ends, on the drone's own clock. */
function getLeaseCell(member: State): StateTableCell | string {
  const { order, isActing } = member
  if (order === null || !isDrone(member)) return '–'
  return { text: `${(microsToMs(order.expiresAt) / 1000).toFixed(1)} s`, status: isActing ? 'confirmed' : 'out' }
}

export const stateTables: StateTableDefinition = {
  tables({ servers, config }: StateTableInput<State, Config>) {
    const hasElections = config.withoutOrders === 'elect' || servers.some(({ context }) => context.disk.term > 1)
    return [
      {
        title: 'Orders',
        columns: [...(hasElections ? ['term', 'votedFor'] : []), 'last order', 'lease ends'].map((label) => ({
          label,
        })),
        rows: servers.map(({ id, context }) => {
          const { disk, order } = context
          const election = hasElections ? [String(disk.term), disk.vote ?? '–'] : []
          return {
            label: id,
            cells: [...election, order ? `#${order.round} ${order.from}` : '–', getLeaseCell(context)],
          }
        }),
        legend: { confirmed: 'following the order', out: 'no longer following it' },
      },
    ]
  },
  messageFields: defineMessageCards<Message>({
    order: ({ term, round, givenAt }) => ({ term, number: round, 'sent at': `${Math.round(microsToMs(givenAt))} ms` }),
  }),
}
