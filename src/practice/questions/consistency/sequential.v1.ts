import { memoizeWeak } from '#engine/lib/memoize.ts'
import {
  drawHistoryOperations,
  drawOrderNumberBadge,
  drawTimeGrid,
  toHistoryClickTarget,
} from '#practice/cases/history/draw.ts'
import { explainLinearizability, explainSequentialConsistency } from '#practice/cases/history/explain.ts'
import { layOutHistory } from '#practice/cases/history/layout.ts'
import {
  getOperationNames,
  NIL_VALUE,
  serializeHistoryCase,
  type HistoryCase,
} from '#practice/cases/history/notation.ts'
import { solveHistory } from '#practice/cases/history/solve.ts'
import { getListAnswer, getSingleValueAnswer, toggleAnswerOption } from '../answers.ts'
import { scoreVerdict } from '../marking-scheme.ts'
import type { QuestionAnswer, QuestionType } from '../question-type.ts'
import { createConflictReason } from './conflict-reason.ts'
import {
  addOrderCaption,
  findTrivialLinearization,
  findMisorderedOps,
  generateQuestionHistory,
  createOrderField,
  listLegalOrders,
  describeRegisterHistory,
  hasCompareAndSet,
  MAX_VALID_ORDERS,
} from './register-history.ts'
import { assignLinearizationPoints, toSingleServerScenario, toStaleReplicasScenario } from './register-scenario.ts'

type Level = 'linearizable' | 'sequential' | 'neither'

function classify(history: HistoryCase): { level: Level; orders: readonly (readonly string[])[] } {
  const orders = listLegalOrders(history, false)
  if (orders.length === 0) return { level: 'neither', orders }
  const linearizations = listLegalOrders(history, true)
  return linearizations.length > 0 ? { level: 'linearizable', orders: linearizations } : { level: 'sequential', orders }
}

/** A client that reads nil right after its own write makes the question too easy. */
const missesOwnWrite = ({ operations }: HistoryCase): boolean =>
  operations.some(({ client, value }, i) => {
    const previous = operations[i - 1]
    return value === NIL_VALUE && previous?.client === client && previous.action === 'write'
  })

function getKey(history: HistoryCase): QuestionAnswer {
  const { level, orders } = classify(history)
  return { level, order: orders[0] ?? [] }
}

/** Each misconception takes a history of the level `is` for one of the level `takenFor`. */
const CONFUSIONS = [
  {
    id: 'keeps-real-time',
    title: 'Requires real-time order for sequential consistency',
    is: 'sequential',
    takenFor: 'neither',
    diagnosis:
      'Sequential consistency ignores real time. It may reorder operations of different clients, even if they do not overlap.',
  },
  {
    id: 'ignores-real-time',
    title: 'Treats any legal order as a linearization',
    is: 'sequential',
    takenFor: 'linearizable',
    diagnosis:
      'For linearizability, it is not enough that every read returns the latest value in the order. An operation that returns before another is called must also come first.',
  },
  {
    id: 'ignores-program-order',
    title: 'Reorders the operations of one client',
    is: 'neither',
    takenFor: 'sequential',
    diagnosis: 'Sequential consistency must keep each client’s own operations in order.',
  },
  {
    id: 'call-or-return-order',
    title: 'Orders operations by their calls or their returns',
    is: 'linearizable',
    takenFor: 'sequential',
    diagnosis:
      'In a linearization, an operation does not have to take effect at its call or at its return. It may take effect at any moment in between.',
  },
] as const

/** Returns an order in which every result is right, without regard to the order of each client's operations. */
function ignoreProgramOrder(history: HistoryCase): readonly string[] {
  const names = getOperationNames(history)
  const operations = history.operations.map((operation, i) => ({ ...operation, client: i, customName: names[i] ?? '' }))
  return listLegalOrders({ ...history, operations }, false)[0] ?? names
}

function answerWithConfusion(history: HistoryCase, { is, takenFor }: (typeof CONFUSIONS)[number]): QuestionAnswer {
  const { level, orders } = classify(history)
  if (level !== is) return getKey(history)
  return { level: takenFor, order: takenFor === 'neither' ? [] : (orders[0] ?? ignoreProgramOrder(history)) }
}

function findAnswerErrors(history: HistoryCase, answer: QuestionAnswer) {
  const level = getSingleValueAnswer(answer, 'level')
  return level === 'neither' ? [] : findMisorderedOps(history, getListAnswer(answer, 'order'), level === 'linearizable')
}

/** In a mock exam, the score for an order that proves sequential consistency, with an error about real time. */
const SEQUENTIAL_ORDER_SCORE = 0.5

export const questionType: QuestionType<HistoryCase> = {
  traps: ['linearizable', 'sequential', 'neither'],
  misconceptions: Object.fromEntries(
    CONFUSIONS.map((confusion) => [
      confusion.id,
      { title: confusion.title, answer: (history: HistoryCase) => answerWithConfusion(history, confusion) },
    ]),
  ),
  generate(random, trap, size) {
    const history = generateQuestionHistory(random, size, trap === 'linearizable')
    if (!history || findTrivialLinearization(history) || missesOwnWrite(history)) return undefined
    const { level, orders } = classify(history)
    return level === trap && orders.length <= MAX_VALID_ORDERS[size] ? history : undefined
  },
  getPrompt: (history) => ({
    situation: `${describeRegisterHistory(history)} The order for a linearizable history must respect real time.`,
    question:
      'Is this history linearizable, only sequentially consistent, or neither? Give a valid order if there is one.',
    instruction: 'Select the operations one by one in your order. Select an operation again to remove it.',
  }),
  getFields: (history) => [
    {
      id: 'level',
      label: 'The history is',
      type: 'choice',
      options: [
        { value: 'linearizable', label: 'Linearizable' },
        { value: 'sequential', label: 'Only sequentially consistent' },
        { value: 'neither', label: 'Neither' },
      ],
    },
    createOrderField(history),
  ],
  getKey,
  getOtherKeys(history) {
    const { level, orders } = classify(history)
    return orders.slice(1).map((order) => ({ level, order }))
  },
  findMissingPart(history, answer) {
    const level = getSingleValueAnswer(answer, 'level')
    if (level === '') return 'Choose one of the three answers.'
    const isComplete = level === 'neither' || getListAnswer(answer, 'order').length === history.operations.length
    return isComplete ? undefined : 'Put all operations in order.'
  },
  grade(history, answer) {
    const solution = solveHistory(history)
    const { level } = classify(history)
    const answered = getSingleValueAnswer(answer, 'level')
    const errors = findAnswerErrors(history, answer)
    // An order that is wrong only because a read returns another value has not ignored an ordering rule.
    const isOnlyIllegal = errors.length > 0 && !errors.some(({ isMisordered }) => isMisordered)
    const confusion = isOnlyIllegal
      ? undefined
      : CONFUSIONS.find(({ is, takenFor }) => is === level && takenFor === answered)
    const reasons = {
      linearizable: [`The history is linearizable. ${explainLinearizability(history, solution)}`],
      sequential: [
        `The history is sequentially consistent. ${explainSequentialConsistency(history, solution)}`,
        `It is not linearizable. ${explainLinearizability(history, solution)}`,
      ],
      neither: [
        `The history is not sequentially consistent, so it is not linearizable either. ${explainSequentialConsistency(history, solution)}`,
      ],
    }
    return {
      score: answered === level && errors.length === 0 ? 1 : 0,
      misconceptions: confusion ? [confusion.id] : [],
      notes: [
        ...(confusion ? [confusion.diagnosis] : []),
        ...errors.map(({ sentence }) => sentence),
        ...reasons[level],
      ],
    }
  },
  markingScheme: {
    getReason: memoizeWeak((history: HistoryCase) => ({
      ...createConflictReason(history, false),
      isAsked: ({ level }: QuestionAnswer) => level === 'neither',
    })),
    score({ answer, key, practiceScore, lacksReason }, history) {
      if (practiceScore === 1) return scoreVerdict(true, !lacksReason)

      const hasSequentialOrder =
        answer['level'] !== 'neither' && findMisorderedOps(history, getListAnswer(answer, 'order'), false).length === 0
      return hasSequentialOrder ? SEQUENTIAL_ORDER_SCORE : scoreVerdict(answer['level'] === key['level'], false)
    },
  },
  draw(history, answer, { layout: figureLayout, isChecked }) {
    const layout = layOutHistory(history, figureLayout)
    const validOrder = isChecked ? classify(history).orders[0] : undefined
    const showsOwn = !isChecked || getSingleValueAnswer(answer, 'level') !== 'neither'
    const order = showsOwn ? getListAnswer(answer, 'order') : (validOrder ?? [])
    const wrong = isChecked ? findAnswerErrors(history, answer).map(({ index }) => index) : []
    const isRight = isChecked && wrong.length === 0 && (!showsOwn || questionType.grade(history, answer).score === 1)
    const getTone = (index: number) => (wrong.includes(index) ? 'wrong' : undefined)
    const ranks = layout.bars.flatMap((bar, i) => {
      const id = bar.name.text
      const rank = order.indexOf(bar.name.text) + 1
      const { start = 0, end = 0 } = history.operations[i] ?? {}
      const label = `${id}: ${bar.call.text} from ${start} to ${end}${rank > 0 ? `, number ${rank} in your order` : ''}`
      return [
        ...(rank > 0
          ? drawOrderNumberBadge(layout, (bar.from + bar.to) / 2, bar.across, rank, isRight ? 'right' : getTone(i))
          : []),
        ...(isChecked ? [] : [toHistoryClickTarget(layout, bar, { id, label, isPressed: rank > 0 })]),
      ]
    })
    const figure = {
      width: layout.width,
      height: layout.height,
      shapes: [...drawTimeGrid(layout), ...drawHistoryOperations(history, layout, getTone), ...ranks],
    }
    return validOrder && !isRight ? addOrderCaption(figure, validOrder) : figure
  },
  applyGesture: (history, answer, { type, target }) =>
    type === 'tap' && getOperationNames(history).includes(target)
      ? toggleAnswerOption(answer, 'order', target)
      : answer,
  toCaseText: serializeHistoryCase,
  toScenario(history, answer) {
    if (hasCompareAndSet(history)) return undefined
    const own =
      getSingleValueAnswer(answer, 'level') === 'linearizable'
        ? assignLinearizationPoints(history, getListAnswer(answer, 'order'))
        : undefined
    if (own) return toSingleServerScenario(history, own, findAnswerErrors(history, answer).length === 0)
    const points = assignLinearizationPoints(history, listLegalOrders(history, true)[0] ?? [])
    return points ? toSingleServerScenario(history, points, true) : toStaleReplicasScenario(history)
  },
}
