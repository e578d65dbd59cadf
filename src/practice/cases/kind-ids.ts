import { NotationError, type NotationLine } from './notation.ts'

export const worksheetKindTitles = {
  'space-time': 'Space-time diagram',
  vectors: 'Vector timestamps',
  broadcast: 'Broadcast',
  mutex: 'Mutual exclusion',
  election: 'Leader election',
  history: 'Client history',
  schedule: 'Transaction schedule',
  raft: 'Raft logs',
  paxos: 'Paxos acceptors',
  chord: 'Chord ring',
  quorum: 'Quorums',
  'clock-sync': 'Clock synchronization',
} as const

export type WorksheetKindId = keyof typeof worksheetKindTitles

export const worksheetKindIds = Object.keys(worksheetKindTitles) as readonly WorksheetKindId[]

const simplify = (name: string): string => name.toLowerCase().replaceAll(/[\s:‐–—-]/g, '')

/** Throws `NotationError`. */
export function readWorksheetKindId({ number, text }: NotationLine): WorksheetKindId {
  const id = worksheetKindIds.find((candidate) =>
    [candidate, worksheetKindTitles[candidate]].some((name) => simplify(name) === simplify(text)),
  )
  if (id) return id
  const message = text === '' ? 'The input is empty.' : 'The first line does not name a worksheet.'
  throw new NotationError(
    number,
    'kind',
    message,
    `Start with a line that has only one of: ${worksheetKindIds.join(', ')}.`,
  )
}
