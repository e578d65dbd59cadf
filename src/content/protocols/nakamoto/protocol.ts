import type { NodeState } from '../../../core/engine/protocol.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import * as attackRules from './attack-rules.ts'
import { byzantineMinerCapabilities } from './byzantine-miner-capabilities.ts'
import { initMiner, nakamotoSpec, type MinerState } from './definitions.ts'
import { countToleratedFaultyMiners, getHashPowerPercentages, validateHashPower } from './hash-power.ts'
import { nakamotoInvariants } from './invariants.ts'
import { nakamotoMetrics } from './metrics.ts'
import * as rules from './rules.ts'
import { getMinerVisuals, labelNakamotoMessage, viewMinerNode } from './view.ts'

const withholdNextBlock = { actions: ['withholdNewBlock', 'startMiningTimer'] } as const
const publishOnCommand = {
  guard: 'canPublishWithheldBlocks',
  actions: ['publishWithheldBlocks', 'returnToPublicChain'],
} as const
const adoptLongerChain = { guard: 'isPrivateBranchBehind', target: 'noLead', actions: 'abandonPrivateBranch' } as const

/**
 * Nakamoto consensus ("Bitcoin: A Peer-to-Peer Electronic Cash System", 2008) with a fixed difficulty. An exponential
 * timer replaces the search for a proof of work. A Byzantine miner can double-spend, or mine selfishly (Eyal and Sirer,
 * "Majority Is Not Enough: Bitcoin Mining Is Vulnerable", 2014).
 */
export const protocol = defineProtocol(
  nakamotoSpec,
  { ...rules, ...attackRules },
  {
    id: 'nakamoto',
    version: 1,
    title: 'Nakamoto consensus',
    idLabels: { messages: { tx: 'TX', block: 'BLOCK', getBlock: 'GET-BLOCK' } },
    leaderTitle: null,
    operations: [
      {
        op: 'pay',
        label: 'Pay a coin',
        by: 'operator',
        takes: ['key'],
        template: 'pay a coin to {key}',
        serverArgument: { in: 'key', label: 'Payee', except: 'asked' },
      },
      {
        op: 'publish',
        label: 'Publish the private branch',
        by: 'operator',
        takes: [],
        template: 'publish the private branch',
        isOffered: ({ context }: NodeState) => Boolean((context as Partial<MinerState>).withheld?.length),
      },
    ],
    laneLabels: {
      pays: 'pay',
      findsBlock: '{block}',
      findsBlockWithPayments: '{block}',
      withholdsBlock: 'withhold {block}',
      withholdsRefund: 'withhold {block}',
      winsTie: '{blocks}',
      reorganizes: 'switch to {block}',
      rejectsBlock: 'reject {block}',
      acceptsPayment: 'accept',
    },
    assumes: ({ shares, blockIntervalMs }, servers) => ({
      tolerates: ['byzantine', 'crash', 'restart', 'skew', 'duplicate'],
      maxFaulty: countToleratedFaultyMiners(shares, servers),
      hashPowerPct: getHashPowerPercentages(shares, servers),
      maxDelayMs: blockIntervalMs,
    }),
    validateSetup: validateHashPower,
    typicalCluster: () => ({
      sizes: [4, 3, 5],
      clients: 0,
      createWorkload: ({ servers }, untilMs, { integer, pick }) =>
        [0, 1, 2].map((i) => {
          const node = pick(`payer ${i}`, servers)
          const payees = servers.filter((server) => server !== node)
          return { atMs: integer(`at ${i}`, 0, untilMs - 1), node, op: 'pay', key: pick(`payee ${i}`, payees) }
        }),
    }),
    byzantine: byzantineMinerCapabilities,
    invariants: nakamotoInvariants,
    metrics: nakamotoMetrics,
    view: viewMinerNode,
    visuals: getMinerVisuals,
    label: labelNakamotoMessage,
    replicates: false,
    start: initMiner,
    chart: {
      initial: 'booting',
      states: {
        booting: { on: { start: { target: 'mining', actions: 'startMiningTimer' } } },
        mining: {
          initial: 'honest',
          on: {
            op: [{ guard: 'isPayCommand', actions: 'sendCoinPayment' }, { actions: 'rejectPublishCommand' }],
            tx: [{ guard: 'isCoinUnspent', actions: 'addToMempool' }, { actions: 'ignoreSpentCoinPayment' }],
            block: [
              { guard: 'isKnownBlock', actions: 'ignoreKnownBlock' },
              { guard: 'isOrphanBlock', actions: 'requestParentBlock' },
              { actions: 'validateAndChooseChain' },
            ],
            getBlock: { actions: 'sendRequestedBlock' },
            strategyChange: [
              {
                guard: 'isSecretMiningStrategy',
                target: '.secret',
                actions: ['abandonPrivateBranch', 'reserveDoubleSpendCoin', 'startSecretBranch'],
              },
              {
                guard: 'isDoubleSpendStrategy',
                target: '.premining',
                actions: ['abandonPrivateBranch', 'notePreminingStart'],
              },
              {
                guard: 'isSelfishMiningStrategy',
                target: '.selfish.noLead',
                actions: ['abandonPrivateBranch', 'noteSelfishMiningStart'],
              },
              {
                guard: 'isInvalidBlockStrategy',
                target: '.invalidBlocks',
                actions: ['abandonPrivateBranch', 'noteInvalidBlockAttack'],
              },
              { target: '.honest', actions: 'abandonPrivateBranch' },
            ],
          },
          states: {
            honest: { on: { miningTimeout: { actions: ['broadcastNewBlock', 'startMiningTimer'] } } },
            secret: { on: { miningTimeout: withholdNextBlock, op: { ...publishOnCommand, target: 'honest' } } },
            premining: {
              on: {
                miningTimeout: {
                  target: 'racing',
                  actions: ['reserveDoubleSpendCoin', 'withholdNewBlock', 'payMerchant', 'startMiningTimer'],
                },
              },
            },
            racing: {
              on: { miningTimeout: withholdNextBlock, op: { ...publishOnCommand, target: 'honest' } },
              always: [
                {
                  guard: 'canReverseAcceptedPayment',
                  target: 'honest',
                  actions: ['publishDoubleSpend', 'returnToPublicChain'],
                },
                { guard: 'isAttackerTooFarBehind', target: 'honest', actions: 'abandonPrivateBranch' },
              ],
            },
            // Eyal and Sirer call these states 0, 1, 2, … and 0′.
            selfish: {
              initial: 'noLead',
              states: {
                noLead: { on: { miningTimeout: { ...withholdNextBlock, target: 'ahead' } } },
                ahead: {
                  on: { miningTimeout: withholdNextBlock, op: { ...publishOnCommand, target: 'noLead' } },
                  always: [
                    adoptLongerChain,
                    { guard: 'isPrivateBranchTied', target: 'tied', actions: 'publishBranchToTie' },
                    {
                      guard: 'hasPrivateLeadShrunkToOne',
                      target: 'noLead',
                      actions: ['publishBranchToWin', 'returnToPublicChain'],
                    },
                    { guard: 'hasPrivateLeadShrunk', actions: 'publishBlocksToMatchHeight' },
                  ],
                },
                tied: {
                  on: {
                    miningTimeout: {
                      target: 'noLead',
                      actions: ['winTieWithNewBlock', 'returnToPublicChain', 'startMiningTimer'],
                    },
                  },
                  always: adoptLongerChain,
                },
              },
            },
            invalidBlocks: { on: { miningTimeout: { actions: ['broadcastInvalidBlock', 'startMiningTimer'] } } },
          },
        },
      },
    },
  },
)
