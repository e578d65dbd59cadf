import { getMajoritySize } from '../quorums.ts'
import { NOTATION_NAME_PATTERN, NotationError, parseNotationLine } from '../notation.ts'
import type { NotationLine, NotationSource } from '../notation.ts'
import { formatSetting, readConvention } from '../settings.ts'
import {
  applyPaxosSteps,
  compareProposalNumbers,
  formatNumberedProposal,
  normalizeProposalNumber,
  wouldAcceptorPromise,
} from './acceptors.ts'
import type { NumberedProposal, PaxosAcceptor, PaxosCase, PaxosRequest, ProposalNumber } from './acceptors.ts'

const NAME = new RegExp(`^${NOTATION_NAME_PATTERN}$`, 'u')
const EXAMPLES = {
  row: 'A: promised 5, accepted (2, red)',
  acceptors: 'acceptors A B C',
  prepare: 'prepare 6 -> B C',
  accept: 'accept 6 green -> B C',
  propose: 'propose 7 green',
}

export const paxosValueConventions = [
  { value: 'own', label: 'Send the value that Paxos requires' },
  { value: 'sent', label: 'Send the value as written' },
] as const

const KEYWORDS = ['acceptors', 'prepare', 'accept', 'propose', 'values'] as const

export const parsePaxosLine = (line: NotationLine) => parseNotationLine(line, KEYWORDS)

export const splitPaxosWords = (text: string): string[] => text.split(/[\s,;:=()[\]{}⟨⟩]/).filter((word) => word !== '')

function failSyntax({ number }: NotationLine, message: string, form: keyof typeof EXAMPLES): never {
  throw new NotationError(number, 'syntax', message, `Write it like '${EXAMPLES[form]}'.`)
}

const readNumber = (line: NotationLine, word: string | undefined, form: keyof typeof EXAMPLES): ProposalNumber =>
  word !== undefined && /^(?:-?\d+|\d+\.\d+)$/.test(word)
    ? word
    : failSyntax(line, 'A proposal number must be an integer, or a round and an id such as 3.1.', form)

function readAcceptor(line: NotationLine, name: string, text: string): PaxosAcceptor {
  const words = splitPaxosWords(text)
  const isNone = (word?: string) => word?.toLowerCase() === 'none'
  const seen = new Set<string>()
  let promised: ProposalNumber | null = null
  let accepted: NumberedProposal | null = null
  for (let at = 0; at < words.length;) {
    const part = words[at++]?.toLowerCase() ?? ''
    if (isNone(part)) continue
    if (part !== 'promised' && part !== 'accepted')
      failSyntax(line, `'${words[at - 1]}' is not part of an acceptor’s state.`, 'row')
    if (seen.has(part))
      throw new NotationError(line.number, 'duplicate', `${name} has '${part}' twice.`, 'Keep only the latest one.')
    seen.add(part)
    if (isNone(words[at])) continue
    const n = readNumber(line, words[at++], 'row')
    if (part === 'promised') promised = n
    else accepted = [n, words[at++] ?? failSyntax(line, 'An accepted proposal needs a value.', 'row')]
  }
  if (accepted && promised !== null && compareProposalNumbers(accepted[0], promised) > 0) {
    const message = `${name} has accepted proposal ${accepted[0]}, but has promised only ${promised}.`
    throw new NotationError(line.number, 'range', message, `Raise the promised number to at least ${accepted[0]}.`)
  }
  return { name, promised: promised ?? accepted?.[0] ?? null, accepted }
}

function readRequest(line: NotationLine, phase: PaxosRequest['phase'], text: string): PaxosRequest {
  const [head = '', recipients, ...more] = text.split('->')
  const [number, value = null, ...extra] = splitPaxosWords(head)
  const n = readNumber(line, number, phase)
  const isMalformed = (recipients === undefined) !== (phase === 'propose') || (phase === 'prepare' && value !== null)
  if (isMalformed || more.length + extra.length > 0) failSyntax(line, `This '${phase}' line cannot be read.`, phase)
  return { phase, n, value, to: splitPaxosWords(recipients ?? ''), line: line.number }
}

export function parsePaxosCase({ kindLine, lines }: NotationSource): PaxosCase {
  const declared = new Map<string, PaxosAcceptor | undefined>()
  const values = new Map<string, string>()
  const requests: PaxosRequest[] = []
  for (const line of lines) {
    const statement = parsePaxosLine(line)
    if (statement.type === 'other') failSyntax(line, 'This line is not an acceptor, a step or a question.', 'row')
    if (statement.type === 'row') {
      const { name, rest } = statement
      if (declared.get(name))
        throw new NotationError(line.number, 'duplicate', `${name} has two rows.`, 'Put its whole state on one line.')
      const acceptor = readAcceptor(line, name, rest)
      declared.set(name, acceptor)
      if (!acceptor.accepted) continue
      const [n, value] = acceptor.accepted
      const other = values.get(normalizeProposalNumber(n)) ?? value
      if (other !== value)
        throw new NotationError(
          line.number,
          'duplicate',
          `Proposal ${n} has two values, ${other} and ${value}.`,
          'Give each proposal its own number.',
        )
      values.set(normalizeProposalNumber(n), value)
    } else if (statement.keyword === 'acceptors') {
      for (const name of splitPaxosWords(statement.rest)) {
        const isKeyword = KEYWORDS.some((keyword) => keyword === name.toLowerCase())
        if (isKeyword || !NAME.test(name)) failSyntax(line, `'${name}' is not a name.`, 'acceptors')
        declared.set(name, declared.get(name))
      }
    } else if (statement.keyword !== 'values') requests.push(readRequest(line, statement.keyword, statement.rest))
  }
  if (declared.size === 0)
    throw new NotationError(
      kindLine.number,
      'missing',
      'There is no acceptor.',
      `Add a line such as '${EXAMPLES.acceptors}'.`,
    )
  const acceptors = Array.from(declared, ([name, row]) => row ?? { name, promised: null, accepted: null })
  const steps = requests
    .filter(({ phase }) => phase !== 'propose')
    .map((step) => {
      const unknown = step.to.find((name) => !declared.has(name))
      if (unknown !== undefined)
        throw new NotationError(
          step.line,
          'unknown-name',
          `There is no acceptor ${unknown}.`,
          'Declare it, or correct the name.',
        )
      const recipients = new Set(step.to)
      return { ...step, to: [...declared.keys()].filter((name) => recipients.has(name)) }
    })
  const questions = requests.filter(({ phase }) => phase === 'propose')
  const parsed = { acceptors, steps, questions, values: readConvention(lines, 'values', paxosValueConventions) }
  const { final } = applyPaxosSteps(parsed)
  for (const { n, value, line } of questions) {
    if (
      value === null &&
      final.filter((acceptor) => !acceptor.accepted && wouldAcceptorPromise(acceptor, n)).length >=
        getMajoritySize(final.length)
    )
      throw new NotationError(
        line,
        'missing',
        'A majority has accepted nothing, so the proposer needs its own value.',
        `Write it like 'propose ${n} red'.`,
      )
  }
  return parsed
}

export function serializePaxosAcceptor({ name, promised, accepted }: PaxosAcceptor): string {
  const parts = [
    promised !== null && `promised ${promised}`,
    accepted && `accepted ${formatNumberedProposal(accepted)}`,
  ]
  return `${name}: ${parts.filter(Boolean).join(', ')}`.trim()
}

export const serializePaxosRequest = ({ phase, n, value, to }: Omit<PaxosRequest, 'line'>): string =>
  [phase, n, ...(value === null ? [] : [value]), ...(phase === 'propose' ? [] : ['->', ...to])].join(' ')

export const serializePaxosCase = ({ acceptors, steps, questions, values }: PaxosCase): string =>
  [
    'paxos',
    ...formatSetting('values', values),
    ...acceptors.map(serializePaxosAcceptor),
    ...[...steps, ...questions].map(serializePaxosRequest),
    '',
  ].join('\n')
