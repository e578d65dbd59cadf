import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { invariants, measures } from './invariants.ts'
import { reader } from './reader.ts'
import * as rules from './rules.ts'
import { boot, recordAppend } from './definitions.ts'
import { label, marks, view, viewOfClient } from './view.ts'

/**
 * Ghemawat, Gobioff & Leung, "The Google File System", 2003: record append, at least once. There the primary tells a writer of copies that
 * fail, and a master may appoint another one; here a writer misses its answer, and the primary remains.
 */
export const protocol = defineProtocol(recordAppend, rules, {
  id: 'record-append',
  version: 1,
  title: 'Record append (GFS)',
  leaderTitle: null,
  operations: [
    { op: 'append', label: 'Append a record', by: 'client', takes: ['value'], template: 'append {value}' },
    { op: 'read', label: 'Read the file', by: 'client', takes: [], changes: false, template: 'read the file' },
  ],
  client: reader,
  clientView: viewOfClient,
  invariants,
  metrics: measures,
  view,
  label,
  visuals: marks,
  replicates: false,
  start: boot,
  whenDiskIsFull: 'refuse',
  chart: {
    initial: 'serving',
    on: {
      put: { actions: 'put' },
      stored: { actions: 'hearStored' },
      request: [{ guard: 'isRead', actions: 'read' }, { guard: 'isPrimary', actions: 'append' }, { actions: 'sendOn' }],
    },
    states: { serving: {} },
  },
})
