import { joinWithAnd } from '#engine/lib/format-text.ts'
import type { NoteName } from '#protocols/broadcast/spec.ts'
import type { WorksheetAnswer, WorksheetAnswerSection } from '../case-kind.ts'
import { getProcessName, type TimedCase, type TimedFamily, type TimedResult } from '../timing/model.ts'

const RELAY_RULE = 'A process relays each message to all others when it first receives it.'
const TIE_RULE = 'The lower id breaks a tie.'

function explain(parsed: TimedCase, result: TimedResult): WorksheetAnswerSection {
  const orders = parsed.processes.map(({ name }) => {
    const order = getDeliveries(result, name).map(({ value }) => value)
    return { statement: `${name} delivers ${order.join(', then ') || 'nothing'}` }
  })
  const rows = parsed.processes.flatMap(({ name }) => listRows(result, name))
  return {
    title: 'Deliveries',
    answers: [...orders, ...explainUnsent(parsed, result)],
    table: [['Process', 'Message', 'Receives', 'Delivers'], ...rows],
  }
}

const getBroadcasts = ({ events }: TimedResult) => events.filter(({ event }) => event === 'broadcasts')

const getDeliveries = ({ events }: TimedResult, name: string) =>
  events.filter(({ event, process }) => event === 'delivers' && process === name)

/** Lists the messages that a process delivers, in that order, and then those that it never delivers. */
function listRows(result: TimedResult, name: string): string[][] {
  const deliveries = getDeliveries(result, name)
  const undelivered = getBroadcasts(result).filter(({ value }) => deliveries.every((other) => other.value !== value))
  const toRow = (message: string | null, delivery: string) => [
    name,
    message ?? '',
    describeFirstArrival(result, name, message),
    delivery,
  ]
  return [
    ...deliveries.map(({ value, time }) => toRow(value, `${time}`)),
    ...undelivered.map(({ value }) => toRow(value, 'never')),
  ]
}

function describeFirstArrival(result: TimedResult, name: string, message: string | null): string {
  const own = getBroadcasts(result).find(({ value, process }) => value === message && process === name)
  if (own) return `${own.time} (own)`

  const copies = result.messages.filter(
    ({ to, type, subject }) => to === name && type === 'data' && subject === message,
  )
  const times = copies.flatMap(({ received }) => received ?? [])
  return times.length > 0 ? `${Math.min(...times)}` : 'never'
}

function explainUnsent({ actions }: TimedCase, result: TimedResult): WorksheetAnswer[] {
  const sent = getBroadcasts(result).map(({ value }) => value)
  const unsent = actions.flatMap(({ message }) => message ?? []).filter((message) => !sent.includes(message))
  if (unsent.length === 0) return []

  const reason = 'The sender never delivers the message that must come first.'
  return [{ statement: `No process broadcasts ${joinWithAnd(unsent)}`, reason }]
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

export const broadcastFamily: TimedFamily<NoteName> = {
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
    const event = (['broadcasts', 'delivers'] satisfies NoteName[]).find((prefix) => note.startsWith(prefix))
    return event && { event, value: String(values['text']) }
  },
  explain,
  listAssumptions,
}
