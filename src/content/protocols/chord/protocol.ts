import type { NodeId } from '../../../core/engine/protocol.ts'
import type { ClientExtension } from '../../../core/protocol-kit/client.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { boot } from './knowing.ts'
import { invariants, measures } from './invariants.ts'
import * as repairing from './rules/repairing.ts'
import * as searching from './rules/searching.ts'
import { chord, type Answer } from './definitions.ts'
import { label, marks, view } from './view.ts'

/** A client remembers which way its last search went. */
const searcher: ClientExtension<readonly NodeId[], Answer> = {
  memory: [],
  onResponse: (_memory, _op, { way }) => way,
}

/**
 * Stoica and others, "Chord: A Scalable Peer-to-peer Lookup Service for Internet Applications", 2001. Here peers pass a search on (the
 * paper's recursive style), stand at equal distances, and know the circle when they begin; what they keep is no part of it.
 */
export const protocol = defineProtocol(
  chord,
  { ...searching, ...repairing },
  {
    id: 'chord',
    version: 1,
    title: 'Chord',
    role: 'peer',
    client: searcher,
    operations: [
      {
        op: 'find',
        label: 'Find who has a key',
        by: 'client',
        takes: ['key'],
        changes: false,
        template: 'find {key}',
      },
    ],
    invariants,
    metrics: measures,
    view,
    label,
    visuals: marks,
    replicates: false,
    start: boot,
    chart: {
      initial: 'searching',
      on: {
        start: { actions: 'begin' },
        request: { actions: 'beginSearch' },
        find: { actions: 'takeSearch' },
        got: { actions: 'hearGot' },
        answerTimeout: { actions: 'missAnswers' },
        stabiliseTimeout: { actions: 'stabilise' },
        check: { actions: 'tellAbout' },
        about: { actions: 'hearAbout' },
        fingersTimeout: { actions: 'fixFinger' },
        found: { actions: 'hearFound' },
      },
      states: { searching: {} },
    },
  },
)
