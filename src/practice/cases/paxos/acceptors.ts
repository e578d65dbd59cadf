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

/** A `prepare` or `accept` step, a `reboot`, whose number means nothing, or a `propose` question without recipients. */
export interface PaxosRequest {
  readonly phase: 'prepare' | 'accept' | 'reboot' | 'propose'
  readonly n: ProposalNumber
  /** The value as it is written. See `PaxosCase.values`. */
  readonly value: string | null
  readonly to: readonly string[]
  readonly line: number
  /** An Accept that was seen on the network. It has the written value, and may be based on any majority of the promises. */
  readonly isAsWritten?: true
}

/** The requests that one acceptor receives and its reboots, in order. */
export interface PaxosTimeline {
  readonly name: string
  readonly events: readonly PaxosRequest[]
}

export interface PaxosCase {
  readonly acceptors: readonly PaxosAcceptor[]
  readonly steps: readonly PaxosRequest[]
  readonly questions: readonly PaxosRequest[]
  /** Whether the value of an `accept` step is the proposer's `own` value (the default), or is `sent` in any case. */
  readonly values?: 'own' | 'sent' | undefined
  /** The acceptors whose promise is not written, in a case whose rows have some state. */
  readonly openPromises?: readonly string[] | undefined
  /** If set, the steps are made from these rows. */
  readonly timelines?: readonly PaxosTimeline[] | undefined
  readonly reboots?: 'keep' | 'forget' | 'forget-promise' | undefined
}

function splitNumber(n: ProposalNumber): readonly [bigint, bigint] {
  const [round = '0', id = '0'] = n.split('.')
  return [BigInt(round), BigInt(id)]
}

/** Returns a key that is equal for equal numbers, such as `3` and `3.0`. */
export const normalizeProposalNumber = (n: ProposalNumber): string => splitNumber(n).join()

export function compareProposalNumbers(a: ProposalNumber, b: ProposalNumber): number {
  const [roundA, idA] = splitNumber(a)
  const [roundB, idB] = splitNumber(b)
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

/** Returns the most promises that together allow a value. Any of them do, if they include the first. */
export function findSupporters(promises: readonly PaxosAcceptor[], value: string): PaxosAcceptor[] {
  const highestFirst = sortByAcceptedProposal(promises, value)
  const first = highestFirst.findIndex(({ accepted }) => accepted?.[1] === value)
  return [...(first < 0 ? [] : highestFirst.slice(first)), ...promises.filter(({ accepted }) => !accepted)]
}

/** The replies to one Prepare or Accept. Its acceptors are in their state before that request. */
export interface PaxosStepResult {
  readonly request: PaxosRequest
  readonly value: string | null
  /** The promises from which this step took its value. Absent if the number already had a value. */
  readonly promises: readonly PaxosAcceptor[] | undefined
  /** The value that the rules require, if the step sends another one. */
  readonly required: string | undefined
  readonly brokenRule: 'no-majority' | 'ignored-promise' | 'reused-number' | undefined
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

/** Returns the promises on which an Accept is based. */
function pickPromises({ value, isAsWritten }: PaxosRequest, promises: readonly PaxosAcceptor[], majority: number) {
  const supporters = isAsWritten && value !== null ? findSupporters(promises, value) : []
  return supporters.length < majority ? promises : promises.filter((acceptor) => supporters.includes(acceptor))
}

function pickValue(request: PaxosRequest, promises: readonly PaxosAcceptor[], majority: number): string {
  const { n, value, line, isAsWritten } = request
  if (promises.length < majority) {
    if (isAsWritten && value !== null) return value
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
  throw new NotationError(
    line,
    'missing',
    message,
    `Add the proposer’s own value, as in '${isAsWritten ? `a${n}X` : `accept ${n} red`}'.`,
  )
}

function reboot(acceptor: PaxosAcceptor, rule: PaxosCase['reboots']): PaxosAcceptor {
  if (rule === 'forget') return { ...acceptor, promised: null, accepted: null }
  return rule === 'forget-promise' ? { ...acceptor, promised: acceptor.accepted?.[0] ?? null } : acceptor
}

/** Applies the steps to the acceptors. Throws `NotationError` if an `accept` step has no value to send. */
export function applyPaxosSteps({ acceptors: initial, steps, values, reboots }: Omit<PaxosCase, 'questions'>) {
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
    const recipients = to.flatMap((name) => acceptors.get(name) ?? [])
    if (phase === 'reboot') {
      for (const acceptor of recipients) acceptors.set(acceptor.name, reboot(acceptor, reboots))
      const unused = { promises: undefined, required: undefined, brokenRule: undefined }
      return { ...unused, request, value: null, isChoice: false, ok: [], refused: [], chosen: getChosen() }
    }
    const key = normalizeProposalNumber(n)
    const earlier = promisesByKey.get(key) ?? []
    const first = firstUses.get(key)
    const promises = phase === 'accept' && !first ? pickPromises(request, earlier, majority) : undefined
    const legal = promises
      ? pickValue(request, promises, majority)
      : phase === 'accept'
        ? (first?.proposal[1] ?? null)
        : null
    // A proposer has one own value, so another value for the same number can only be meant to be sent.
    const isSentAsWritten = values === 'sent' || request.isAsWritten || (first !== undefined && written !== first.own)
    const value = isSentAsWritten ? (written ?? legal) : legal
    const agrees = (acceptor: PaxosAcceptor) =>
      (value === null ? wouldAcceptorPromise : wouldAcceptorAccept)(acceptor, n)
    const ok = recipients.filter(agrees)
    for (const { name, accepted } of ok)
      acceptors.set(name, { name, promised: n, accepted: value === null ? accepted : [n, value] })
    // An acceptor that has forgotten its promise may make it again.
    if (value === null) promisesByKey.set(key, [...new Map([...earlier, ...ok].map((one) => [one.name, one])).values()])
    const isChoice = value !== null && record([n, value], ok, written)
    const required = legal !== null && legal !== value ? legal : undefined
    const valueRule = promises ? 'ignored-promise' : 'reused-number'
    return {
      request,
      value,
      promises,
      required,
      brokenRule:
        promises && promises.length < majority ? 'no-majority' : required === undefined ? undefined : valueRule,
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
