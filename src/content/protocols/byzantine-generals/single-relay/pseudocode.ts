import type { PseudocodeLineEvaluation, PseudocodeHandledEvent } from '../../../../core/engine/pseudocode-types.ts'
import { getBattlePlan, isAttackRetreatTie } from './definitions.ts'
import type { SingleRelayEventOf, SingleRelayState } from './definitions.ts'

/** Follows the oral messages algorithm OM(m) in §3 of the paper, for m = 1. */
export const relayGeneralsPseudocodeText = `
# Round 1: the commander’s order
commander, on a request for the order v           @ do:sendOrderToLieutenants eval:decision only:algorithm=relay
  send v to every lieutenant

# Round 2: relaying, OM(0)
lieutenant i, on the commander’s order            @ on:order set:receivedOrders only:algorithm=relay
  v[i] := the order                               @ eval:received
  relay v[i] to every other lieutenant            @ send:report
lieutenant i, on a relay from j                   @ on:report set:receivedOrders only:algorithm=relay
  v[j] := the relayed order                       @ eval:received

# Decision
lieutenant i, on each new value                   @ set:receivedOrders only:algorithm=relay
  if it has all n − 1 values                      @ eval:hasAllValues
    if one order has a majority, follow it        @ eval:hasMajority
    otherwise retreat                             @ note:cannotTell only:tie=retreat
    otherwise follow v[i]                         @ note:believes eval:decision only:tie=obey

## Several orders
on a message about a newer order, forget the previous values   @ !in:singleRelay.commander set:number eval:newerOrder only:algorithm=relay
ignore a repeated message, or one about an older order   @ on:order !set:receivedOrders | on:report !set:receivedOrders only:algorithm=relay
lieutenant, redirect a request to the commander   @ do:redirectToCommandingGeneral only:algorithm=relay
`

type Step = PseudocodeHandledEvent<SingleRelayState, SingleRelayEventOf<'order' | 'report'>>

export const relayGeneralsPseudocodeEvaluators = {
  decision: ({ after }: Step) => `${after.decision}`,
  received: ({ node, event: { from, message } }: Step) =>
    `v[${message.type === 'order' ? node : from}] = ${getBattlePlan(message)}`,
  hasAllValues({ after: { members, receivedOrders }, node }: Step): PseudocodeLineEvaluation {
    const missing = members.filter((id) => id !== node && receivedOrders[id] === undefined)
    const names = missing.length > 0 && missing.length <= 3 ? `; waiting for ${missing.join(', ')}` : ''
    return [missing.length === 0, `${members.length - 1 - missing.length} of ${members.length - 1}${names}`]
  },
  hasMajority({ after }: Step): PseudocodeLineEvaluation {
    const count = (plan: string) => Object.values(after.receivedOrders).filter((other) => other === plan).length
    const isTie = isAttackRetreatTie(after)
    return [
      !isTie,
      `${count('attack')} for attack, ${count('retreat')} for retreat: ${isTie ? 'a tie' : after.decision}`,
    ]
  },
  newerOrder: ({ before, after }: Step) => before.number > 0 && `order ${after.number} replaces order ${before.number}`,
}
