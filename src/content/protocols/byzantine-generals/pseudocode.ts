import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep, getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import {
  formatSignedOrder,
  type GeneralsConfig,
  type GeneralsEventOf,
  type ByzantineGeneralState,
} from './definitions.ts'
import {
  countBattlePlans,
  formatRelayPath,
  listOralTreeValues,
  listOralVertexVotes,
  type BattlePlan,
} from './oral-message-tree.ts'
import { hasSignedOrder, hasOrderForRelayPath, isLastRelayRound } from './rules.ts'

/** Follows §3 and §4 of the paper. The recursion of OM(m) is unrolled into rounds, with the path in each message. */
const text = `
# Commander C
in round 1, with the order v                     @ do:sendCommanderOrder eval:order
  send ORDER(C, v) to every lieutenant           @ only:algorithm=oral
  sign v; send v:C to every lieutenant           @ only:algorithm=signed

# Lieutenant i in OM(m)
on ORDER(path, v) in its round                   @ on:order else:isBattleOrderLate only:algorithm=oral
  if val[path] is not set                        @ eval:isNewPath
    val[path] := v                               @ eval:storedValue
at the end of round r                            @ on:roundTimeout do:assumeRetreatForMissingOrders eval:endedRound only:algorithm=oral
  for each missing path of length r: val[path] := retreat   @ eval:missingPaths
  if r ≤ m, for each path of length r            @ eval:isRelayRound
    send ORDER(path→i, val[path]) to every lieutenant not on path→i   @ eval:sentOrders
  otherwise decide                               @ do:decideByTreeMajority eval:order
    result(C), which recurses over the tree      @ rule:majority-at-every-level
    the majority of all values in val            @ eval:allVotes only:!majority-at-every-level
result(path)                                     @ do:decideByTreeMajority only:algorithm=oral only:majority-at-every-level
  if path has length m + 1: val[path]
  otherwise the majority of val[path] and result(path→j), for each lieutenant j ≠ i not on path   @ eval:rootVotes
  without a majority: retreat                    @ note:findsNoMajority

# Lieutenant i in SM(m)
on v:C:j₁:…:jₖ by the end of round k + 1         @ on:order else:isBattleOrderLate eval:signedOrder only:algorithm=signed
  every signature is genuine (A4)                @ rule:unforgeable-signatures
  if v is not in V                               @ eval:isNewOrder
    add v to V                                   @ eval:orderSet
at the end of round r                            @ do:relaySignedOrders | do:decideBySignedOrders eval:endedRound only:algorithm=signed
  if r ≤ m, for each order added to V with r signatures   @ eval:isRelayRound
    sign it; send it to every lieutenant that has not signed it   @ eval:sentOrders
  otherwise decide choice(V)                     @ do:decideBySignedOrders eval:orderSet
    if V = {v}: v                                @ note:obeysSigned eval:order
    otherwise retreat                            @ !note:obeysSigned

## Other events
discard an ORDER that arrives after its round    @ note:discardsLate
discard an ORDER unless its path leads from C to its sender   @ note:discardsMalformed
before round 1, C can choose v; the default is attack   @ on:op
start round 1 at the agreed time                 @ do:awaitFirstGeneralsRound | do:startNextGeneralsRound eval:isFirstRound routine
after a crash, take no further part              @ do:abstainAsRestartedGeneral
`

type Step = PseudocodeHandledEvent<ByzantineGeneralState, GeneralsEventOf<'order'>>

function formatVotes(votes: readonly BattlePlan[]): string {
  const { attack, retreat } = countBattlePlans(votes)
  return `${attack} for attack, ${retreat} for retreat`
}

const formatOrderSet = ({ signedOrders }: ByzantineGeneralState): string =>
  `V = {${signedOrders.map(({ value }) => value).join(', ')}}`

const evaluators = {
  order: ({ after }: Step) => `${after.decision}`,
  isNewPath: ({ before, event }: Step): PseudocodeLineEvaluation => [
    !hasOrderForRelayPath(before, event),
    `path = ${formatRelayPath(event.message.path)}`,
  ],
  storedValue: ({ event: { message } }: Step) => message.value,
  isFirstRound: ({ before }: Step) => before.round === 0,
  endedRound: ({ before }: Step) => before.round > 0 && `r = ${before.round}`,
  missingPaths: (step: Step) => getNotesEmittedInStep(step, 'assumesRetreat').map(({ paths }) => `${paths}`)[0],
  isRelayRound: ({ before, event }: Step): PseudocodeLineEvaluation => [
    !isLastRelayRound(before, event),
    `r = ${before.round}, m = ${event.config.m}`,
  ],
  sentOrders(step: Step) {
    const { length } = getMessagesSentInStep(step, 'order')
    return length > 0 && `${length} ${length === 1 ? 'message' : 'messages'}`
  },
  rootVotes: ({ after: { tree, commander } }: Step) =>
    tree.majority && `for the path ${commander}: ${formatVotes(listOralVertexVotes(tree))}`,
  allVotes: ({ after }: Step) => formatVotes(listOralTreeValues(after.tree)),
  signedOrder: ({ event }: Step) => formatSignedOrder(event.message),
  isNewOrder: ({ before, event }: Step): PseudocodeLineEvaluation => [
    !hasSignedOrder(before, event),
    formatOrderSet(before),
  ],
  orderSet: ({ after }: Step) => formatOrderSet(after),
}

function describeModel({ algorithm, m, roundMs }: GeneralsConfig): ReturnType<Pseudocode['model']> {
  const links = 'reliable; the receiver knows the sender, but messages are not signed'
  const timing = `synchronous; ${m === 0 ? 'one round' : `m + 1 = ${m + 1} rounds`} of ${roundMs} ms`
  const traitors = ['no traitor', 'one traitor'][m] ?? `${m} traitors`
  const among = algorithm === 'oral' && m > 0 ? ` among n ≥ ${3 * m + 1} generals` : ''
  return {
    timing,
    links: algorithm === 'oral' ? links : 'reliable; messages are signed, and any general can verify a signature',
    failures: `Byzantine; ${algorithm === 'oral' ? 'OM' : 'SM'}(${m}) tolerates ${traitors}${among}; a crashed general counts as a traitor`,
  }
}

export const pseudocode: Pseudocode = { model: describeModel, text, evaluators }
