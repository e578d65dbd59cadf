import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { gfsInvariants, gfsMetrics } from './invariants.ts'
import { gfsReaderClientHooks } from './record-counting-client.ts'
import * as rules from './rules.ts'
import { initChunkserver, recordAppendSpec } from './definitions.ts'
import { labelGfsMessage, getGfsVisuals, viewGfsNode, viewGfsReaderClient } from './view.ts'

/**
 * At-least-once record append (Ghemawat, Gobioff & Leung 2003, "The Google File System"). In GFS the primary reports
 * replica failures to the client, and the master can replace the primary. Here the client times out, and the primary is
 * fixed.
 */
export const protocol = defineProtocol(recordAppendSpec, rules, {
  id: 'record-append',
  version: 1,
  title: 'Record append (GFS)',
  idLabels: { messages: { put: 'write', stored: 'write ack' } },
  leaderTitle: null,
  operations: [
    { op: 'append', label: 'Append a record', by: 'client', takes: ['value'], template: 'append {value}' },
    { op: 'read', label: 'Read the file', by: 'client', takes: [], changes: false, template: 'read the file' },
  ],
  client: gfsReaderClientHooks,
  clientView: viewGfsReaderClient,
  invariants: gfsInvariants,
  metrics: gfsMetrics,
  view: viewGfsNode,
  label: labelGfsMessage,
  visuals: getGfsVisuals,
  replicates: false,
  start: initChunkserver,
  whenDiskIsFull: 'refuse',
  chart: {
    initial: 'booting',
    states: {
      booting: { on: { start: [{ guard: 'isPrimaryChunkserver', target: 'primary' }, { target: 'secondary' }] } },
      primary: {
        initial: 'idle',
        on: {
          request: [{ guard: 'isGfsReadRequest', actions: 'serveGfsFileRead' }, { actions: 'handleRecordAppend' }],
        },
        states: {
          idle: { always: { guard: 'hasPendingAppends', target: 'replicating' } },
          replicating: {
            on: { stored: { actions: 'handleSecondaryAck' } },
            always: { guard: 'hasNoPendingAppends', target: 'idle' },
          },
        },
      },
      secondary: {
        on: {
          put: { actions: 'writeRecordAtOffset' },
          request: [{ guard: 'isGfsReadRequest', actions: 'serveGfsFileRead' }, { actions: 'redirectToGfsPrimary' }],
        },
      },
    },
  },
})
