import type { Protocol } from '../protocol.ts'
import { scriptedProtocol } from './scripted-protocol.ts'

const onlyRing = { algorithm: ['ring'] }

/** The scripted protocol without clients. Its `ring` algorithm has a text knob, a rule and an operation of its own. */
export const twoAlgorithmProtocol: Protocol = {
  ...scriptedProtocol,
  knobs: {
    algorithm: { kind: 'choice', default: 'mesh', choices: ['mesh', 'ring'], label: 'Algorithm', isFixed: true },
    ids: { kind: 'text', default: '', label: 'Ids', isFixed: true, only: onlyRing },
    clientRetries: { kind: 'number', default: 0, min: 0, max: 9, label: 'Retries' },
  },
  rules: [{ id: 'forward', title: 'Forward', why: 'The token stops.', source: 'none', only: onlyRing }],
  operations: [
    { op: 'pass', label: 'Pass', by: 'operator', takes: [], only: onlyRing },
    { op: 'leave', label: 'Leave', by: 'operator', takes: [], isOffered: ({ id }) => id === 'n2' },
    { op: 'tell', label: 'Tell a node', by: 'operator', takes: ['value'] },
  ],
  validateSetup({ ids }, servers) {
    const count = ids === '' ? servers.length : String(ids).split(' ').length
    if (count === servers.length) return undefined
    return { knob: 'ids', found: `${count} ids`, expected: `${servers.length} ids` }
  },
  assumes: () => ({ tolerates: ['crash', 'partition', 'hold'], fifo: true, reliable: true }),
  typicalCluster: () => ({
    sizes: [4, 5],
    clients: 0,
    createWorkload: ({ servers }) => servers.map((node) => ({ atMs: 1, node, op: 'tell', value: '[]' })),
  }),
}
