import { countWithNoun } from '../../../lib/format-text.ts'
import { isSameList } from '../../../lib/lists.ts'
import type { WorksheetAnswer, WorksheetAnswerSection, WorksheetCaseKind } from '../case-kind.ts'
import { drawChordCase } from './draw.ts'
import { findChordSelection, parseChordCase, serializeChordCase, type ParsedChordCase } from './notation.ts'
import {
  explainChordHop,
  findChordPath,
  formatFingerDistance,
  getChordFingerTable,
  getChordRingSize,
  solveChordCase,
} from './ring.ts'
import type { ChordCase, ChordSolution } from './ring.ts'

const ROUTING_RULES = {
  paper:
    'As in the Chord paper, a node forwards a lookup only to a finger before the key or to its successor, and does not check whether it owns the key.',
  direct:
    'With direct routing, a node first checks whether it owns the key, and may forward a lookup to a finger that equals the key.',
}

const describePath = (path: readonly number[]): string =>
  `${path.join(' → ')}: ${countWithNoun(path.length - 1, 'hop')}`

function explainLookup(ring: ChordCase, lookup: ChordSolution['fields']['lookups'][number]): WorksheetAnswerSection {
  const { key, from, owner, path } = lookup
  const { routing = 'paper' } = ring
  const other = routing === 'paper' ? 'direct' : 'paper'
  const otherPath = findChordPath({ ...ring, routing: other }, lookup)
  const isDifferent = !isSameList(path, otherPath)
  const hops = path.slice(0, -1).map((node) => explainChordHop(ring, node, key))
  const ending =
    hops.length > 0
      ? `The count includes the last hop, to the owner. A course that ends the lookup at node ${path.at(-2)} counts ${hops.length - 1}.`
      : `Node ${from} owns the key.`
  const alternative: WorksheetAnswer = {
    statement: `With the line 'routing ${other}', the path is ${describePath(otherPath)}`,
    reason: ROUTING_RULES[other],
  }
  return {
    title: `Lookup of key ${key} from node ${from}`,
    answers: [
      {
        statement: `Node ${owner} owns key ${key}`,
        reason:
          owner < key
            ? `No node has an ID of ${key} or more, so the ring wraps around to the first node, ${owner}.`
            : `It is the first node at or after ${key}.`,
      },
      {
        statement: `The path is ${describePath(path)}`,
        reason: [...(isDifferent ? [ROUTING_RULES[routing]] : []), ...hops, ending].join(' '),
      },
      ...(isDifferent ? [alternative] : []),
    ],
  }
}

function explainNode(ring: ChordCase, node: number): WorksheetAnswerSection {
  const predecessor = ring.nodes.at(ring.nodes.indexOf(node) - 1)
  const answer =
    predecessor === node
      ? { statement: `Node ${node} owns all keys`, reason: 'It is the only node.' }
      : {
          statement: `Node ${node} owns the keys in (${predecessor}, ${node}]`,
          reason: `Its predecessor is node ${predecessor}.`,
        }
  return { title: `Node ${node}`, table: getChordFingerTable(ring, node), answers: [answer] }
}

export const caseKind: WorksheetCaseKind<ParsedChordCase, ChordSolution> = {
  parse: parseChordCase,
  print: serializeChordCase,
  solve: solveChordCase,
  draw: drawChordCase,
  explain(ring, { fields }, view) {
    const selected = findChordSelection(ring, view['selected'])
    const lookups = fields.lookups.map((lookup) => explainLookup(ring, lookup))
    return [
      ...(selected.node === undefined ? [] : [explainNode(ring, selected.node)]),
      ...(selected.lookup ? lookups.splice(selected.index, 1) : []),
      ...lookups,
      {
        title: 'Finger tables',
        table: [
          ['node', ...Array.from({ length: ring.bits }, (_, i) => `+${getChordRingSize(i)}`)],
          ...ring.nodes.map((node) => [node, ...(fields.fingers[node] ?? [])].map(String)),
        ],
        answers: [
          {
            statement: `Finger i of node n is the first node at or after (n + ${formatFingerDistance(ring)}) mod ${getChordRingSize(ring.bits)}`,
            reason: ring.firstFinger
              ? 'Fingers are counted from 1, so finger 1 is the node’s successor.'
              : "Fingers are counted from 0 here, so finger 0 is the node’s successor. To count from 1, as the Chord paper and the simulator do, write the line 'first-finger 1'.",
          },
        ],
      },
    ]
  },
}
