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
  /** The proposer's own value. */
  readonly value: string | null
  readonly to: readonly string[]
  readonly line: number
}

export interface PaxosCase {
  readonly acceptors: readonly PaxosAcceptor[]
  readonly steps: readonly PaxosRequest[]
  readonly questions: readonly PaxosRequest[]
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

/** Returns the first acceptor with the highest-numbered accepted proposal, if any has accepted one. */
export const findAcceptorWithHighestProposal = (acceptors: readonly PaxosAcceptor[]): PaxosAcceptor | undefined =>
  acceptors.reduce<PaxosAcceptor | undefined>(
    (best, next) =>
      next.accepted && (!best?.accepted || compareProposalNumbers(next.accepted[0], best.accepted[0]) > 0)
        ? next
        : best,
    undefined,
  )

/** The replies to one Prepare or Accept. Its acceptors are in their state before that request. */
export interface PaxosStepResult {
  readonly request: PaxosRequest
  readonly value: string | null
  /** The promises from which this step took its value. Absent if the number already had a value. */
  readonly promises: readonly PaxosAcceptor[] | undefined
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
    const message = `Proposal ${n} has ${promises.length} of the ${majority} promises that it needs.`
    throw new NotationError(
      line,
      'missing',
      message,
      `Add an earlier 'prepare ${n}' step in which a majority promises.`,
    )
  }
  const picked = findAcceptorWithHighestProposal(promises)?.accepted?.[1] ?? value
  if (picked !== null) return picked
  const message = `No promise for proposal ${n} reports a value.`
  throw new NotationError(line, 'missing', message, `Add the proposer’s own value, as in 'accept ${n} red'.`)
}

/** Applies the steps to the acceptors. Throws `NotationError` if an `accept` step has no value to send. */
export function applyPaxosSteps({ acceptors: initial, steps }: Omit<PaxosCase, 'questions'>) {
  const majority = getMajoritySize(initial.length)
  const acceptors = new Map(initial.map((acceptor) => [acceptor.name, acceptor]))
  const proposals = new Map<string, ProposalRecord>()
  const promisesByKey = new Map<string, readonly PaxosAcceptor[]>()
  const choices = new Set<ProposalRecord>()
  const getChosen = () => [...new Set(Array.from(choices, ({ proposal }) => proposal[1]))]

  function record(proposal: NumberedProposal, by: readonly PaxosAcceptor[]): void {
    const key = normalizeProposalNumber(proposal[0])
    const entry = proposals.get(key) ?? { proposal, acceptedBy: new Set() }
    proposals.set(key, entry)
    for (const { name } of by) entry.acceptedBy.add(name)
    if (entry.acceptedBy.size >= majority) choices.add(entry)
  }

  for (const acceptor of initial) if (acceptor.accepted) record(acceptor.accepted, [acceptor])
  const results = steps.map((request): PaxosStepResult => {
    const { phase, n, to } = request
    const key = normalizeProposalNumber(n)
    const earlier = promisesByKey.get(key) ?? []
    const known = proposals.get(key)?.proposal[1]
    const value = phase === 'prepare' ? null : (known ?? pickValue(request, earlier, majority))
    const recipients = to.flatMap((name) => acceptors.get(name) ?? [])
    const agrees = (acceptor: PaxosAcceptor) =>
      value === null ? wouldAcceptorPromise(acceptor, n) : compareProposalNumbers(n, acceptor.promised ?? n) >= 0
    const ok = recipients.filter(agrees)
    for (const { name, accepted } of ok)
      acceptors.set(name, { name, promised: n, accepted: value === null ? accepted : [n, value] })
    if (value === null) promisesByKey.set(key, [...earlier, ...ok])
    else record([n, value], ok)
    const promises = value !== null && known === undefined ? earlier : undefined
    return {
      request,
      value,
      promises,
      ok,
      refused: recipients.filter((acceptor) => !agrees(acceptor)),
      chosen: getChosen(),
    }
  })
  return {
    results,
    final: [...acceptors.values()],
    proposals: Array.from(proposals.values(), ({ proposal }) => proposal),
    choices: Array.from(choices, ({ proposal, acceptedBy }) => ({ proposal, acceptedBy: [...acceptedBy] })),
    chosen: getChosen(),
  }
}

export type PaxosOutcome = ReturnType<typeof applyPaxosSteps>

export const toAcceptorTableRow = ({ name, promised, accepted }: PaxosAcceptor): string[] => [
  name,
  promised ?? 'none',
  accepted ? formatNumberedProposal(accepted) : 'none',
]
