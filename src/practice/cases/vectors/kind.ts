import { joinWithAnd } from '#engine/lib/format-text.ts'
import type { WorksheetAnswer, WorksheetCaseKind } from '../case-kind.ts'
import { drawVectors } from './draw.ts'
import { formatVector, parseVectors, serializeVectors, type NamedVector, type VectorsCase } from './notation.ts'
import { compareVectors, findLesserEntry, listPairs, solveVectors, type VectorsSolution } from './solve.ts'

function explainPair(parsed: VectorsCase, a: NamedVector, b: NamedVector): WorksheetAnswer {
  const describeLesser = (lesser: NamedVector, greater: NamedVector) => {
    const i = findLesserEntry(lesser, greater)
    const entry = parsed.processes ? `the entry of ${parsed.processes[i]}` : `entry ${i + 1}`
    return `${lesser.name} is smaller in ${entry} (${lesser.entries[i]} < ${greater.entries[i]})`
  }
  const format = ({ name, entries }: NamedVector) => `${name} = ${formatVector(parsed, entries)}`
  switch (compareVectors(a, b)) {
    case 'after':
      return explainPair(parsed, b, a)
    case 'before':
      return {
        statement: `${a.name} happened before ${b.name}`,
        reason: `No entry of ${format(a)} is greater than in ${format(b)}, and ${describeLesser(a, b)}.`,
      }
    case 'concurrent':
      return {
        statement: `${a.name} and ${b.name} are concurrent`,
        reason: `Compare ${format(a)} with ${format(b)}: ${describeLesser(a, b)}, but ${describeLesser(b, a)}.`,
      }
    case 'equal':
      return { statement: `${a.name} and ${b.name} are equal`, reason: 'They belong to the same event or version.' }
  }
}

export const caseKind: WorksheetCaseKind<VectorsCase, VectorsSolution> = {
  parse: parseVectors,
  print: serializeVectors,
  solve: solveVectors,
  draw: drawVectors,
  explain: (parsed, { fields: { latest, merged } }) => [
    { title: 'Order', answers: listPairs(parsed).map(([a, b]) => explainPair(parsed, a, b)) },
    {
      title: 'All vectors',
      answers: [
        {
          statement: `No vector is after ${latest.length > 1 ? 'any of ' : ''}${joinWithAnd(latest)}`,
          reason: 'A store with version vectors keeps only such versions. Concurrent ones are in conflict.',
        },
        {
          statement: `The entry-wise maximum is ${formatVector(parsed, merged)}`,
          reason:
            'A process that receives a timestamp takes this maximum. If a receive is an event, it then adds 1 to its own entry.',
        },
        {
          statement: 'The answers assume that all vectors come from one execution',
          reason: `The worksheet does not check whether that execution exists.${parsed.processes ? ' A missing entry is 0.' : ''}`,
        },
      ],
    },
  ],
}
