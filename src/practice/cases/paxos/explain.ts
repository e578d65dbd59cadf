import { joinWithAnd } from '../../../lib/format-text.ts'
import { MAX_LISTED_SOLUTIONS } from '../case-kind.ts'
import type { WorksheetAnswer, WorksheetAnswerSection, WorksheetViewState } from '../case-kind.ts'
import {
  toAcceptorTableRow,
  findAcceptorWithHighestProposal,
  formatNumberedProposal,
  wouldAcceptorPromise,
} from './acceptors.ts'
import type { PaxosAcceptor, PaxosCase, PaxosRequest, PaxosStepResult } from './acceptors.ts'
import type { PaxosSolution } from './solve.ts'

const listAcceptors = (acceptors: readonly PaxosAcceptor[]): string => joinWithAnd(acceptors.map(({ name }) => name))

/** Says how a proposer picks its value from the promises of these acceptors. */
export function explainProposedValue(promises: readonly PaxosAcceptor[], ownValue: string | null): string {
  const highest = findAcceptorWithHighestProposal(promises)
  const source = `${promises.length === 1 ? 'promise' : 'promises'} of ${listAcceptors(promises)}`
  if (!highest?.accepted)
    return `There is no accepted proposal in the ${source}, so the proposer uses its own value, ${ownValue}.`
  const { name, accepted } = highest
  return `The highest-numbered accepted proposal in the ${source} is ${name}’s ${formatNumberedProposal(accepted)}, so the proposer must use ${accepted[1]}.`
}

/** For example "B and C promise, A refuses". */
export function summarizePaxosReplies({ request: { phase }, ok, refused }: PaxosStepResult): string {
  const describe = (list: readonly PaxosAcceptor[], verb: string) =>
    list.length === 0 ? [] : [`${listAcceptors(list)} ${verb}${list.length === 1 ? 's' : ''}`]
  return (
    [...describe(ok, phase === 'prepare' ? 'promise' : 'accept'), ...describe(refused, 'refuse')].join('; ') ||
    'no acceptor receives it'
  )
}

export const formatPrepareOrAccept = ({ request: { n }, value }: PaxosStepResult): string =>
  value === null ? `Prepare(${n})` : `Accept(${n}, ${value})`

function explainStep(result: PaxosStepResult, position: number, results: readonly PaxosStepResult[]): WorksheetAnswer {
  const { request, value, promises, ok, refused } = result
  const { n } = request
  const describePromise = ({ name, promised }: PaxosAcceptor, isOk: boolean) => {
    if (promised === null) return `${name} has promised nothing`
    const relation =
      value === null ? (isOk ? 'lower than' : 'not lower than') : isOk ? 'not higher than' : 'higher than'
    return `${name} has promised ${promised}, which is ${relation} ${n}`
  }
  const describeReport = ({ accepted }: PaxosAcceptor) =>
    value === null
      ? `promises and reports ${accepted ? formatNumberedProposal(accepted) : 'no accepted proposal'}`
      : 'accepts'
  const isNewChoice = position > 0 && result.chosen.length > (results[position - 1]?.chosen.length ?? 0)
  const sentences = [
    ...(value === null
      ? []
      : [
          promises
            ? explainProposedValue(promises, request.value)
            : `Proposal ${n} already has the value ${value}, and keeps it.`,
        ]),
    ...ok.map((acceptor) => `${describePromise(acceptor, true)}, so it ${describeReport(acceptor)}.`),
    ...refused.map((acceptor) => `${describePromise(acceptor, false)}, so it refuses.`),
    ...(isNewChoice ? [`A majority has now accepted proposal ${n}, so ${value} is chosen.`] : []),
  ]
  const statement = `Step ${position + 1}, ${formatPrepareOrAccept(result)}: ${summarizePaxosReplies(result)}`
  return { statement, reason: sentences.join(' ') || 'Nothing changes.' }
}

function explainChoice({
  fields: { majority },
  evidence: { choices, chosen, final },
}: PaxosSolution): WorksheetAnswer[] {
  const share = `${majority} of ${final.length}`
  if (choices.length === 0) {
    const reason = `A value is chosen when a majority (${share}) has accepted it under the same number, and no number here has that many. A row shows only an acceptor’s latest accepted proposal, not earlier ones.`
    return [{ statement: 'The case shows no chosen value', reason }]
  }
  const answers = chosen.map((value): WorksheetAnswer => {
    const facts = choices
      .filter(({ proposal }) => proposal[1] === value)
      .map(({ proposal, acceptedBy }) => `${joinWithAnd(acceptedBy)} accepted ${formatNumberedProposal(proposal)}.`)
    return {
      statement: `The value ${value} is chosen`,
      verdict: 'yes',
      reason: `${facts.join(' ')} A majority is ${share}.`,
    }
  })
  const reason = 'Paxos never chooses two values, so it cannot reach the state in the rows.'
  return chosen.length === 1 ? answers : [...answers, { statement: 'Agreement is violated', verdict: 'no', reason }]
}

function explainQuestion(
  { n, value: own }: PaxosRequest,
  position: number,
  { fields, evidence: { final } }: PaxosSolution,
): WorksheetAnswerSection {
  const title = `Proposal ${n}`
  const { byQuorum, values } = fields.proposals[position] ?? {}
  if (!byQuorum || !values)
    return {
      title,
      answers: [
        {
          statement: `The value of proposal ${n} is undecided`,
          verdict: 'undecided',
          reason: 'There are too many quorums to list, so the search gave up.',
        },
      ],
    }
  const quorums = Object.entries(byQuorum)
  const answers = values.map((value): WorksheetAnswer => {
    const matching = quorums.filter(([, other]) => other === value)
    const members = matching[0]?.[0].split(' ') ?? []
    const example = explainProposedValue(
      final.filter(({ name }) => members.includes(name)),
      own,
    )
    return {
      statement: `Proposal ${n} has the value ${value} with ${matching.length} of ${quorums.length} quorums`,
      reason: example,
    }
  })
  const refusers = final.filter((acceptor) => !wouldAcceptorPromise(acceptor, n))
  if (refusers.length > 0) {
    const facts = joinWithAnd(refusers.map(({ name, promised }) => `${name} has promised ${promised}`))
    const statement =
      values.length === 0
        ? `Proposal ${n} cannot get a majority of promises`
        : `Prepare(${n}) is refused by ${listAcceptors(refusers)}`
    answers.push({
      statement,
      verdict: 'no',
      reason: `${facts}. An acceptor promises only if the new number is higher.`,
    })
  }
  if (own !== null && values.length > 0 && !values.includes(own)) {
    const reason = 'In every quorum that promises, the highest-numbered accepted proposal has another value.'
    answers.push({ statement: `Proposal ${n} cannot have the proposer’s own value, ${own}`, verdict: 'no', reason })
  }
  const rows = quorums.slice(0, MAX_LISTED_SOLUTIONS).map(([quorum, value]) => [quorum, value ?? '(refused)'])
  return {
    title,
    answers,
    table: [[rows.length < quorums.length ? `First ${rows.length} quorums` : 'Quorum', 'Value'], ...rows],
  }
}

export function explainPaxosCase(
  parsed: PaxosCase,
  solution: PaxosSolution,
  view: WorksheetViewState,
): WorksheetAnswerSection[] {
  const { results, final } = solution.evidence
  const steps = results.map(explainStep)
  const selected = steps.filter((_, position) => view['selected'] === `request ${position}`)
  const table = [['Acceptor', 'Promised at the end', 'Accepted at the end'], ...final.map(toAcceptorTableRow)]
  return [
    ...(selected.length > 0 ? [{ title: 'Selected step', answers: selected }] : []),
    ...(steps.length > 0 ? [{ title: 'Steps', answers: steps, table }] : []),
    { title: 'Chosen value', answers: explainChoice(solution) },
    ...parsed.questions.map((question, position) => explainQuestion(question, position, solution)),
  ]
}
