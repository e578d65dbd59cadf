import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { broadcastSpec } from './definitions.ts'
import { broadcastInvariants, broadcastMetrics } from './invariants.ts'
import * as rules from './rules.ts'
import {
  getBroadcastAssumptions,
  getBroadcastWarnings,
  initBroadcastNode,
  typicalBroadcastCluster,
  validateBroadcastSetup,
} from './setup.ts'
import { getBroadcastVisuals, labelBroadcastMessage, viewBroadcastNode } from './view.ts'

/** With every order, a node is either idle or holding messages back. */
const queueStates = {
  initial: 'idle',
  states: {
    idle: { always: { guard: 'hasHeldBackMessages', target: 'holdingBack' } },
    holdingBack: { always: { guard: 'isHoldBackQueueEmpty', target: 'idle' } },
  },
} as const

const laneLabels = Object.keys(broadcastSpec.definitions.sentences).flatMap((name) => {
  const verb = /^(broadcast|deliver|hold)s/.exec(name)?.[1]
  return verb ? [[name, `${verb} {text}`] as const] : []
})

/** Broadcast to a fixed group, with any combination of a reliability and a delivery order. */
export const protocol = defineProtocol(broadcastSpec, rules, {
  id: 'broadcast',
  version: 1,
  title: 'Broadcast',
  leaderTitle: null,
  idLabels: {
    messages: { data: 'DATA', order: 'ORDER', ack: 'ACK', propose: 'PROPOSE', agreed: 'AGREED' },
    states: { fifo: 'FIFO', lamport: 'Lamport', isis: 'ISIS' },
  },
  laneLabels: Object.fromEntries(laneLabels),
  operations: [
    { op: 'broadcast', label: 'Broadcast', by: 'operator', takes: ['value'], template: 'broadcast “{value}”' },
    {
      op: 'reply',
      label: 'Reply to a message',
      by: 'operator',
      takes: ['key', 'value'],
      template: 'reply “{value}” to “{key}”',
    },
  ],
  invariants: broadcastInvariants,
  metrics: broadcastMetrics,
  view: viewBroadcastNode,
  label: labelBroadcastMessage,
  visuals: getBroadcastVisuals,
  replicates: false,
  validateSetup: validateBroadcastSetup,
  configWarnings: getBroadcastWarnings,
  assumes: getBroadcastAssumptions,
  typicalCluster: () => typicalBroadcastCluster,
  start: initBroadcastNode,
  chart: {
    initial: 'starting',
    on: {
      op: [
        { guard: 'isBroadcastReplyCommand', actions: ['broadcastReplyAfterDelivery', 'deliverReadyBroadcasts'] },
        { actions: ['startBroadcast', 'deliverReadyBroadcasts'] },
      ],
      data: [
        { guard: 'isNewBroadcastMessage', actions: ['receiveNewBroadcast', 'deliverReadyBroadcasts'] },
        { actions: ['receiveDuplicateBroadcast', 'deliverReadyBroadcasts'] },
      ],
    },
    states: {
      starting: {
        always: [
          { guard: 'usesFifoOrder', target: 'fifo' },
          { guard: 'usesCausalOrder', target: 'causal' },
          { guard: 'usesSequencer', target: 'sequencer' },
          { guard: 'usesLamportTimestamps', target: 'lamport' },
          { guard: 'usesIsis', target: 'isis' },
          { target: 'unordered' },
        ],
      },
      unordered: queueStates,
      fifo: queueStates,
      causal: queueStates,
      sequencer: { ...queueStates, on: { order: { actions: ['recordSequencerOrder', 'deliverReadyBroadcasts'] } } },
      lamport: { ...queueStates, on: { ack: { actions: ['recordBroadcastAck', 'deliverReadyBroadcasts'] } } },
      isis: {
        ...queueStates,
        on: {
          propose: { actions: ['collectIsisProposal', 'deliverReadyBroadcasts'] },
          agreed: { actions: ['adoptAgreedIsisPriority', 'deliverReadyBroadcasts'] },
        },
      },
    },
  },
})
