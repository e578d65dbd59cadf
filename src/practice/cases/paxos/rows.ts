import { NotationError, type NotationLine } from '../notation.ts'
import type { NumberedProposal, PaxosAcceptor, ProposalNumber } from './acceptors.ts'

/** Reads an acceptor's state, with keywords or as a row of a table. */

export const ROW_EXAMPLE = 'A: promised 5, accepted (2, red)'

const COLUMN_NAMES = {
  promised: /^(?:promised?|n_?p|minproposal|maxbal)$/i,
  accepted: /^(?:accepted|n_?a|acceptedproposal|maxvbal)$/i,
  value: /^(?:value|v_?a|acceptedvalue|maxval)$/i,
}

export type TableColumn = keyof typeof COLUMN_NAMES

export const splitPaxosWords = (text: string): string[] =>
  text.split(/[\s,;:=()[\]{}<>|]/).filter((word) => word !== '')

export const isProposalNumber = (word: string | undefined): word is ProposalNumber =>
  /^(?:-?\d+|\d+\.\d+)$/.test(word ?? '')

const isNone = (word: string | undefined): boolean => /^(?:none|nothing|null|nil|[-⊥∅])$/i.test(word ?? '')

const toColumn = (word: string | undefined): TableColumn | undefined =>
  (Object.keys(COLUMN_NAMES) as TableColumn[]).find((column) => COLUMN_NAMES[column].test(word ?? ''))

/** Returns the columns of a header such as `Acceptor | Promised | Accepted`, or `undefined` for another line. */
export function readTableHeader({ text }: NotationLine): TableColumn[] | undefined {
  const words = splitPaxosWords(
    text.replaceAll(/accepted value/gi, 'value').replaceAll(/\((?:n|number), ?v\w*\)/gi, ''),
  )
    .filter((word) => !/^(?:highest|last|number|proposal|n)$/i.test(word))
    .filter((word, at) => at > 0 || !/^(?:acceptors?|server|node|name)$/i.test(word))
  const columns = words.flatMap((word) => toColumn(word) ?? [])
  return columns.length > 1 && new Set(columns).size === words.length ? columns : undefined
}

/** Puts a keyword before each cell of a table's row. Without a header, `(2, red)` alone is an accepted proposal. */
function labelCells(cells: readonly string[], header: readonly TableColumn[] | undefined): string[] {
  const isProposal = cells.length === 2 && !isProposalNumber(cells[1]) && !cells.some(isNone)
  const columns = header ?? (isProposal ? ['accepted'] : ['promised', 'accepted'])
  const rest = [...cells]
  const labeled = columns.flatMap((column) => {
    const isPair = column === 'accepted' && !columns.includes('value') && !isNone(rest[0])
    return rest.length === 0 ? [] : [column, ...rest.splice(0, isPair ? 2 : 1)]
  })
  return [...labeled, ...rest]
}

/** `hasPromise` says whether the row states the promise. Otherwise, it is the number of the accepted proposal. */
export function readAcceptor(line: NotationLine, name: string, text: string, header?: readonly TableColumn[]) {
  const words = splitPaxosWords(text)
  const hasKeywords = toColumn(words.find((word) => !isNone(word))) !== undefined
  const cells = readCells(line, name, hasKeywords ? words : labelCells(words, header))

  const accepted = toAcceptedProposal(line, cells.get('accepted') ?? null, cells.get('value') ?? null)
  const promised = cells.get('promised') ?? accepted?.[0] ?? null
  const acceptor: PaxosAcceptor = { name, promised, accepted }
  return { acceptor, hasPromise: cells.has('promised') }
}

function failSyntax(line: NotationLine, message: string): never {
  throw new NotationError(line.number, 'syntax', message, `Write it like '${ROW_EXAMPLE}'.`)
}

/** Reads pairs of a keyword and its cell. An empty cell is `null`. */
function readCells(line: NotationLine, name: string, words: readonly string[]): Map<TableColumn, string | null> {
  const cells = new Map<TableColumn, string | null>()
  let at = 0
  const isAtKeyword = () => toColumn(words[at]) && words[at + 1] !== undefined && !toColumn(words[at + 1])

  while (at < words.length) {
    const word = words[at++]
    if (isNone(word)) continue

    const column = toColumn(word) ?? failSyntax(line, `'${word}' is not part of an acceptor’s state.`)
    if (cells.has(column))
      throw new NotationError(line.number, 'duplicate', `${name} has '${column}' twice.`, 'Keep only the latest one.')

    const cell = readCell(line, column, words[at++])
    cells.set(column, cell)

    // In `accepted (2, red)`, the value has no keyword, and it may look like one.
    const needsValue = column === 'accepted' && cell !== null && !cells.has('value')
    if (needsValue && !isAtKeyword()) cells.set('value', words[at++] ?? null)
  }
  return cells
}

function readCell(line: NotationLine, column: TableColumn, word: string | undefined): string | null {
  if (isNone(word)) return null
  if (column === 'value') return word ?? null
  if (isProposalNumber(word)) return word
  failSyntax(line, 'A proposal number must be an integer, or a round and an id such as 3.1.')
}

function toAcceptedProposal(line: NotationLine, n: string | null, value: string | null): NumberedProposal | null {
  // Many tables write 0 or -1 for "nothing yet".
  const lacksNumber = n === null || Number(n) <= 0
  const lacksValue = value === null || isNone(value)
  if (lacksNumber && lacksValue) return null

  if (n === null || value === null) failSyntax(line, 'An accepted proposal needs a number and a value.')
  return [n, value]
}
