import {
  defineMessageCards,
  getNotesEmittedInStep,
  type Notation,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableDefinition,
  type StateTableInput,
} from '#kit'
import { formatPayments, getMiningTip } from '../block-tree.ts'
import type { Config, Message, NoteName, On, State } from '../miner.ts'
import { formatHashPower } from '../protocol.ts'

/** The honest miner follows Nakamoto's §5. */
const listing = `
# Honest miner
to pay, add TX(coin, payee) to the pool and broadcast it   @ do:pay show:payment
check the signature of every TX, and the proof of work of every BLOCK   @ line:verifies routine
on TX                                       @ on:tx
  if neither pool nor chain spends its coin   @ line:isUnspent
    add it to the pool
search for a proof of work                  @ do:startMiningTimer show:hashPower routine
on finding a proof of work                  @ do:broadcastNewBlock
  b := a block on the tip, with the pool    @ show:newBlock
  tip := b; empty the pool
  broadcast BLOCK(b)
on BLOCK(b)                                 @ on:block
  if b is known, ignore it                  @ if:isKnownBlock
  if its parent is unknown                  @ line:isOrphan
    keep b; send GET-BLOCK to the sender    @ show:missing
  otherwise, for b and its kept descendants   @ do:receiveBlock
    reject a block if its branch spends a coin twice       @ note:rejectsBlock show:rejected rule:validate-blocks
    add the accepted blocks to the tree                    @ set:disk
    if the highest one is above the tip                    @ line:isHigher
      if it extends the chain, tip := it    @ note:extendsChain show:extends
      otherwise switch to its branch        @ note:reorganizes show:switches rule:longest-chain
    in a tie, keep the first block seen     @ note:keepsFirstSeen
    but take an attacker’s with probability γ   @ note:takesAttackersBlock only:gamma
on GET-BLOCK(id), send that block           @ on:getBlock line:hasBlock

# Payments
when the tip changes, remove spent coins from the pool     @ note:extendsChain | note:reorganizes | note:takesAttackersBlock
on a switch, for each abandoned payment                    @ note:resendsPayment | note:paymentUnconfirmed | note:paymentLost
  if its coin is unspent, return it to the pool            @ note:resendsPayment | note:paymentUnconfirmed
    the payer broadcasts its TX again                      @ note:resendsPayment
  if the new chain pays the coin to another miner, the payee has lost it   @ note:paymentLost show:lost
as payee, accept a payment with at least z confirmations   @ note:acceptsPayment show:accepted

## Attacker: private branch
on a new strategy, drop the private branch  @ on:strategyChange show:strategy
on finding a proof of work, withhold the block   @ do:withholdNewBlock show:withheld
  in a double spend, pay the coin to itself   @ note:withholdsRefund show:refund
on a command, publish the withheld blocks   @ do:publishWithheldBlocks | do:rejectPublishCommand show:published

## Attacker: double spending
after the first private block, pay the merchant   @ do:payMerchant show:payment
after each block                            @ in:mining.racing on:block | in:mining.racing on:miningTimeout
  if the payment has at least z confirmations and the private branch is longer   @ line:canReverse
    publish the private branch              @ show:published
  if it is too far behind, give up          @ line:isTooFarBehind

## Attacker: selfish mining
when the public chain grows                 @ if:isPrivateBranchBehind | if:isPrivateBranchTied | if:hasPrivateLeadShrunkToOne | if:hasPrivateLeadShrunk line:heights
  if behind, adopt the public chain         @ if:isPrivateBranchBehind
  if level, publish to create a tie         @ do:publishToTie show:published
  if one ahead, publish all and win         @ do:publishToWin show:published
  if further ahead, publish up to the public height   @ do:publishToMatch show:published
on finding a block in a tie, publish it     @ do:winTie show:published

## Attacker: invalid blocks
broadcast a block that spends a coin twice  @ do:broadcastInvalidBlock
`

type Step<Type = string> = PseudocodeHandledEvent<State, On<Type>, NoteName>
type NoteValues = ReturnType<typeof getNotesEmittedInStep<NoteName>>[number]

/** Formats the values of the notes with these names that a step emitted. */
const fromNote =
  (names: NoteName | readonly NoteName[], describe: (values: NoteValues, step: Step) => string) =>
  (step: Step): string | undefined =>
    getNotesEmittedInStep(step, ...[names].flat())
      .map((values) => describe(values, step))
      .join('; ') || undefined

export const pseudocode: Pseudocode<NoteName, typeof listing> = {
  model: ({ blockIntervalMs }: Config) => ({
    timing: `synchronous: a message takes at most the mean block interval, ${blockIntervalMs} ms; the shorter the delay, the fewer forks`,
    links: 'between every pair of miners, so blocks are not relayed; they may duplicate and reorder messages',
    failures: 'Byzantine or crashed miners with less than half of the hash power; proof of work cannot be forged',
  }),
  text: listing,
  values: {
    payment: fromNote('pays', ({ coin, to }) => `coin ${coin} to ${to}`),
    hashPower: ({ after }: Step) => `with ${formatHashPower(after)} of the hash power`,
    newBlock: fromNote(
      ['findsBlock', 'findsBlockWithPayments'],
      ({ block, parent, payments = 'no payments' }) => `${block} on block ${parent}, ${payments}`,
    ),
    missing: fromNote('requestsParent', ({ missing, from }) => `GET-BLOCK(${missing}) to ${from}`),
    rejected: fromNote('rejectsBlock', ({ block, coin }) => `coin ${coin} in ${block}`),
    extends: fromNote('extendsChain', ({ block }) => `tip is ${block}`),
    switches: fromNote('reorganizes', ({ block, removed }) => `tip is ${block}, ${removed} abandoned`),
    lost: fromNote('paymentLost', ({ coin, to }) => `it pays coin ${coin} to ${to}`),
    accepted: fromNote(
      'acceptsPayment',
      ({ coin, confirmations }, { event }) => `coin ${coin} has ${confirmations}, z is ${event.config.confirmations}`,
    ),
    strategy: ({ event }: Step<'strategyChange'>) => event.strategy,
    withheld: fromNote(['withholdsBlock', 'withholdsRefund'], ({ block }) => `${block}`),
    refund: fromNote('withholdsRefund', ({ coin }) => `coin ${coin}`),
    published: fromNote(
      [
        'publishes',
        'publishesDoubleSpend',
        'publishesToTie',
        'publishesToWin',
        'publishesToMatch',
        'winsTie',
        'hasNothingToPublish',
      ],
      ({ blocks = 'there are none' }) => `${blocks}`,
    ),
  },
}

// Tables

type Input = StateTableInput<State, Config>

const getMinerTable = ({ servers }: Input): StateTable => ({
  title: 'Miners',
  columns: ['hash power', 'mines on', 'pool', 'withheld'].map((label) => ({ label })),
  rows: servers.map((miner) => {
    const { disk, withheld, privateTip } = miner.context
    return {
      label: miner.id,
      cells: [
        formatHashPower(miner.context),
        miner.up === 'down' ? null : getMiningTip(miner.context).id,
        disk.pool.length > 1 ? `${disk.pool.length} coins` : (disk.pool.map(({ coin }) => `coin ${coin}`)[0] ?? null),
        miner.up === 'down' ? null : privateTip && `${withheld.length}`,
      ],
    }
  }),
})

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getMinerTable(input)],
  messageFields: defineMessageCards<Message>({
    tx: ({ payment: { coin, from, to } }) => ({ coin, payer: from, payee: to }),
    block: ({ block: { id, height, parent, miner, payments } }) => ({
      block: id,
      height,
      parent,
      'found by': miner,
      payments: formatPayments(payments) || 'none',
    }),
    getBlock: ({ id }) => ({ block: id }),
  }),
  messageCost({ servers }: Input, { formula }: Notation) {
    const broadcast = formula('n − 1', servers.length - 1)
    return { per: 'per broadcast', byType: { tx: broadcast, block: broadcast }, total: broadcast }
  },
}
