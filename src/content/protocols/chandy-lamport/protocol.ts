import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { chandyLamportInvariants, chandyLamportMetrics } from './invariants.ts'
import * as rules from './rules.ts'
import { initChandyLamportNode, chandyLamportSpec } from './definitions.ts'
import { labelChandyLamportMessage, getChandyLamportVisuals, viewChandyLamportNode } from './view.ts'

/**
 * Snapshots of banks that pay each other (Chandy & Lamport, "Distributed Snapshots: Determining Global States of
 * Distributed Systems", 1985).
 */
export const protocol = defineProtocol(chandyLamportSpec, rules, {
  id: 'money',
  version: 1,
  title: 'Distributed snapshots (Chandy-Lamport)',
  idLabels: { messages: { missing: 'resend request' }, states: { notRecorded: 'not recorded' } },
  operations: [
    {
      op: 'pay',
      label: 'Pay another bank',
      by: 'client',
      takes: ['key', 'value'],
      template: 'pay {value} to {key}',
      serverArgument: { in: 'key', label: 'Recipient', except: 'asked' },
    },
    {
      op: 'count',
      label: 'Count the money',
      by: 'client',
      takes: [],
      changes: false,
      template: 'count the money',
    },
  ],
  invariants: chandyLamportInvariants,
  metrics: chandyLamportMetrics,
  view: viewChandyLamportNode,
  label: labelChandyLamportMessage,
  visuals: getChandyLamportVisuals,
  replicates: false,
  start: initChandyLamportNode,
  chart: {
    initial: 'notRecorded',
    on: {
      request: [{ guard: 'isSnapshotRequest', actions: 'initiateGlobalSnapshot' }, { actions: 'handleBankPayRequest' }],
      payment: { actions: 'deliverBankMessagesInOrder' },
      marker: { actions: 'deliverBankMessagesInOrder' },
      missing: { actions: 'resendBankMessages' },
      report: { actions: 'handleSnapshotReport' },
    },
    // A bank's phase follows from its disk. Snapshots can overlap, so the handlers are the same in every phase.
    states: {
      notRecorded: {
        always: [
          { guard: 'isRecordingChannels', target: 'recording' },
          { guard: 'hasFinishedRecording', target: 'recorded' },
        ],
      },
      recording: { always: { guard: 'hasFinishedRecording', target: 'recorded' } },
      recorded: { always: { guard: 'isRecordingChannels', target: 'recording' } },
    },
  },
})
