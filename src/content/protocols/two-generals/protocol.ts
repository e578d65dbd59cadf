import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { initTwoGeneralsNode, twoGeneralsSpec } from './definitions.ts'
import { twoGeneralsInvariants, twoGeneralsMetrics } from './invariants.ts'
import * as rules from './rules.ts'
import { getTwoGeneralsVisuals, labelTwoGeneralsMessage, viewTwoGeneralsNode } from './view.ts'

const onMessageAtNight = { guard: 'isFromCurrentExchange', actions: 'receiveGeneralsMessage' } as const

/**
 * One attempt at the Two Generals problem (Akkoyunlu, Ekanadham & Huber 1975; Gray 1978): k messages in turn, and a
 * decision at dawn. The first night begins with the run. To begin another, send `nightfall` to both generals at once.
 */
export const protocol = defineProtocol(twoGeneralsSpec, rules, {
  id: 'two-generals',
  version: 1,
  title: 'Two Generals problem',
  idLabels: { messages: { attack: 'ATTACK', ack: 'ACK' } },
  leaderTitle: null,
  operations: [
    // Night falls for both generals, so the menu of one general does not offer it.
    {
      op: 'nightfall',
      label: 'Begin a new night',
      by: 'operator',
      takes: [],
      template: 'begin a new night',
      isOffered: () => false,
    },
  ],
  laneLabels: { attacks: 'attack', attacksUnconfirmed: 'attack', staysInCamp: 'no attack' },
  assumes: () => ({ tolerates: ['drop', 'lossy', 'cut', 'partition', 'slowLink', 'hold', 'duplicate'] }),
  validateSetup: (_config, { length }) =>
    length === 2 ? undefined : { found: String(length), expected: '2 generals' },
  typicalCluster: () => ({
    sizes: [2],
    clients: 0,
    createWorkload: ({ servers }, untilMs, { integer }) =>
      [0, 1, 2].flatMap((night) => {
        const atMs = integer(`night ${night}`, 1, untilMs - 1)
        return servers.map((node) => ({ atMs, node, op: 'nightfall' }))
      }),
  }),
  invariants: twoGeneralsInvariants,
  metrics: twoGeneralsMetrics,
  view: viewTwoGeneralsNode,
  label: labelTwoGeneralsMessage,
  visuals: getTwoGeneralsVisuals,
  replicates: false,
  start: initTwoGeneralsNode,
  chart: {
    initial: 'idle',
    on: {
      op: { target: '.undecided', actions: 'startTwoGeneralsRound' },
      attack: { actions: 'ignoreLateGeneralsMessage' },
      ack: { actions: 'ignoreLateGeneralsMessage' },
    },
    states: {
      idle: {
        on: { start: { guard: 'isFirstTwoGeneralsBoot', target: 'undecided', actions: 'startTwoGeneralsRound' } },
      },
      undecided: {
        on: {
          attack: onMessageAtNight,
          ack: onMessageAtNight,
          dawnTimeout: [
            { guard: 'hasAllGeneralsMessages', target: 'attacking', actions: 'attackAtDawn' },
            { target: 'notAttacking', actions: 'decideNotToAttack' },
          ],
        },
      },
      attacking: {},
      notAttacking: {},
    },
  },
})
