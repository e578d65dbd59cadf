import { joinWithAnd } from '#lib/format-text.ts'
import type { WorksheetAnswer, WorksheetAnswerSection } from '../case-kind.ts'
import { getProcessName, type TimedCase, type TimedFamily, type TimedResult } from '../timing/model.ts'

const RELAY_RULE = 'A process relays each message to all others when it first receives it.'
const TIE_RULE = 'The lower id breaks a tie.'

function explain(parsed: TimedCase, { events, messages }: TimedResult): WorksheetAnswerSection {
  const broadcasts = events.filter(({ event }) => event === 'broadcasts')
  const getDeliveries = (name: string) =>
    events.filter(({ event, process }) => event === 'delivers' && process === name)
  const rows = parsed.processes.flatMap(({ name }) => {
    const deliveries = getDeliveries(name)
    const undelivered = broadcasts.filter(({ value }) => deliveries.every((delivery) => delivery.value !== value))
    return [...deliveries, ...undelivered].map(({ event, value, time }) => {
      const own = broadcasts.find((broadcast) => broadcast.value === value && broadcast.process === name)
      const arrivals = messages.flatMap(({ to, type, subject, received }) =>
        to === name && type === 'data' && subject === value ? (received ?? []) : [],
      )
      const arrival = arrivals.length > 0 ? `${Math.min(...arrivals)}` : 'never'
      return [name, value ?? '', own ? `${own.time} (own)` : arrival, event === 'delivers' ? `${time}` : 'never']
    })
  })
  const answers: WorksheetAnswer[] = parsed.processes.map(({ name }) => {
    const order = getDeliveries(name).map(({ value }) => value)
    return { statement: `${name} delivers ${order.join(', then ') || 'nothing'}` }
  })
  const unsent = parsed.actions.flatMap(({ message }) =>
    message === undefined || broadcasts.some(({ value }) => value === message) ? [] : message,
  )
  if (unsent.length > 0)
    answers.push({
      statement: `No process broadcasts ${joinWithAnd(unsent)}`,
      reason: 'The sender never delivers the message that must come first.',
    })
  return { title: 'Deliveries', answers, table: [['Process', 'Message', 'Receives', 'Delivers'], ...rows] }
}

function listAssumptions(parsed: TimedCase): WorksheetAnswer[] {
  const { algorithm, settings } = parsed
  const answers = [
    algorithm.settings.includes('sequencer') && {
      statement: `${getProcessName(parsed, settings.sequencer)} is the sequencer`,
      reason: "For another one, write a line such as 'sequencer P2'.",
    },
    algorithm.settings.includes('clocks') &&
      !settings.clocks && { statement: 'All counters start at 0', reason: "For others, write 'clocks P1=4 P2=7'." },
    { statement: 'A process has its own message as soon as it broadcasts it' },
  ]
  return answers.filter((answer) => answer !== false)
}

export const broadcastFamily: TimedFamily = {
  id: 'broadcast',
  algorithms: [
    {
      value: 'causal',
      label: 'Causal order',
      knobs: { order: 'causal' },
      settings: [],
      rules:
        'A process holds back a message until it has delivered all that the sender had broadcast or delivered before it.',
    },
    {
      value: 'fifo',
      label: 'FIFO order',
      knobs: { order: 'fifo' },
      settings: [],
      rules: 'A process holds back a message until it has delivered the earlier messages of the same sender.',
    },
    {
      value: 'sequencer',
      label: 'Total order by a sequencer',
      aliases: ['total', 'total order'],
      knobs: { order: 'sequencer' },
      settings: ['sequencer'],
      rules:
        "A sender broadcasts to all processes. The sequencer numbers the messages as they arrive, and sends ORDER to all others. 'algorithm lamport' and 'algorithm isis' also give a total order, at other times.",
    },
    {
      value: 'lamport',
      label: 'Total order by Lamport timestamps',
      knobs: { order: 'lamport' },
      settings: ['clocks'],
      rules: `Each receiver sends ACK to all others. A process delivers the message with the lowest timestamp once every other process has sent that timestamp or a later one. ${TIE_RULE}`,
      isFifo: true,
    },
    {
      value: 'isis',
      label: 'Total order by ISIS',
      knobs: { order: 'isis' },
      settings: ['clocks'],
      rules: `Every process proposes a priority, and the sender announces the highest. A process delivers an agreed message once it has the lowest priority in its queue. ${TIE_RULE}`,
    },
    {
      value: 'best-effort',
      label: 'Best-effort broadcast',
      aliases: ['none', 'basic'],
      knobs: { reliability: 'best-effort' },
      settings: [],
      rules: 'A process delivers a message as soon as it arrives.',
    },
    {
      value: 'reliable',
      label: 'Reliable broadcast',
      knobs: { reliability: 'reliable' },
      settings: [],
      rules: `${RELAY_RULE} It then delivers the message, and discards later copies.`,
    },
    {
      value: 'uniform',
      label: 'Uniform reliable broadcast',
      knobs: { reliability: 'uniform' },
      settings: [],
      rules: `${RELAY_RULE} It delivers the message once it has copies from a majority, including itself.`,
    },
  ],
  verbs: ['broadcast', 'crash'],
  example: 'P1 broadcasts a at 0',
  messageTypes: ['data', 'order', 'ack', 'propose', 'agreed'],
  refusals: {},
  getKnobs: ({ algorithm, settings: { sequencer = 0, clocks } }) => ({
    ...(algorithm.settings.includes('sequencer') && { sequencer: String(sequencer + 1) }),
    ...(algorithm.settings.includes('clocks') && clocks && { counters: clocks.join(', ') }),
  }),
  toOperation: (_parsed, { message = '', after }) =>
    after === undefined ? { op: 'broadcast', value: message } : { op: 'reply', key: after, value: message },
  readNote(_parsed, { note, values }) {
    const event = (['broadcasts', 'delivers'] as const).find((prefix) => note.startsWith(prefix))
    return event && { event, value: String(values['text']) }
  },
  explain,
  listAssumptions,
}
