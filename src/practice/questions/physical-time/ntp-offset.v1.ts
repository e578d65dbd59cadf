import { solveClockSyncCase, type ClockSyncCase } from '../../cases/clock-sync/solve.ts'
import { drawClockSyncExchange } from '../../cases/clock-sync/draw.ts'
import { createTimeFormat, type TimeFormat } from '../../cases/clock-sync/exact-time.ts'
import { explainClockSyncExchange } from '../../cases/clock-sync/explain.ts'
import { serializeClockSyncCase } from '../../cases/clock-sync/notation.ts'
import { toExchangeScenario } from '../../cases/clock-sync/scenario.ts'
import { addNumberInputs, gradeEachField, toNumberAnswer } from '../number-fields.ts'
import type { AnswerField, Misconception, QuestionType } from '../question-type.ts'

type Exchange = Readonly<Record<'t1' | 't2' | 't3' | 't4' | 'minDelay', number>>
type Estimate = Readonly<Record<'delay' | 'offset' | 'error', number>>

const fields: readonly AnswerField[] = [
  { id: 'delay', label: 'Delay (ms)', type: 'number', unit: 'ms' },
  { id: 'offset', label: 'Offset (ms)', type: 'number', unit: 'ms', canBeNegative: true },
  { id: 'error', label: 'Error bound (ms)', type: 'number', unit: 'ms', isErrorBound: true },
]

const getTimes = ({ t1, t2, t3, t4 }: Exchange): string[] => [t1, t2, t3, t4].map(String)

const toCase = (given: Exchange): ClockSyncCase => ({
  exchanges: [getTimes(given)],
  minDelay: String(given.minDelay),
  processing: '0',
  readings: [],
  tolerance: null,
  toleranceFrom: 'coordinator',
})

function getEstimate(given: Exchange): Estimate {
  const { delay = 0, offset, error = 0 } = solveClockSyncCase(toCase(given)).fields.exchanges[0] ?? {}
  return { delay, offset: offset ?? 0, error }
}

const createMisconception = (
  title: string,
  getChanges: (given: Exchange, right: Estimate) => Partial<Estimate>,
): Misconception<Exchange> => ({
  title,
  answer: (given) => toNumberAnswer({ ...getEstimate(given), ...getChanges(given, getEstimate(given)) }),
})

export const questionType: QuestionType<Exchange> = {
  traps: ['client-behind', 'client-ahead', 'minimum-delay'],
  misconceptions: {
    'includes-processing': createMisconception(
      'Counts the server’s processing time as delay',
      ({ t1, t4, minDelay }) => ({
        delay: t4 - t1,
        error: (t4 - t1) / 2 - minDelay,
      }),
    ),
    'reversed-sign': createMisconception('Reverses the sign of the offset', (_, { offset }) => ({ offset: -offset })),
    'request-only': createMisconception('Takes t2 − t1 as the offset', ({ t1, t2 }) => ({ offset: t2 - t1 })),
    'response-only': createMisconception('Takes t3 − t4 as the offset', ({ t3, t4 }) => ({ offset: t3 - t4 })),
    'whole-delay': createMisconception('Takes the whole round trip as the error bound', (_, { delay }) => ({
      error: delay,
    })),
    'ignores-minimum': createMisconception('Leaves the minimum delay out of the error bound', (_, { delay }) => ({
      error: delay / 2,
    })),
  },
  generate(random, trap) {
    const [t1, oneWay, processing] = [10 * random.integer(50, 400), random.integer(10, 60), 2 * random.integer(2, 15)]
    const isAhead = trap === 'minimum-delay' ? random.chance(0.5) : trap === 'client-ahead'
    const offset = (isAhead ? -5 : 5) * random.integer(3, 80)
    const minDelay = trap === 'minimum-delay' ? random.integer(3, oneWay - 3) : 0
    const t2 = t1 + oneWay + offset
    // Each misconception must give its own values.
    if (oneWay === 2 * Math.abs(offset) || [oneWay + minDelay, minDelay].includes(processing / 2)) return undefined
    return { t1, t2, t3: t2 + processing, t4: t1 + 2 * oneWay + processing, minDelay }
  },
  getPrompt: ({ minDelay }) => ({
    situation: `An NTP client sends a request to a server and receives the response. Each time is in ms, on the clock of the node that records it. The clocks do not drift. ${minDelay > 0 ? `Each message takes at least ${minDelay} ms.` : 'There is no known minimum delay.'}`,
    question:
      'What is the round-trip network delay? Which offset should the client add to its clock, and by how much can that offset be wrong at most?',
    instruction: 'Type the three numbers. The offset is negative if the client must set its clock back.',
  }),
  getFields: () => fields,
  getKey: (given) => toNumberAnswer(getEstimate(given)),
  grade(given, answer) {
    const { t2, t3, minDelay } = given
    const diagnoses = {
      'includes-processing': `You counted the server’s processing time. That time, t3 − t2 = ${t3 - t2} ms, is not network delay.`,
      'reversed-sign': 'You reversed the sign. The offset is the server’s time minus the client’s time.',
      'request-only': 'You used only t2 − t1. That is the offset plus the request’s delay.',
      'response-only': 'You used only t3 − t4. That is the offset minus the response’s delay.',
      'whole-delay':
        'You used the whole round trip as the error bound. The estimate is in the middle of the possible range, so the error is at most half of that range.',
      'ignores-minimum': `You left out the minimum delay. No message is faster than ${minDelay} ms, which narrows the range.`,
    }
    const { duration, signed } = createTimeFormat([])
    const format: TimeFormat = {
      unit: 'ms',
      duration: (time) => `${duration(time)} ms`,
      signed: (time) => `${signed(time)} ms`,
    }
    const explanation = explainClockSyncExchange(getTimes(given), toCase(given), format)
      .slice(0, fields.length)
      .map(({ statement, reason }) => `${statement}. ${reason}`)
    return gradeEachField(questionType, given, answer, diagnoses, explanation)
  },
  draw: (given, answer, { layout, isChecked }) =>
    addNumberInputs(
      drawClockSyncExchange(getTimes(given), 0),
      fields,
      layout,
      answer,
      isChecked ? questionType.getKey(given) : undefined,
    ),
  toCaseText: (given) => serializeClockSyncCase(toCase(given)),
  toScenario: (given) => toExchangeScenario(toCase(given), getTimes(given)),
}
