import { isSameList } from '#engine/lib/lists.ts'
import { memoizeWeak } from '#engine/lib/memoize.ts'
import { explainLinearizability } from '#practice/cases/history/explain.ts'
import { getOperationNames, serializeHistoryCase, type HistoryCase } from '#practice/cases/history/notation.ts'
import { solveHistory } from '#practice/cases/history/solve.ts'
import { getListAnswer, getSingleValueAnswer } from '../answers.ts'
import { scoreField, scoreVerdict } from '../marking-scheme.ts'
import type { AnswerField, QuestionAnswer, QuestionFeedback, QuestionSize, QuestionType } from '../question-type.ts'
import { createConflictReason } from './conflict-reason.ts'
import {
  drawLinearizationPoints,
  getAnsweredLinearization,
  getAnsweredPoints,
  moveLinearizationPoint,
} from './linearization-points.ts'
import { explainPossibleValues, listPossibleValues, listStartedValues, listStoredValues } from './read-values.ts'
import {
  findTrivialLinearization,
  findMisorderedOps,
  generateQuestionHistory,
  createOrderField,
  listLegalOrders,
  describeRegisterHistory,
  hasCompareAndSet,
  MAX_VALID_ORDERS,
  storesValue,
  sortNamesByRank,
} from './register-history.ts'
import { assignLinearizationPoints, toSingleServerScenario, toStaleReplicasScenario } from './register-scenario.ts'

/** At exam size, the question also asks which values the read with the index `askedRead` could return. */
type HistoryQuestion = HistoryCase & { readonly askedRead?: number }

const VIOLATION_TRAPS = ['stale-read', 'reads-disagree']
const NOT_LINEARIZABLE: QuestionAnswer = { verdict: 'no', order: [] }

const toAnswer = (order: readonly string[] | undefined): QuestionAnswer =>
  order ? { verdict: 'yes', order } : NOT_LINEARIZABLE

/** Counts the reads that are impossible even if all other reads are left out. */
const countStaleReads = (history: HistoryCase): number =>
  history.operations.filter((read) => {
    const operations = history.operations.filter((other) => other === read || storesValue(other))
    return read.action === 'read' && listLegalOrders({ ...history, operations }, true).length === 0
  }).length

function hasTrap(history: HistoryCase, trap: string, size: QuestionSize): boolean {
  if (findTrivialLinearization(history)) return false
  const orders = listLegalOrders(history, true)
  if (VIOLATION_TRAPS.includes(trap))
    return orders.length === 0 && countStaleReads(history) === (trap === 'stale-read' ? 1 : 0)
  if (orders.length === 0 || orders.length > MAX_VALID_ORDERS[size]) return false
  if (findMisorderedOps(history, getAnsweredLinearization(history, {}), true).length === 0) return false
  const [first = '', second = ''] = sortNamesByRank(history, (operation) =>
    storesValue(operation) ? operation.start : 99,
  )
  const areWritesSwapped = orders.every((order) => order.indexOf(second) < order.indexOf(first))
  if (areWritesSwapped) return trap === 'writes-swapped'
  const { operations } = history
  const isEarly = operations.some((read) =>
    operations.some((write) => storesValue(write) && write.value === read.value && read.end < write.end),
  )
  return trap === (isEarly ? 'early-write' : 'late-write')
}

const DIAGNOSES = {
  'call-or-return-order':
    'An operation does not have to take effect at its call or at its return. It may take effect at any moment in between.',
  'checks-reads-one-by-one':
    'Each read alone is possible, but that is not enough. One order must explain all reads together.',
  'allows-stale-read':
    'You accepted a stale read. A read must not return a value that was overwritten before the read was called.',
}

function diagnose(
  history: HistoryCase,
  answer: QuestionAnswer,
  isLinearizable: boolean,
): keyof typeof DIAGNOSES | undefined {
  const verdict = getSingleValueAnswer(answer, 'verdict')
  if (!isLinearizable && verdict !== 'yes') return undefined
  if (!isLinearizable) return countStaleReads(history) === 0 ? 'checks-reads-one-by-one' : 'allows-stale-read'
  const order = getAnsweredLinearization(history, answer)
  const isByTime = (side: 'start' | 'end') =>
    isSameList(
      order,
      sortNamesByRank(history, (operation) => operation[side]),
    )
  return verdict === 'no' || (verdict === 'yes' && (isByTime('start') || isByTime('end')))
    ? 'call-or-return-order'
    : undefined
}

const getKey = (history: HistoryCase): QuestionAnswer => toAnswer(listLegalOrders(history, true)[0])

const listValuesAlone = (history: HistoryCase, read: number) => listPossibleValues(history, read, true)

/** Adds the values for the asked read, by the right rule or a wrong one. */
const withValues = (
  question: HistoryQuestion,
  answer: QuestionAnswer,
  listValues: (history: HistoryCase, read: number) => string[] = listPossibleValues,
): QuestionAnswer =>
  question.askedRead === undefined ? answer : { ...answer, values: listValues(question, question.askedRead) }

/** In a linearizable history, the read must have a value that only the other results rule out. */
function canAskAbout(history: HistoryCase, read: number, isLinearizable: boolean): boolean {
  if (history.operations[read]?.action !== 'read') return false
  const alone = listValuesAlone(history, read)
  if (isLinearizable && alone.length < 2) return false
  const { length } = listPossibleValues(history, read)
  return length > 0 && (!isLinearizable || length < alone.length)
}

const createValuesField = (history: HistoryCase, read: number): AnswerField => ({
  id: 'values',
  label: `Values that ${getOperationNames(history)[read]} could return`,
  type: 'set',
  options: listStoredValues(history).map((value) => ({ value, label: value })),
})

/** Wrong values cost half of the marks. */
function gradeValues(history: HistoryCase, read: number, answer: QuestionAnswer, feedback: QuestionFeedback) {
  const given = getListAnswer(answer, 'values')
  const right = listPossibleValues(history, read)
  const extra = given.filter((value) => !right.includes(value))
  const alone = listValuesAlone(history, read)
  const started = listStartedValues(history, read)
  const diagnoses = new Set(
    extra
      .filter((value) => started.includes(value))
      .map((value) => (alone.includes(value) ? 'checks-reads-one-by-one' : 'allows-stale-read')),
  )
  const added = [...diagnoses].filter((id) => !feedback.misconceptions.includes(id))
  const isRight = extra.length === 0 && right.every((value) => given.includes(value))
  return {
    score: feedback.score * (isRight ? 1 : 0.5),
    misconceptions: [...feedback.misconceptions, ...added],
    notes: [...feedback.notes, ...added.map((id) => DIAGNOSES[id]), explainPossibleValues(history, read)],
  }
}

function gradeOrder(history: HistoryCase, answer: QuestionAnswer): QuestionFeedback {
  const solution = solveHistory(history)
  const isLinearizable = solution.fields.linearizable === true
  const verdict = getSingleValueAnswer(answer, 'verdict')
  const order = getAnsweredLinearization(history, answer)
  const errors = verdict === 'yes' ? findMisorderedOps(history, order, true) : []
  if (verdict === 'yes' && errors.length === 0) {
    const note = `In the order ${order.join(', ')}, every operation takes effect between its call and its return, and every ${hasCompareAndSet(history) ? 'result matches' : 'read returns'} the latest value.`
    return { score: 1, misconceptions: [], notes: [note] }
  }
  const reason = `The history is ${isLinearizable ? '' : 'not '}linearizable. ${explainLinearizability(history, solution)}`
  const id = diagnose(history, answer, isLinearizable)
  return {
    score: verdict === 'no' && !isLinearizable ? 1 : 0,
    misconceptions: id ? [id] : [],
    notes: [...(id ? [DIAGNOSES[id]] : []), ...errors.map(({ sentence }) => sentence), reason],
  }
}

/** In a mock exam, the values of the read have this share of the marks. */
const VALUES_SHARE = 0.4

export const questionType: QuestionType<HistoryQuestion> = {
  traps: ['writes-swapped', 'early-write', 'late-write', ...VIOLATION_TRAPS],
  misconceptions: {
    'call-or-return-order': {
      title: 'Orders operations by their calls or their returns',
      answer: (history) => withValues(history, toAnswer(findTrivialLinearization(history))),
    },
    'checks-reads-one-by-one': {
      title: 'Checks each read separately',
      answer: (history) =>
        withValues(
          history,
          countStaleReads(history) > 0
            ? NOT_LINEARIZABLE
            : toAnswer(listLegalOrders(history, true)[0] ?? getAnsweredLinearization(history, {})),
          listValuesAlone,
        ),
    },
    'allows-stale-read': {
      title: 'Lets a read return a value that was already overwritten',
      answer: (history) =>
        withValues(
          history,
          countStaleReads(history) > 0 ? toAnswer(getAnsweredLinearization(history, {})) : getKey(history),
          listStartedValues,
        ),
    },
  },
  generate(random, trap, size) {
    const isLinearizable = !VIOLATION_TRAPS.includes(trap)
    const history = generateQuestionHistory(random, size, isLinearizable)
    if (!history || !hasTrap(history, trap, size)) return undefined
    if (size === 'short') return history
    const indexes = random.shuffle([...history.operations.keys()])
    const askedRead = indexes.find((index) => canAskAbout(history, index, isLinearizable))
    return askedRead === undefined ? undefined : { ...history, askedRead }
  },
  getPrompt: (history) => ({
    situation: describeRegisterHistory(history),
    question: `Is this history linearizable? If so, give a valid order.${
      history.askedRead === undefined
        ? ''
        : ` If all other results stay the same, for which results of ${getOperationNames(history)[history.askedRead]} is the history linearizable?`
    }`,
    instruction:
      'Drag each point to the moment at which its operation takes effect, or answer that this is impossible.',
  }),
  getFields: (history) => [
    {
      id: 'verdict',
      label: 'The history is',
      type: 'choice',
      options: [
        { value: 'yes', label: 'Linearizable' },
        { value: 'no', label: 'Not linearizable' },
      ],
    },
    createOrderField(history),
    ...(history.askedRead === undefined ? [] : [createValuesField(history, history.askedRead)]),
  ],
  getKey: (history) => withValues(history, getKey(history)),
  getOtherKeys: (history) =>
    listLegalOrders(history, true)
      .slice(1)
      .map((order) => withValues(history, toAnswer(order))),
  findMissingPart({ askedRead }, answer) {
    if (getSingleValueAnswer(answer, 'verdict') === '') return 'Choose whether the history is linearizable.'
    const lacksValues = askedRead !== undefined && getListAnswer(answer, 'values').length === 0
    return lacksValues ? 'Select the values that the read could return.' : undefined
  },
  grade(history, answer) {
    const feedback = gradeOrder(history, answer)
    return history.askedRead === undefined ? feedback : gradeValues(history, history.askedRead, answer, feedback)
  },
  markingScheme: {
    getReason: memoizeWeak((history: HistoryQuestion) => ({
      ...createConflictReason(history, true),
      isAsked: ({ verdict }: QuestionAnswer) => verdict === 'no',
    })),
    score({ answer, key, lacksReason }, history) {
      const hasEvidence = gradeOrder(history, answer).score === 1 && !lacksReason
      const verdict = scoreVerdict(answer['verdict'] === key['verdict'], hasEvidence)
      if (history.askedRead === undefined) return verdict

      const values = scoreField(createValuesField(history, history.askedRead), answer, key)
      return (1 - VALUES_SHARE) * verdict + VALUES_SHARE * values
    },
  },
  draw: drawLinearizationPoints,
  applyGesture: moveLinearizationPoint,
  toCaseText: serializeHistoryCase,
  toScenario(history, answer) {
    if (hasCompareAndSet(history)) return undefined
    const own = getSingleValueAnswer(answer, 'verdict') === 'yes' ? getAnsweredPoints(history, answer) : undefined
    const isValid = findMisorderedOps(history, getAnsweredLinearization(history, answer), true).length === 0
    if (own) return toSingleServerScenario(history, own, isValid)
    const points = assignLinearizationPoints(history, listLegalOrders(history, true)[0] ?? [])
    return points ? toSingleServerScenario(history, points, true) : toStaleReplicasScenario(history)
  },
}
