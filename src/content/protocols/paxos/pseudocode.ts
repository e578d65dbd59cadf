import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { findHighestReportedProposal } from './definitions.ts'
import type { PaxosEventOf, PaxosInputEvent, PaxosProposal, PaxosServer } from './definitions.ts'

/** Follows §2.2 and §2.3 of "Paxos Made Simple". */
const text = `
# Phase 1: Prepare
proposer, on a request or a timeout               @ do:sendPaxosPrepare eval:wanted
  pick a unique n above all seen so far           @ eval:number
  send Prepare(n) to all acceptors
  its own acceptor promises at once
acceptor, on Prepare(n)                           @ on:prepare
  if n ≥ promised (the paper has >)               @ eval:keepsPromise rule:keep-promises
    raise promised to n                           @ eval:promised
    reply Promise(n, accepted)                    @ eval:reported
  otherwise reply Nack(n, promised)               @ send:refuse

# Phase 2: Accept
proposer, on a new Promise for n                  @ do:handlePromise set:promises | do:sendAccept
  if a majority has promised                      @ eval:promiseMajority rule:ask-a-majority
    v := the value that it wants                  @ do:sendAccept eval:wanted
    if any promise reports a proposal, v := the highest-numbered one’s value   @ do:sendAccept eval:adopted rule:adopt-accepted
    send Accept(n, v) to all acceptors            @ do:sendAccept eval:sent
acceptor, on Accept(n, v)                         @ on:accept
  if n ≥ promised                                 @ eval:keepsPromise rule:keep-promises
    accepted := (n, v), raise promised            @ eval:accepted
    reply Accepted(n)
  otherwise reply Nack(n, promised)               @ send:refuse
proposer, on Nack, wait for the timeout           @ do:handleProposalNack eval:nacked
acceptor, before sending anything                  @ set:disk
  write promised and accepted to disk             @ rule:promise-is-durable

# Learning the chosen value
proposer, on a new Accepted(n)                    @ do:recordAcceptedReply set:acceptedBy | do:announceChosenValue
  if a majority has accepted                      @ eval:acceptMajority rule:ask-a-majority
    v is chosen: send Chosen(v) to all            @ do:announceChosenValue eval:chosen
    respond to the client with v                  @ do:announceChosenValue send:response
learner, on Chosen(v), learn v                    @ do:learnChosenValue eval:chosen
  stop proposing, respond with v                  @ send:response

## Later requests
on a request while proposing, wait for the chosen value   @ do:addClientToProposal
on a request after learning v, respond with v     @ do:respondWithChosenValue eval:chosen
`

type Step<Type extends PaxosInputEvent['type'] = PaxosInputEvent['type']> = PseudocodeHandledEvent<
  PaxosServer,
  PaxosEventOf<Type>
>

const formatProposal = (proposal: PaxosProposal | null): string =>
  proposal ? `(${proposal.n}, ${String(proposal.value)})` : 'none'

function testMajority(ids: readonly string[], { members: { length } }: PaxosServer): PseudocodeLineEvaluation {
  const names = ids.length > 5 ? '' : `${ids.join(', ')}: `
  return [ids.length >= majorityOf(length), `${names}${ids.length} of ${length}; a majority is ${majorityOf(length)}`]
}

const evaluators = {
  wanted: ({ node, after }: Step) => `${node} wants ${String(after.preferredValue)}`,
  number: ({ before, after }: Step) => `n = ${after.highestSeen}; the highest seen was ${before.highestSeen}`,
  keepsPromise({ before: { disk }, event: { message } }: Step<'prepare' | 'accept'>): PseudocodeLineEvaluation {
    const { n } = message.type === 'prepare' ? message : message.proposal
    return [n >= disk.promised, `n is ${n}, promised is ${disk.promised}`]
  },
  promised: ({ before, after }: Step) =>
    after.disk.promised > before.disk.promised &&
    `promised goes from ${before.disk.promised} to ${after.disk.promised}`,
  reported: ({ after }: Step) => `accepted is ${formatProposal(after.disk.accepted)}`,
  promiseMajority: ({ after }: Step) =>
    testMajority(
      after.promises.map(({ from }) => from),
      after,
    ),
  adopted({ after }: Step): PseudocodeLineEvaluation {
    const highest = findHighestReportedProposal(after)
    if (!highest) return [false, 'no promise reports an accepted proposal']
    const value = String(highest.value)
    return [true, `${highest.from} accepted ${formatProposal(highest)}, which may be chosen, so v := ${value}`]
  },
  sent({ node, after: { proposal, acceptedBy, disk } }: Step) {
    const own = acceptedBy.includes(node) ? 'accepts at once' : `has promised ${disk.promised} and rejects it`
    return `${proposal ? `Accept${formatProposal(proposal)}; ` : ''}its own acceptor ${own}`
  },
  accepted: ({ after }: Step) => `accepted is now ${formatProposal(after.disk.accepted)}`,
  nacked: ({ event: { from, message } }: Step<'refuse'>) =>
    `${from} rejected ${message.n}, having promised ${message.promised}`,
  acceptMajority: ({ after }: Step) => testMajority(after.acceptedBy, after),
  chosen: ({ after }: Step) => `v = ${String(after.chosen?.value)}`,
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'asynchronous; progress needs a period with only one proposer',
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery; progress needs a majority',
  }),
  text,
  evaluators,
}
