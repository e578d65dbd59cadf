import { getMajoritySize } from '../quorums.ts'
import { NotationError } from '../notation.ts'

/** A proposal number as it is written: an integer or `round.id`. */
export type ProposalNumber = string
export type NumberedProposal = readonly [n: ProposalNumber, value: string]

export interface PaxosAcceptor {
  readonly name: string
  readonly promised: ProposalNumber | null
  readonly accepted: NumberedProposal | null
}

/** A `prepare` or `accept` step, or a `propose` question, which has no recipients. */
export interface PaxosRequest {
  readonly phase: 'prepare' | 'accept' | 'propose'
  readonly n: ProposalNumber
  /** The value as it is written. See `PaxosCase.values`. */
  readonly value: string | null
  readonly to: readonly string[]
  readonly line: number
}

export interface PaxosCase {
  readonly acceptors: readonly PaxosAcceptor[]
  readonly steps: readonly PaxosRequest[]
  readonly questions: readonly PaxosRequest[]
  /** Whether the value of an `accept` step is the proposer's `own` value (the default), or is `sent` in any case. */
  readonly values?: 'own' | 'sent' | undefined
}

function splitNumber(n: ProposalNumber): readonly [bigint, bigint] {
  const [round = '0', id = '0'] = n.split('.')
  return [BigInt(round), BigInt(id)]
}

/** Returns a key that is equal for equal numbers, such as `3` and `3.0`. */
export const normalizeProposalNumber = (n: ProposalNumber): string => splitNumber(n).join()

export function compareProposalNumbers(a: ProposalNumber, b: ProposalNumber): number {
  const [[roundA, idA], [roundB, idB]] = [splitNumber(a), splitNumber(b)]
  return Math.sign(Number(roundA - roundB || idA - idB))
}

export const formatNumberedProposal = ([n, value]: NumberedProposal): string => `(${n}, ${value})`

export const wouldAcceptorPromise = ({ promised }: PaxosAcceptor, n: ProposalNumber): boolean =>
  promised === null || compareProposalNumbers(n, promised) > 0

export const wouldAcceptorAccept = ({ promised }: PaxosAcceptor, n: ProposalNumber): boolean =>
  compareProposalNumbers(n, promised ?? n) >= 0

/**
 * Returns the acceptors that have accepted a proposal, the highest-numbered first. If a number was used for several
 * values, the `preferred` value comes first.
 */
export const sortByAcceptedProposal = (
  acceptors: readonly PaxosAcceptor[],
  preferred: string | null,
): PaxosAcceptor[] =>
  acceptors
    .filter(({ accepted }) => accepted)
    .toSorted(
      ({ accepted: a }, { accepted: b }) =>
        compareProposalNumbers(b?.[0] ?? '0', a?.[0] ?? '0') ||
        Number(b?.[1] === preferred) - Number(a?.[1] === preferred),
    )

export const findAcceptorWithHighestProposal = (
  acceptors: readonly PaxosAcceptor[],
  preferred: string | null = null,
): PaxosAcceptor | undefined => sortByAcceptedProposal(acceptors, preferred)[0]

/** The replies to one Prepare or Accept. Its acceptors are in their state before that request. */
export interface PaxosStepResult {
  readonly request: PaxosRequest
  readonly value: string | null
  /** The promises from which this step took its value. Absent if the number already had a value. */
  readonly promises: readonly PaxosAcceptor[] | undefined
  /** The value that the rules require, if the step sends another one. */
  readonly required: string | undefined
  /** Whether this step completes a majority for its proposal. */
  readonly isChoice: boolean
  readonly ok: readonly PaxosAcceptor[]
  readonly refused: readonly PaxosAcceptor[]
  readonly chosen: readonly string[]
}

interface ProposalRecord {
  readonly proposal: NumberedProposal
  readonly acceptedBy: Set<string>
}

function pickValue({ n, value, line }: PaxosRequest, promises: readonly PaxosAcceptor[], majority: number): string {
  if (promises.length < majority) {
    const message = `The steps give proposal ${n} ${promises.length === 0 ? 'none' : `only ${promises.length}`} of the ${majority} promises that it needs.`
    throw new NotationError(
      line,
      'missing',
      message,
      `Add an earlier 'prepare ${n}' step in which a majority promises. If a row has 'promised ${n}', move that promise to the step.`,
    )
  }
  const picked = findAcceptorWithHighestProposal(promises, value)?.accepted?.[1] ?? value
  if (picked !== null) return picked
  const message = `No promise for proposal ${n} reports a value.`
  throw new NotationError(line, 'missing', message, `Add the proposer’s own value, as in 'accept ${n} red'.`)
}

/** Applies the steps to the acceptors. Throws `NotationError` if an `accept` step has no value to send. */
export function applyPaxosSteps({ acceptors: initial, steps, values }: Omit<PaxosCase, 'questions'>) {
  const majority = getMajoritySize(initial.length)
  const acceptors = new Map(initial.map((acceptor) => [acceptor.name, acceptor]))
  const proposals = new Map<string, ProposalRecord>()
  /** For each number: its first proposal, and the own value that the proposer had at that time. */
  const firstUses = new Map<string, { proposal: NumberedProposal; own: string | null }>()
  const promisesByKey = new Map<string, readonly PaxosAcceptor[]>()
  const choices = new Set<ProposalRecord>()
  const getChosen = () => [...new Set(Array.from(choices, ({ proposal }) => proposal[1]))]

  /** Returns whether the proposal has just reached a majority. */
  function record(proposal: NumberedProposal, by: readonly PaxosAcceptor[], own: string | null): boolean {
    const key = normalizeProposalNumber(proposal[0])
    if (!firstUses.has(key)) firstUses.set(key, { proposal, own })
    const entry = proposals.get(`${key} ${proposal[1]}`) ?? { proposal, acceptedBy: new Set() }
    proposals.set(`${key} ${proposal[1]}`, entry)
    for (const { name } of by) entry.acceptedBy.add(name)
    if (entry.acceptedBy.size < majority || choices.has(entry)) return false
    choices.add(entry)
    return true
  }

  for (const acceptor of initial) if (acceptor.accepted) record(acceptor.accepted, [acceptor], null)
  const results = steps.map((request): PaxosStepResult => {
    const { phase, n, to, value: written } = request
    const key = normalizeProposalNumber(n)
    const earlier = promisesByKey.get(key) ?? []
    const first = firstUses.get(key)
    const legal = phase === 'prepare' ? null : (first?.proposal[1] ?? pickValue(request, earlier, majority))
    // A proposer has one own value, so another value for the same number can only be meant to be sent.
    const isSentAsWritten = values === 'sent' || (first !== undefined && written !== first.own)
    const value = isSentAsWritten ? (written ?? legal) : legal
    const recipients = to.flatMap((name) => acceptors.get(name) ?? [])
    const agrees = (acceptor: PaxosAcceptor) =>
      (value === null ? wouldAcceptorPromise : wouldAcceptorAccept)(acceptor, n)
    const ok = recipients.filter(agrees)
    for (const { name, accepted } of ok)
      acceptors.set(name, { name, promised: n, accepted: value === null ? accepted : [n, value] })
    if (value === null) promisesByKey.set(key, [...earlier, ...ok])
    const isChoice = value !== null && record([n, value], ok, written)
    return {
      request,
      value,
      promises: value !== null && !first ? earlier : undefined,
      required: legal !== null && legal !== value ? legal : undefined,
      isChoice,
      ok,
      refused: recipients.filter((acceptor) => !agrees(acceptor)),
      chosen: getChosen(),
    }
  })
  const toFact = ({ proposal, acceptedBy }: ProposalRecord) => ({ proposal, acceptedBy: [...acceptedBy] })
  return {
    results,
    final: [...acceptors.values()],
    firstProposals: Array.from(firstUses.values(), ({ proposal }) => proposal),
    proposals: Array.from(proposals.values(), toFact),
    choices: Array.from(choices, toFact),
    chosen: getChosen(),
  }
}

export type PaxosOutcome = ReturnType<typeof applyPaxosSteps>

export const toAcceptorTableRow = ({ name, promised, accepted }: PaxosAcceptor): string[] => [
  name,
  promised ?? 'none',
  accepted ? formatNumberedProposal(accepted) : 'none',
]
