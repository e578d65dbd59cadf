import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { countMerchantConfirmations } from './attack-rules.ts'
import { getChainTip } from './block-tree.ts'
import type { MinerState, NakamotoConfig, NakamotoEventOf } from './definitions.ts'
import { formatHashPower } from './view.ts'

/** The honest miner follows Nakamoto's §5. */
const text = `
# Honest miner
to pay, broadcast TX(coin, payee)           @ do:sendCoinPayment eval:payment
on TX                                       @ on:tx
  if neither pool nor chain spends its coin   @ eval:isUnspent
    add it to the pool
search for a proof of work                  @ do:startMiningTimer eval:hashPower routine
on finding a proof of work                  @ do:broadcastNewBlock
  b := a block on the tip, with the pool    @ eval:newBlock
  tip := b; broadcast BLOCK(b)
on BLOCK(b)                                 @ on:block
  if b is known, ignore it                  @ if:isKnownBlock
  if its parent is unknown                  @ else:isKnownBlock eval:lacksParent
    keep b; send GET-BLOCK to the sender    @ eval:missing
  otherwise, for b and its kept descendants   @ do:validateAndChooseChain
    reject a block that spends a coin twice   @ note:rejectsBlock eval:rejected rule:validate-blocks
    if it is higher than the tip            @ eval:isHigher
      if it extends the chain, tip := it    @ eval:extends
      otherwise switch to its branch        @ eval:switches rule:longest-chain
    in a tie, keep the first block seen     @ note:keepsFirstSeen
    but take an attacker’s with probability γ   @ note:takesAttackersBlock only:gamma
on GET-BLOCK(id), send that block           @ on:getBlock eval:requested

# Payments
on a switch, payments return to the pool    @ note:resendsPayment | note:paymentUnconfirmed | note:paymentLost
  the payer broadcasts its TX again         @ note:resendsPayment
  unless the new chain spends the coin      @ note:paymentLost eval:lost
accept a payment with z confirmations       @ note:acceptsPayment eval:accepted

## Attacker: private branch
on a new strategy, drop the private branch  @ on:strategyChange eval:strategy
on finding a proof of work, withhold the block   @ do:withholdNewBlock eval:withheld
  in a double spend, pay the coin to itself   @ note:withholdsRefund eval:refund
on a command, publish the withheld blocks   @ do:publishWithheldBlocks | do:rejectPublishCommand eval:published

## Attacker: double spending
after the first private block, pay the merchant   @ do:payMerchant eval:payment
after each block                            @ in:mining.racing on:block | in:mining.racing on:miningTimeout
  if the payment has z confirmations and the private branch is longer   @ eval:canReverse
    publish the private branch              @ eval:published
  if it is too far behind, give up          @ else:canReverseAcceptedPayment eval:isTooFarBehind

## Attacker: selfish mining
when the public chain grows                 @ if:isPrivateBranchBehind | if:isPrivateBranchTied | if:hasPrivateLeadShrunkToOne | if:hasPrivateLeadShrunk eval:lead
  if behind, adopt the public chain         @ if:isPrivateBranchBehind
  if level, publish to create a tie         @ do:publishBranchToTie eval:published
  if one ahead, publish all and win         @ do:publishBranchToWin eval:published
  if further ahead, publish up to the public height   @ do:publishBlocksToMatchHeight eval:published
on finding a block in a tie, publish it     @ do:winTieWithNewBlock eval:published

## Attacker: invalid blocks
broadcast a block that spends a coin twice  @ do:broadcastInvalidBlock
`

type Step<Type extends 'block' | 'tx' | 'getBlock' | 'strategyChange' = 'block'> = PseudocodeHandledEvent<
  MinerState,
  NakamotoEventOf<Type>
>
type NoteValues = ReturnType<typeof getNotesEmittedInStep>[number]

/** Creates an evaluator whose line runs only if the step emitted one of these notes. */
const fromNote =
  (names: string, describe: (values: NoteValues, step: Step) => string) =>
  (step: Step): string | undefined =>
    getNotesEmittedInStep(step, ...names.split(' '))
      .map((values) => describe(values, step))
      .join('; ') || undefined

const CHAIN_NOTES =
  'extendsChain reorganizes keepsFirstSeen takesAttackersBlock ignoresShorter ignoresLonger tracksPublicChain'

/** Returns the heights that an attacker compared: after the step's new block, but before it published or gave up. */
function getComparedHeights(step: Step) {
  const { before, has } = step
  const received = getNotesEmittedInStep(step, 'tracksPublicChain').map(({ block }) => Number.parseInt(`${block}`, 10))
  const own = (before.privateTip?.height ?? 0) + Number(has('do:withholdNewBlock'))
  const height = Math.max(getChainTip(before.disk).height, ...received)
  return { own, height, text: `private height ${own}, public height ${height}` }
}

const evaluators = {
  payment: fromNote('pays', ({ coin, to }) => `coin ${coin} to ${to}`),
  isUnspent: ({ has, event }: Step<'tx'>): PseudocodeLineEvaluation => [
    has('if:isCoinUnspent'),
    `coin ${event.message.payment.coin}`,
  ],
  hashPower: ({ after }: Step) => `with ${formatHashPower(after)} of the hash power`,
  newBlock: fromNote(
    'findsBlock findsBlockWithPayments',
    ({ block, parent, payments = 'no payments' }) => `${block} on block ${parent}, ${payments}`,
  ),
  lacksParent: ({ has, event: { message } }: Step): PseudocodeLineEvaluation => [
    has('if:isOrphanBlock'),
    `the parent of ${message.block.id} is block ${message.block.parent}`,
  ],
  missing: fromNote('requestsParent', ({ missing, from }) => `GET-BLOCK(${missing}) to ${from}`),
  rejected: fromNote('rejectsBlock', ({ block, coin }) => `coin ${coin} in ${block}`),
  isHigher(step: Step): PseudocodeLineEvaluation {
    const [values] = getNotesEmittedInStep(step, ...CHAIN_NOTES.split(' '))
    if (!values) return false
    const [height, tip] = [Number.parseInt(`${values['block']}`, 10), getChainTip(step.before.disk)]
    return [height > tip.height, `${values['block']} has height ${height}, the tip has ${tip.height}`]
  },
  extends: fromNote('extendsChain', ({ block }) => `tip is ${block}`),
  switches: fromNote('reorganizes', ({ block, removed }) => `tip is ${block}, ${removed} abandoned`),
  requested: ({ has, event }: Step<'getBlock'>): PseudocodeLineEvaluation => [has('send:block'), event.message.id],
  lost: fromNote('paymentLost', ({ coin, to }) => `it pays coin ${coin} to ${to}`),
  accepted: fromNote(
    'acceptsPayment',
    ({ coin, confirmations }, { event }) => `coin ${coin} has ${confirmations}, z is ${event.config.confirmations}`,
  ),
  strategy: ({ event }: Step<'strategyChange'>) => event.strategy,
  withheld: fromNote('withholdsBlock withholdsRefund', ({ block }) => `${block}`),
  refund: fromNote('withholdsRefund', ({ coin }) => `coin ${coin}`),
  published: fromNote(
    'publishes publishesDoubleSpend publishesToTie publishesToWin publishesToMatch winsTie hasNothingToPublish',
    ({ blocks = 'there are none' }) => `${blocks}`,
  ),
  canReverse(step: Step): PseudocodeLineEvaluation {
    const [published] = getNotesEmittedInStep(step, 'publishesDoubleSpend')
    const count = published
      ? Number.parseInt(`${published['confirmations']}`, 10)
      : countMerchantConfirmations({ ...step.before, disk: step.after.disk })
    return [published !== undefined, `${count} of ${step.event.config.confirmations}; ${getComparedHeights(step).text}`]
  },
  isTooFarBehind(step: Step): PseudocodeLineEvaluation {
    const { own, height } = getComparedHeights(step)
    return [
      step.has('if:isAttackerTooFarBehind'),
      `${Math.max(0, height - own)} behind, the limit is ${step.event.config.giveUpDeficit}`,
    ]
  },
  lead: (step: Step) => getComparedHeights(step).text,
}

export const pseudocode: Pseudocode = {
  model: ({ blockIntervalMs }: NakamotoConfig) => ({
    timing: `synchronous: a message takes at most the mean block interval, ${blockIntervalMs} ms; the shorter the delay, the fewer forks`,
    links: 'between every pair of miners, so blocks are not relayed; they may duplicate and reorder messages',
    failures: 'Byzantine or crashed miners with less than half of the hash power; proof of work cannot be forged',
  }),
  text,
  evaluators,
}
