import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { invariants, measures } from './invariants.ts'
import * as rules from './rules.ts'
import { boot, generals } from './definitions.ts'
import { label, marks, view } from './view.ts'

/**
 * Lamport, Shostak & Pease, "The Byzantine Generals Problem", 1982: oral messages with one traitor, OM(1). There a general who is silent
 * for too long counts as one who says “retreat”; here the others wait for it.
 */
export const protocol = defineProtocol(generals, rules, {
  id: 'generals',
  version: 1,
  title: 'Byzantine generals',
  leaderTitle: null,
  operations: [
    { op: 'attack', label: 'Have them attack', by: 'client', takes: [], template: 'have them attack' },
    { op: 'retreat', label: 'Have them retreat', by: 'client', takes: [], template: 'have them retreat' },
  ],
  invariants,
  metrics: measures,
  view,
  label,
  visuals: marks,
  replicates: false,
  start: boot,
  chart: {
    initial: 'booting',
    states: {
      booting: { on: { start: [{ guard: 'isCommander', target: 'commander' }, { target: 'officer' }] } },
      commander: { on: { request: { actions: 'command' } } },
      officer: {
        on: {
          order: { actions: 'hearOrder' },
          report: { actions: 'hearReport' },
          request: { actions: 'sendOn' },
        },
      },
    },
  },
})
