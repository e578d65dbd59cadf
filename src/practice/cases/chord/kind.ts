import type { WorksheetAnswer, WorksheetAnswerSection, WorksheetCaseKind } from '../case-kind.ts'
import { drawChordCase } from './draw.ts'
import { findChordSelection, parseChordCase, serializeChordCase, type ParsedChordCase } from './notation.ts'
import { explainChordHop, getChordFingerTable, getChordRingSize, solveChordCase } from './ring.ts'
import type { ChordCase, ChordSolution } from './ring.ts'

function explainLookup(ring: ChordCase, lookup: ChordSolution['fields']['lookups'][number]): WorksheetAnswerSection {
  const { key, from, owner, path } = lookup
  const hops = path.length - 1
  const roundTrip: WorksheetAnswer = {
    statement: `The lookup returns to node ${from}, where it started`,
    reason: `Node ${from} owns key ${key}. In the Chord paper, a node does not check that, so the lookup goes around the ring.`,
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
        statement: `The path is ${path.join(' → ')}: ${hops} ${hops === 1 ? 'hop' : 'hops'}`,
        reason: path
          .slice(0, -1)
          .map((node) => explainChordHop(ring, node, key))
          .join(' '),
      },
      ...(from === owner ? [roundTrip] : []),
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
            statement: `Finger i of node n is the first node at or after (n + 2^i) mod ${getChordRingSize(ring.bits)}`,
            reason: 'Fingers are counted from 0 here, so finger 0 is the node’s successor.',
          },
        ],
      },
    ]
  },
}
