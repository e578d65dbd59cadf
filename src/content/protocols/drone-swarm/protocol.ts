import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { DEFAULT_TOLERATED_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import { droneSwarmInvariants, droneSwarmMetrics } from './invariants.ts'
import * as rules from './rules.ts'
import { initSwarmMember, droneSwarmSpec } from './definitions.ts'
import { labelSwarmMessage, getSwarmVisuals, viewDroneNode } from './view.ts'

/**
 * A controller and drones that act on its orders. An order is a lease (Gray & Cheriton, SOSP 1989): it expires, so a
 * drone that gets no more orders stops. Optionally, the drones then elect a new controller among themselves.
 */
export const protocol = defineProtocol(droneSwarmSpec, rules, {
  id: 'swarm',
  version: 3,
  title: 'Drone swarm with leases',
  idLabels: {
    guards: {
      isInitialSwarmController: 'initial controller',
      isStaleDroneOrder: 'stale order',
      doDroneOrdersExpire: 'orders expire',
      canStartSwarmElection: 'can start election',
      canDroneGrantVote: 'can grant vote',
      isNewerSwarmTerm: 'higher term',
      isDroneActingOnOrder: 'has an order',
      canDroneActWithoutOrders: 'can act without orders',
      isElectionWinningVote: 'has majority',
      isSwarmCheckQuorumOn: 'CheckQuorum enabled',
    },
    messages: { candidacy: 'RequestVote', newerTerm: 'rejection', ready: 'order request' },
    timers: { majority: 'quorum check', expiry: 'order expiry', silence: 'election' },
    states: { carryingOn: 'autonomous', standing: 'candidate', commanding: 'controller' },
  },
  leaderTitle: 'controller',
  role: 'member',
  operations: [{ op: 'ask', label: 'Get drone status', by: 'client', takes: [], changes: false }],
  // A slow node would notice too late that its order has expired.
  tolerates: DEFAULT_TOLERATED_FAULTS.filter((kind) => kind !== 'slow'),
  invariants: droneSwarmInvariants,
  optionalChecks: [{ check: 'somebody-leads' }],
  metrics: droneSwarmMetrics,
  configWarnings: ({ withoutOrders, orderEveryMs, electionTimeoutMs: [shortest] }) =>
    withoutOrders !== 'elect' || orderEveryMs < shortest
      ? []
      : [
          `Orders are sent every ${orderEveryMs} ms, but the election timeout can expire after ${shortest} ms, so a drone may replace a healthy controller.`,
        ],
  view: viewDroneNode,
  visuals: getSwarmVisuals,
  label: labelSwarmMessage,
  start: initSwarmMember,
  /** Selects what a drone saves to disk. With `vote-is-durable` off, votes after term 1 are not saved. */
  persistent: (_member, { disk }, { rules: { 'vote-is-durable': isDurable } }) =>
    isDurable || disk?.vote === null || disk?.term === 1 ? disk : undefined,
  chart: {
    initial: 'booting',
    states: {
      booting: {
        on: {
          start: [
            { guard: 'isInitialSwarmController', target: 'alive.commanding', actions: 'startAsSwarmController' },
            { target: 'alive', actions: 'startAsSwarmFollower' },
          ],
        },
      },
      alive: {
        initial: 'idle',
        on: {
          order: [
            { guard: 'isStaleDroneOrder', actions: 'rejectStaleDroneOrder' },
            { target: '.deciding', actions: 'acceptDroneOrder' },
          ],
          expiryTimeout: [
            { guard: 'doDroneOrdersExpire', target: '.deciding', actions: ['expireDroneOrder', 'awaitDroneOrders'] },
            { actions: 'keepExpiredDroneOrder' },
          ],
          silenceTimeout: [
            { guard: 'canStartSwarmElection', target: '.standing', actions: 'startSwarmElection' },
            { target: '.deciding', actions: 'askControllerForOrders' },
          ],
          candidacy: [
            { guard: 'canDroneGrantVote', target: '.deciding', actions: 'grantSwarmVote' },
            { actions: 'denySwarmVote' },
          ],
          newerTerm: { guard: 'isNewerSwarmTerm', target: '.deciding', actions: 'stepDownForNewerSwarmTerm' },
          request: { actions: 'reportDroneStatus' },
        },
        states: {
          deciding: {
            always: [
              { guard: 'isDroneActingOnOrder', target: 'acting' },
              { guard: 'canDroneActWithoutOrders', target: 'carryingOn' },
              { target: 'idle' },
            ],
          },
          idle: {},
          acting: {},
          /** The drone runs its built-in program without orders. */
          carryingOn: {},
          standing: {
            on: {
              vote: [
                { guard: 'isElectionWinningVote', target: 'commanding', actions: 'becomeSwarmController' },
                { actions: 'countSwarmVote' },
              ],
              expiryTimeout: [
                { guard: 'doDroneOrdersExpire', actions: 'expireDroneOrder' },
                { actions: 'keepExpiredDroneOrder' },
              ],
            },
          },
          commanding: {
            exit: 'stopSwarmControllerTimers',
            on: {
              nextOrderTimeout: { actions: 'broadcastDroneOrder' },
              ready: { actions: 'sendOrderToReadyDrone' },
              ack: { actions: 'recordDroneOrderAck' },
              majorityTimeout: [
                { guard: 'isSwarmCheckQuorumOn', target: 'deciding', actions: 'stepDownWithoutSwarmQuorum' },
                { actions: 'renewSwarmQuorumTimer' },
              ],
              expiryTimeout: [
                { guard: 'doDroneOrdersExpire', actions: 'expireDroneOrder' },
                { actions: 'keepExpiredDroneOrder' },
              ],
            },
          },
        },
      },
    },
  },
})
