import { joinWithAnd } from '../../../lib/format-text.ts'
import { iterateSubsets } from '../../cases/quorums.ts'
import {
  toAcceptorTableRow,
  applyPaxosSteps,
  findAcceptorWithHighestProposal,
  type PaxosAcceptor,
  type PaxosRequest,
} from '../../cases/paxos/acceptors.ts'
import { drawBoxTable } from '../../cases/paxos/draw.ts'
import { explainProposedValue } from '../../cases/paxos/explain.ts'
import { serializePaxosCase } from '../../cases/paxos/notation.ts'
import { toProposalScenario } from '../../cases/paxos/scenario.ts'
import { getSingleValueAnswer, gradeAllOrNothing } from '../answers.ts'
import type { QuestionType } from '../question-type.ts'
import { drawChoiceButtons } from './choice-buttons.ts'

interface PaxosRound {
  readonly acceptors: readonly PaxosAcceptor[]
  readonly n: string
  /** The proposer's own value. */
  readonly value: string
  readonly quorum: readonly string[]
}

const FIELD = 'value'
const NAMES = ['A', 'B', 'C', 'D', 'E']
const QUORUMS = [...iterateSubsets(NAMES, 3)]
const VALUES = ['blue', 'gold', 'pink', 'red']
const OPTIONS = VALUES.map((value) => ({ value, label: value }))

const getPromises = ({ acceptors, quorum }: PaxosRound) => acceptors.filter(({ name }) => quorum.includes(name))
const getRightValue = (given: PaxosRound): string =>
  findAcceptorWithHighestProposal(getPromises(given))?.accepted?.[1] ?? given.value
const getHighestValue = ({ acceptors, value }: PaxosRound): string =>
  findAcceptorWithHighestProposal(acceptors)?.accepted?.[1] ?? value

function getMostFrequentValue(given: PaxosRound): string {
  const values = getPromises(given).flatMap(({ accepted }) => accepted?.[1] ?? [])
  return values.find((value, at) => values.indexOf(value) < at) ?? getRightValue(given)
}

function findTrap(given: PaxosRound): string | undefined {
  const right = getRightValue(given)
  if (right === given.value) return getHighestValue(given) === right ? undefined : 'free-choice'
  if (getMostFrequentValue(given) !== right) return 'outvoted'
  return getHighestValue(given) === right ? undefined : 'higher-elsewhere'
}

const DIAGNOSES = {
  'most-frequent': 'You counted how often a value is reported. Only the proposal numbers matter.',
  'sees-all-acceptors': 'You used an acceptor that did not reply. The proposer knows only what the promises report.',
  'own-value':
    'You kept the proposer’s own value. A proposer may do that only if no promise reports an accepted proposal.',
}

export const questionType: QuestionType<PaxosRound> = {
  traps: ['outvoted', 'higher-elsewhere', 'free-choice'],
  misconceptions: {
    'most-frequent': {
      title: 'Proposes the most frequent value',
      answer: (given) => ({ [FIELD]: getMostFrequentValue(given) }),
    },
    'sees-all-acceptors': {
      title: 'Uses acceptors that did not reply',
      answer: (given) => ({ [FIELD]: getHighestValue(given) }),
    },
    'own-value': { title: 'Always proposes the proposer’s own value', answer: ({ value }) => ({ [FIELD]: value }) },
  },
  generate(random, trap) {
    const [value = '', ...earlierValues] = random.shuffle(VALUES)
    const pickNames = (count: number) => random.shuffle(NAMES).slice(0, count).toSorted()
    let n = 0
    // Earlier proposers each reached a majority with Prepare, and at most two acceptors with Accept.
    const steps = earlierValues.flatMap((earlier): PaxosRequest[] => {
      n += random.integer(1, 4)
      return [
        { phase: 'prepare', n: String(n), value: null, to: pickNames(3), line: 0 },
        {
          phase: 'accept',
          n: String(n),
          value: earlier,
          to: pickNames(random.pick(trap === 'outvoted' ? [1, 2] : [0, 1, 1, 2])),
          line: 0,
        },
      ]
    })
    const { final } = applyPaxosSteps({
      acceptors: NAMES.map((name) => ({ name, promised: null, accepted: null })),
      steps,
    })
    const round = { acceptors: final, n: String(n + random.integer(1, 4)), value }
    return random
      .shuffle(QUORUMS)
      .map((quorum) => ({ ...round, quorum }))
      .find((given) => findTrap(given) === trap)
  },
  getPrompt: ({ n, value, quorum }) => ({
    situation: `Five acceptors run single-decree Paxos. The table shows the number that each has promised, and the last proposal that it accepted, as (number, value). A proposer wants the value ${value}, and uses it if Paxos allows that. Starting from this state, it sends Prepare(${n}) and gets promises from ${joinWithAnd(quorum)} only.`,
    question: `Which value does the proposer send in its Accept?`,
    instruction: 'Select the value below the table.',
  }),
  getFields: () => [{ id: FIELD, label: 'Value', type: 'choice', options: OPTIONS, isInFigure: true }],
  getKey: (given) => ({ [FIELD]: getRightValue(given) }),
  grade: (given, answer) =>
    gradeAllOrNothing(questionType, given, answer, DIAGNOSES, [explainProposedValue(getPromises(given), given.value)]),
  draw(given, answer, { layout, isChecked }) {
    const { acceptors, quorum } = given
    const source = isChecked ? findAcceptorWithHighestProposal(getPromises(given)) : undefined
    const rows = acceptors.map((acceptor) => [
      ...toAcceptorTableRow(acceptor),
      quorum.includes(acceptor.name) ? 'yes' : 'no',
    ])
    const table = drawBoxTable(['acceptor', 'promised', 'accepted', 'replies'], rows, [4, 4], layout, (row, column) =>
      acceptors[row] === source && column === 2 ? { tone: 'right', isBold: true } : {},
    )
    const key = isChecked ? getRightValue(given) : undefined
    const buttons = drawChoiceButtons(OPTIONS, getSingleValueAnswer(answer, FIELD), key, table, layout)
    return { width: table.right + 4, height: buttons.bottom + 4, shapes: [...table.shapes, ...buttons.shapes] }
  },
  applyGesture: (_given, answer, gesture) => (gesture.type === 'tap' ? { [FIELD]: gesture.target } : answer),
  toCaseText: ({ acceptors, n, value }) =>
    serializePaxosCase({ acceptors, steps: [], questions: [{ phase: 'propose', n, value, to: [], line: 0 }] }),
  toScenario: ({ acceptors, quorum, n, value }) => toProposalScenario(acceptors, quorum, n, value),
}
