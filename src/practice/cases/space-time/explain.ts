import { joinWithAnd } from '../../../lib/format-text.ts'
import type { WorksheetAnswer, WorksheetAnswerSection, WorksheetViewState } from '../case-kind.ts'
import {
  advancesLogicalClock,
  findCausalPath,
  formatDiagramMessage,
  formatEventPath,
  formatVectorTimestamp,
  getEventGraph,
  getSettingPerProcess,
  getTransferAmount,
  isEventInsideCut,
  isMarkerMessage,
} from './model.ts'
import type { DiagramEvent, DiagramMessage, SpaceTimeCase } from './model.ts'
import { getDiagramSelection } from './selection.ts'
import { countAllCuts, findCrossingMessages, findOutOfOrderReceiver, sumMoneyTransfers } from './solve.ts'
import type { SpaceTimeAnswers, SpaceTimeSolution } from './solve.ts'

const MAX_LISTED_NAMES = 40
const MAX_LISTED_REASONS = 6

const shorten = (items: readonly string[], limit: number, rest: (count: number) => string): readonly string[] =>
  items.length > limit + 1 ? [...items.slice(0, limit), rest(items.length - limit)] : items
const listNames = (names: readonly string[] = []): string =>
  shorten(names, MAX_LISTED_NAMES, (count) => `and ${count} more`).join(', ') || 'none'
const listMessages = (messages: readonly DiagramMessage[]): string => listNames(messages.map(formatDiagramMessage))
const joinReasons = (reasons: readonly string[]): string =>
  shorten(reasons, MAX_LISTED_REASONS, (count) => `There are ${count} more.`).join(' ')
const toVerdict = (holds: boolean) => (holds ? 'yes' : 'no')

/** Shows how an event gets its timestamp, as in `max(1, 2) + 1 = 3`. */
function formatCalculation(diagram: SpaceTimeCase, fields: SpaceTimeAnswers, event: DiagramEvent, isVector: boolean) {
  const timeOf = ({ name }: DiagramEvent) =>
    isVector ? formatVectorTimestamp(fields.vector[name]) : `${fields.lamport[name]}`
  const unit = (value: number) =>
    formatVectorTimestamp(fields.processes.map((_, p) => (p === event.process ? value : 0)))
  const start = () => (isVector ? unit(0) : `${getSettingPerProcess(diagram, 'start')[event.process]}`)
  const own = event.previous ? timeOf(event.previous) : start()
  const sent = event.incoming && timeOf(event.incoming.send)
  const step =
    advancesLogicalClock(diagram, event) && (isVector ? unit(1) : getSettingPerProcess(diagram, 'step')[event.process])
  const formula = `${sent ? `max(${own}, ${sent})` : own}${step ? ` + ${step}` : ''}`
  return { own, sent, result: timeOf(event), text: sent || step ? `${formula} = ${timeOf(event)}` : own }
}

function explainTimestamp(diagram: SpaceTimeCase, fields: SpaceTimeAnswers, event: DiagramEvent, isVector: boolean) {
  const { own, sent, result, text } = formatCalculation(diagram, fields, event, isVector)
  const clock = `${event.processName}’s clock is ${own} ${event.previous ? `after ${event.previous.name}` : 'at the start'}`
  const message = sent ? `, and the message from ${event.incoming?.send.name} carries ${sent}` : ''
  const calculation = text === own ? '' : `: ${text}`
  return {
    statement: `${event.name} has the ${isVector ? 'vector' : 'Lamport'} timestamp ${result}`,
    reason: `${clock}${message}${calculation}.${advancesLogicalClock(diagram, event) ? '' : ' This event does not tick.'}`,
  }
}

function explainSelection(
  diagram: SpaceTimeCase,
  fields: SpaceTimeAnswers,
  view: WorksheetViewState,
): WorksheetAnswerSection[] {
  const { event, compared, path, message } = getDiagramSelection(diagram, view)
  if (message) {
    const { send, receive } = message
    const statement = `${send.processName} sends the message in ${send.name}, and ${receive ? `${receive.processName} receives it in ${receive.name}` : 'no process receives it'}`
    const reason = `It carries the Lamport timestamp ${fields.lamport[send.name]} and the vector timestamp ${formatVectorTimestamp(fields.vector[send.name])}.`
    return [{ title: `Message ${formatDiagramMessage(message)}`, answers: [{ statement, reason }] }]
  }
  if (!event) return []
  const { name } = event
  const answers: WorksheetAnswer[] = []
  if (path)
    answers.push({
      statement: `${path[0]?.name} happened before ${path.at(-1)?.name}`,
      reason: `The path is ${formatEventPath(path)}.`,
    })
  else if (compared) {
    const [first, second] = [fields.lamport[compared.name], fields.lamport[name]]
    const although = first === second ? '' : `, although their Lamport timestamps differ (${first} and ${second})`
    answers.push({
      statement: `${compared.name} and ${name} are concurrent`,
      reason: `No path leads from ${compared.name} to ${name} or back${although}.`,
    })
  }
  if (view['clock'] !== 'none') answers.push(explainTimestamp(diagram, fields, event, view['clock'] === 'vector'))
  answers.push(
    { statement: `Past of ${name}: ${listNames(fields.past[name])}` },
    { statement: `Future of ${name}: ${listNames(fields.future[name])}` },
    {
      statement: `Concurrent with ${name}: ${listNames(fields.concurrent[name])}`,
      ...(!compared && fields.events.length > 1 && { reason: `Select another event to compare it with ${name}.` }),
    },
  )
  return [{ title: `Event ${name}`, answers }]
}

const describePosition = ({ processes }: SpaceTimeCase, process: number, count: number): string =>
  count === 0 ? 'at its start' : `after ${processes[process]?.events[count - 1]?.name}`

const describeFrontier = (diagram: SpaceTimeCase, counts: readonly number[]): string =>
  joinWithAnd(counts.map((count, p) => `${diagram.processes[p]?.name} ${describePosition(diagram, p, count)}`))

/** Says why a cut is consistent or not, and which messages are in transit. */
export function explainCutConsistency(diagram: SpaceTimeCase, counts: readonly number[]): string {
  const { orphans, inTransit } = findCrossingMessages(diagram, counts)
  const reasons = orphans.map(
    (orphan) =>
      `The cut contains the receive ${orphan.receive?.name} but not its send ${orphan.send.name}, so ${formatDiagramMessage(orphan)} is an orphan message.`,
  )
  const transit = inTransit.length > 0 ? `In transit: ${listMessages(inTransit)}.` : 'No message is in transit.'
  return `${joinReasons(reasons) || 'The cut contains no receive without its send.'} ${transit}`
}

function explainCuts(diagram: SpaceTimeCase, { cuts, consistentCuts }: SpaceTimeAnswers): WorksheetAnswerSection {
  const answers = cuts.map(({ counts, consistent }, i): WorksheetAnswer => ({
    statement: `${cuts.length > 1 ? `Cut C${i + 1}` : 'The cut'} is ${consistent ? 'consistent' : 'inconsistent'}`,
    verdict: toVerdict(consistent),
    reason: explainCutConsistency(diagram, counts),
  }))
  if (!consistentCuts) {
    const reason = 'There are more than a million cuts, and the search gave up.'
    answers.push({ statement: 'The number of consistent cuts is undecided', verdict: 'undecided', reason })
  } else {
    const { count, list } = consistentCuts
    const listed = list.slice(0, 20).map((counts) => formatVectorTimestamp(counts))
    answers.push({
      statement: `Consistent cuts: ${count} of ${countAllCuts(diagram)}, including the empty cut`,
      reason: `A cut is consistent if it contains the send of each receive that it contains. ${listed.length < count ? `The first ${listed.length}` : 'All of them'}, as numbers of events per process: ${listed.join(' ')}.`,
    })
  }
  return { title: 'Cuts', answers }
}

function explainRecovery(diagram: SpaceTimeCase, { fields, evidence }: SpaceTimeSolution): WorksheetAnswerSection[] {
  if (!fields.recovery) return []
  const { latest, line } = fields.recovery
  const steps = evidence.rollbacks.flatMap(({ receive, count }) => {
    const event = getEventGraph(diagram).byName.get(receive)
    if (!event?.incoming) return []
    return `${formatDiagramMessage(event.incoming)} is an orphan, so ${event.processName} rolls back to its checkpoint ${describePosition(diagram, event.process, count)}.`
  })
  const answers: WorksheetAnswer[] = [
    {
      statement: `The latest checkpoints are ${latest.consistent ? 'consistent' : 'inconsistent'}`,
      verdict: toVerdict(latest.consistent),
      reason: `They form a cut with ${describeFrontier(diagram, latest.counts)}. ${explainCutConsistency(diagram, latest.counts)}`,
    },
    {
      statement: `Recovery line: ${describeFrontier(diagram, line.counts)}`,
      reason: `${joinReasons(steps) || 'No process rolls back beyond its latest checkpoint.'} In transit on the recovery line: ${listMessages(findCrossingMessages(diagram, line.counts).inTransit)}.`,
    },
  ]
  return [{ title: 'Checkpoints', answers }]
}

/** Says why a snapshot records a message between two processes as channel state, or why it does not. */
export function explainChannelState(diagram: SpaceTimeCase, counts: readonly number[], receive: DiagramEvent): string {
  const row = getEventGraph(diagram).rows[receive.process] ?? []
  const sender = receive.incoming?.send.processName
  const subject = `${receive.processName} receives ${receive.incoming && formatDiagramMessage(receive.incoming)}`
  const marker = row.find(
    ({ incoming }) => incoming && isMarkerMessage(incoming) && incoming.send.processName === sender,
  )
  if (isEventInsideCut(counts, receive))
    return `${subject} before it records its state, so the message is part of that state.`
  if (marker && marker.index < receive.index)
    return `${subject} after the marker from ${sender} (${marker.name}), so it no longer records that channel.`
  return `${subject} after it records its state, and ${marker ? `before the marker from ${sender} (${marker.name})` : `no marker from ${sender} arrives`}, so it records the message.`
}

function explainSnapshot(diagram: SpaceTimeCase, { snapshot, processes }: SpaceTimeAnswers): WorksheetAnswerSection[] {
  if (!snapshot) return []
  const { counts, channels, balances, total } = snapshot
  const { rows, byName } = getEventGraph(diagram)
  const initial = getSettingPerProcess(diagram, 'balance')
  const answers = rows.map((row, p): WorksheetAnswer => {
    const [name = '', count = 0] = [processes[p], counts[p]]
    const { received, sent } = sumMoneyTransfers(row.slice(0, count))
    const first = row[count]?.name
    const why = first
      ? `${first} is its first event that sends or receives a marker.`
      : 'It has no event with a marker.'
    const money = balances
      ? ` It starts with ${initial[p]}, and has received ${received} and sent ${sent} by then.`
      : ''
    return {
      statement: `${name} records ${balances ? `a balance of ${balances[name]}` : 'its state'} ${first ? `just before ${first}` : 'at its end'}`,
      reason: why + money,
    }
  })
  const recorded = Object.entries(channels).flatMap(([channel, pairs]) => {
    const receives = pairs.flatMap(([, receive]) => byName.get(receive ?? '') ?? [])
    return receives.length > 0
      ? { channel, receives, messages: receives.flatMap(({ incoming }) => incoming ?? []) }
      : []
  })
  for (const { channel, receives, messages } of recorded)
    answers.push({
      statement: `The channel from ${channel.replace('->', ' to ')} holds ${listMessages(messages)}`,
      reason: joinReasons(receives.map((receive) => explainChannelState(diagram, counts, receive))),
    })
  if (recorded.length < Object.keys(channels).length)
    answers.push({
      statement: recorded.length > 0 ? 'All other channels are empty' : 'All channels are empty',
      reason:
        'No message arrives on them after the receiver records its state and before a marker arrives on the channel.',
    })
  if (balances) {
    const amounts = [...Object.values(balances), ...recorded.flatMap(({ messages }) => messages.map(getTransferAmount))]
    answers.push({
      statement: `The snapshot’s total is ${total}`,
      reason: `The recorded balances and channels add up to ${amounts.join(' + ')}. The initial balances add up to ${initial.reduce((a, b) => a + b)}.`,
    })
  }
  return [{ title: 'Chandy–Lamport snapshot', answers }]
}

function explainEvents(diagram: SpaceTimeCase, fields: SpaceTimeAnswers): WorksheetAnswerSection[] {
  const { events } = getEventGraph(diagram)
  if (events.length === 0) return []
  const order = {
    statement: `Lamport order: ${listNames(fields.lamportOrder)}`,
    reason:
      'The events are sorted by Lamport timestamp. Ties keep the order of the processes, and of the events on each.',
  }
  const timestamps = events.map((event) => [
    event.name,
    formatCalculation(diagram, fields, event, false).text,
    formatCalculation(diagram, fields, event, true)[event.incoming ? 'text' : 'result'],
  ])
  const pairs = events.reduce((sum, { name }) => sum + (fields.concurrent[name]?.length ?? 0), 0) / 2
  const concurrency = {
    statement: `Pairs of concurrent events: ${pairs}`,
    reason:
      'An event happened before another if a path of process steps and messages leads from it to the other. Two events are concurrent if there is no path in either direction.',
  }
  const relations = events.map(({ name }) => [
    name,
    ...[fields.past, fields.future, fields.concurrent].map((relation) => listNames(relation[name])),
  ])
  return [
    { title: 'Timestamps', answers: [order], table: [['Event', 'Lamport', 'Vector'], ...timestamps] },
    {
      title: 'Happens-before',
      answers: [concurrency],
      table: [['Event', 'Past', 'Future', 'Concurrent'], ...relations],
    },
  ]
}

const DELIVERY_ORDERS = [
  ['fifo', 'FIFO', 'No message overtakes an earlier one from the same sender.'],
  ['causal', 'Causal', 'No message overtakes one that causally precedes it.'],
  ['total', 'Total', 'No two processes receive the same two messages in opposite orders.'],
] as const

function explainDelivery(diagram: SpaceTimeCase, { delivery }: SpaceTimeAnswers): WorksheetAnswerSection {
  const { byName } = getEventGraph(diagram)
  const answers = DELIVERY_ORDERS.map(([order, title, holds]): WorksheetAnswer => {
    const violations = delivery.violations[order]
    const reasons = violations.slice(0, MAX_LISTED_REASONS).flatMap((pair) => {
      const [first, second] = pair.map((name) => byName.get(name)?.incoming)
      if (!first || !second) return []
      const objection = {
        fifo: `although ${first.send.processName} sent them in the opposite order`,
        causal: `although the path ${formatEventPath(findCausalPath(diagram, second.send.name, first.send.name) ?? [])} orders their sends the other way`,
        total: `but ${findOutOfOrderReceiver(first.send, second.send)} receives them in the opposite order`,
      }[order]
      const [one, other] = [first, second].map((message) =>
        message.send.inline?.verb === 'send' ? message.send.inline.message : formatDiagramMessage(message),
      )
      return `${first.receive?.processName} receives ${one} before ${other}, ${objection}.`
    })
    if (reasons.length < violations.length) reasons.push(`There are ${violations.length} violations in all.`)
    return {
      statement: `${title} order ${delivery[order] ? 'holds' : 'is violated'}`,
      verdict: toVerdict(delivery[order]),
      reason: reasons.join(' ') || holds,
    }
  })
  return { title: 'Delivery order', answers }
}

export function explainSpaceTimeCase(
  diagram: SpaceTimeCase,
  solution: SpaceTimeSolution,
  view: WorksheetViewState,
): WorksheetAnswerSection[] {
  const { fields } = solution
  const cuts = explainCuts(diagram, fields)
  return [
    ...explainSelection(diagram, fields, view),
    ...(fields.cuts.length > 0 ? [cuts] : []),
    ...explainSnapshot(diagram, fields),
    ...explainRecovery(diagram, solution),
    ...explainEvents(diagram, fields),
    explainDelivery(diagram, fields),
    ...(fields.cuts.length > 0 ? [] : [cuts]),
  ]
}
