import type { NodeId, NodeState } from '../../../core/engine/protocol.ts'
import type { DefaultClientHooks } from '../../../core/protocol-kit/default-client.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { validateChordRing } from './identifier-ring.ts'
import { initChordNode } from './init-routing-table.ts'
import { chordInvariants, chordMetrics } from './invariants.ts'
import * as stabilization from './rules/stabilization.ts'
import * as lookup from './rules/lookup.ts'
import * as phases from './rules/statechart-guards.ts'
import { chordSpec, type ChordLookupResponse, type ChordNodeState } from './definitions.ts'
import { labelChordMessage, getChordVisuals, viewChordNode } from './view.ts'

/** A client extension that stores the path of the last lookup. */
const lookupClient: DefaultClientHooks<readonly NodeId[], ChordLookupResponse> = {
  memory: [],
  onResponse: (_memory, _op, { way }) => way,
}

/**
 * Stoica et al., "Chord: A Scalable Peer-to-peer Lookup Service for Internet Applications", 2001. Here lookups are
 * recursive, peers are evenly spaced by default and know the ring at boot, and stored data is not modeled.
 */
export const protocol = defineProtocol(
  chordSpec,
  { ...lookup, ...stabilization, ...phases },
  {
    id: 'chord',
    version: 1,
    title: 'Chord',
    idLabels: {
      messages: { find: 'lookup', found: 'lookup result', got: 'ack', check: 'stabilize', about: 'successors' },
      timers: { stabilise: 'stabilize', fingers: 'fix fingers', answer: 'RPC' },
      states: { routing: 'finding successor', stuck: 'no live successor' },
    },
    role: 'peer',
    client: lookupClient,
    operations: [
      {
        op: 'find',
        label: 'Look up a key',
        by: 'client',
        takes: ['key'],
        changes: false,
        template: 'look up {key}',
      },
    ],
    validateSetup: validateChordRing,
    invariants: chordInvariants,
    metrics: chordMetrics,
    // Without fingers, a lookup carries a path around the ring.
    estimateStepCost: ({ context: { suspected, pending, rules, members } }: NodeState<ChordNodeState>) =>
      1 + (suspected.length + pending.length) / 16 + (rules.fingers ? 0 : members.length / 64),
    view: viewChordNode,
    label: labelChordMessage,
    visuals: getChordVisuals,
    replicates: false,
    start: initChordNode,
    chart: {
      initial: 'idle',
      on: {
        start: { actions: 'startStabilizationTimers' },
        request: { actions: 'startChordLookup' },
        find: { actions: 'handleFindSuccessor' },
        got: { actions: 'handleLookupHopAck' },
        answerTimeout: { actions: 'handleChordRpcTimeout' },
        stabiliseTimeout: { actions: 'stabilizeRing' },
        check: { actions: 'handleChordNotify' },
        about: { actions: 'updateSuccessorList' },
        fingersTimeout: { actions: 'fixFingers' },
        found: { actions: 'updateFinger' },
      },
      // A peer handles every event in every state. The state tells which kind of response it is waiting for.
      states: {
        idle: {
          always: [
            { guard: 'hasLostAllSuccessors', target: 'stuck' },
            { guard: 'isRoutingLookup', target: 'routing' },
            { guard: 'isStabilizing', target: 'stabilizing' },
            { guard: 'isFixingFinger', target: 'fixingFingers' },
          ],
        },
        routing: { always: { guard: 'hasNoUnackedLookup', target: 'idle' } },
        stabilizing: { always: { guard: 'isStabilizeCallDone', target: 'idle' } },
        fixingFingers: { always: { guard: 'hasNoFingerLookup', target: 'idle' } },
        stuck: { always: { guard: 'hasLiveSuccessor', target: 'idle' } },
      },
    },
  },
)
