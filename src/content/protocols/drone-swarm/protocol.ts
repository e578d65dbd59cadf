import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { DEFAULT_TOLERATED_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import { invariants, measures } from './invariants.ts'
import * as rules from './rules.ts'
import { boot, swarm } from './definitions.ts'
import { label, marks, view } from './view.ts'

/**
 * One controller and drones that act on its orders. An order is a lease (Gray & Cheriton, SOSP 1989) on acting: it ends by itself, so
 * silence is enough to stop a drone. If they may, the drones then elect a controller among themselves.
 */
export const protocol = defineProtocol(swarm, rules, {
  id: 'swarm',
  version: 3,
  title: 'Orders that expire',
  leaderTitle: 'in command',
  role: 'member',
  operations: [{ op: 'ask', label: 'Ask a drone what it does', by: 'client', takes: [], changes: false }],
  // A slow machine is slow to stop, too.
  tolerates: DEFAULT_TOLERATED_FAULTS.filter((kind) => kind !== 'slow'),
  invariants,
  optionalChecks: [{ check: 'somebody-leads' }],
  metrics: measures,
  configWarnings: ({ withoutOrders, orderEveryMs, electionTimeoutMs: [shortest] }) =>
    withoutOrders !== 'elect' || orderEveryMs < shortest
      ? []
      : [
          `Orders come every ${orderEveryMs} ms, and a drone may stop waiting after ${shortest} ms: it can replace a healthy controller.`,
        ],
  view,
  visuals: marks,
  label,
  start: boot,
  /** Term 1 and its controller were appointed: no vote was given. */
  persistent: (_member, { disk }, { rules: { 'vote-is-durable': isDurable } }) =>
    isDurable || disk?.vote === null || disk?.term === 1 ? disk : undefined,
  chart: {
    initial: 'booting',
    states: {
      booting: {
        on: {
          start: [
            { guard: 'hasCommand', target: 'alive.commanding', actions: 'open' },
            { target: 'alive', actions: 'begin' },
          ],
        },
      },
      alive: {
        initial: 'idle',
        on: {
          order: [
            { guard: 'isOutdated', actions: 'refuse' },
            { target: '.deciding', actions: 'obey' },
          ],
          expiryTimeout: [
            { guard: 'doOrdersExpire', target: '.deciding', actions: ['expire', 'listen'] },
            { actions: 'actOn' },
          ],
          silenceTimeout: [
            { guard: 'mayStand', target: '.standing', actions: 'stand' },
            { target: '.deciding', actions: 'askForOrders' },
          ],
          candidacy: [{ guard: 'mayVote', target: '.deciding', actions: 'giveVote' }, { actions: 'refuseVote' }],
          newerTerm: { guard: 'isNewer', target: '.deciding', actions: 'giveWay' },
          request: { actions: 'answer' },
        },
        states: {
          deciding: {
            always: [
              { guard: 'hasOrder', target: 'acting' },
              { guard: 'mayCarryOn', target: 'carryingOn' },
              { target: 'idle' },
            ],
          },
          idle: {},
          acting: {},
          /** On what it was built to do, without orders. */
          carryingOn: {},
          standing: {
            on: {
              vote: [{ guard: 'wins', target: 'commanding', actions: 'win' }, { actions: 'countVote' }],
              expiryTimeout: [{ guard: 'doOrdersExpire', actions: 'expire' }, { actions: 'actOn' }],
            },
          },
          commanding: {
            exit: 'fallSilent',
            on: {
              nextOrderTimeout: { actions: 'giveOrder' },
              ready: { actions: 'giveOrderTo' },
              ack: { actions: 'countAck' },
              majorityTimeout: [
                { guard: 'mustResign', target: 'deciding', actions: 'resign' },
                { actions: 'keepCommand' },
              ],
              expiryTimeout: [{ guard: 'doOrdersExpire', actions: 'expire' }, { actions: 'actOn' }],
            },
          },
        },
      },
    },
  },
})
