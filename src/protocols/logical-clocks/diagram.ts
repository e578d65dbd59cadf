import { splitOneLineDiagram, type InvalidKnobReason, type NodeId } from '#kit'

/**
 * Reads a typed space-time diagram, such as `a b c; d e; f g; b>d e>g`, and gives every event a time. Semicolons separate
 * the processes, `b>d` is a message from event b to event d, `b>d:ping` also names the message, and
 * `*` is a checkpoint.
 */

export interface PlannedDiagramSend {
  readonly message: string
  readonly to: NodeId
  /** The delay that makes the message arrive at its place in the diagram. */
  readonly delayMs?: number
}

interface PlannedDiagramEvent {
  /** The event's name, or `CHECKPOINT_SYMBOL`. */
  readonly name: string
  readonly node: NodeId
  readonly atMs: number
  /** The message that the event receives. Such an event happens when the message arrives, even if that is not `atMs`. */
  readonly receives?: string
  readonly sends: readonly PlannedDiagramSend[]
}

export const CHECKPOINT_SYMBOL = '*'
export const EXAMPLE_DIAGRAM = 'a b c; d e; f g; b>d e>g'

const COLUMN_MS = 100
/** The processes are staggered by up to this time, so that no two events are simultaneous. */
const STAGGER_MS = 60

const problem = (found: string, expected: string): InvalidKnobReason => ({ knob: 'diagram', found, expected })

function splitDiagram(text: string) {
  const { lanes, arrows } = splitOneLineDiagram(text)
  return { lanes, arrows: arrows.map(({ ends }) => ends), messages: arrows.map(({ name }, i) => name ?? `m${i + 1}`) }
}

type Diagram = ReturnType<typeof splitDiagram>
type PlacedEvent = Pick<PlannedDiagramEvent, 'name' | 'node' | 'atMs'>

/** Returns the events of all processes, or else the first mistake in the text. */
export function parseSpaceTimeDiagram(
  text: string,
  servers: readonly NodeId[],
): { readonly events: readonly PlannedDiagramEvent[]; readonly problem?: InvalidKnobReason } {
  const diagram = splitDiagram(text)
  const error = findProblem(diagram, servers.length)
  if (error) return { events: [], problem: error }

  const { placed, unplaced } = placeEvents(diagram, servers)
  if (unplaced.length > 0) {
    const expected = 'an order in which each message is sent before it is received'
    return { events: [], problem: problem(`a cycle of messages before the event ${unplaced[0]}`, expected) }
  }

  return { events: placed.map((event) => addMessages(event, diagram, placed)) }
}

function findProblem(diagram: Diagram, servers: number): InvalidKnobReason | undefined {
  const { lanes, messages } = diagram
  if (lanes.length > servers)
    return problem(`events for ${lanes.length} processes`, `at most ${servers}, the number of servers`)

  const names = lanes.flat().filter((name) => name !== CHECKPOINT_SYMBOL)
  return findNameProblem(names, messages) ?? findMessageProblem(diagram, names)
}

function findNameProblem(events: readonly string[], messages: readonly string[]): InvalidKnobReason | undefined {
  const invalid = [...events, ...messages].find((name) => !/^[\p{L}\p{N}]{1,6}$/u.test(name))
  if (invalid !== undefined)
    return problem(`"${invalid}"`, `a name of up to 6 letters or digits, as in "${EXAMPLE_DIAGRAM}"`)

  const repeated = events.find((name, i) => events.indexOf(name) < i)
  if (repeated !== undefined) return problem(`two events named ${repeated}`, 'a different name for each event')
  return undefined
}

function findMessageProblem(
  { lanes, arrows, messages }: Diagram,
  events: readonly string[],
): InvalidKnobReason | undefined {
  for (const [i, ends] of arrows.entries()) {
    const found = `the message ${ends.join('>')}`
    const joinsTwoEvents = ends.length === 2 && ends.every((name) => events.includes(name))
    if (!joinsTwoEvents) return problem(found, 'a send event and a receive event that are both listed, such as b>d')

    const [sender, receiver] = ends.map((name) => lanes.find((lane) => lane.includes(name)))
    if (sender === receiver) return problem(found, 'events of two different processes')

    const earlier = arrows.slice(0, i)
    if (earlier.some(([, receive]) => receive === ends[1]))
      return problem(`two messages to the event ${ends[1]}`, 'at most one message for each receive event')
    if (earlier.some(([, receive = ''], j) => messages[j] === messages[i] && receiver?.includes(receive)))
      return problem(`two messages named ${messages[i]} to one process`, 'a different name for each')
  }
  return undefined
}

const findEvent = (placed: readonly PlacedEvent[], event: string | undefined) =>
  placed.find(({ name }) => name === event)

/**
 * Each column takes the next event of every process, unless that event receives a message that is not sent yet. Events
 * stay unplaced if the messages form a cycle.
 */
function placeEvents({ lanes, arrows }: Diagram, servers: readonly NodeId[]) {
  const queues = lanes.map((lane) => [...lane])
  const placed: PlacedEvent[] = []
  const isReady = ([next]: readonly string[]) =>
    next && arrows.every(([send, receive]) => receive !== next || findEvent(placed, send))

  for (let column = 1; queues.some(isReady); column++) {
    for (const queue of queues.filter(isReady)) {
      const i = queues.indexOf(queue)
      const atMs = column * COLUMN_MS + Math.floor((i * STAGGER_MS) / queues.length)
      placed.push({ name: queue.shift() ?? '', node: servers[i] ?? '', atMs })
    }
  }
  return { placed, unplaced: queues.flat() }
}

function addMessages(
  event: PlacedEvent,
  { arrows, messages }: Diagram,
  placed: readonly PlacedEvent[],
): PlannedDiagramEvent {
  const receives = messages[arrows.findIndex(([, receive]) => receive === event.name)]
  const sends = arrows.flatMap(([send, receive], i) => {
    const target = send === event.name && findEvent(placed, receive)
    return target ? [{ message: messages[i] ?? '', to: target.node, delayMs: target.atMs - event.atMs }] : []
  })
  return { ...event, sends, ...(receives && { receives }) }
}

/** Returns the name at `index` in a, b, …, z, aa, ab, …. */
export const getAlphabeticEventName = (index: number): string =>
  (index < 26 ? '' : getAlphabeticEventName(Math.floor(index / 26) - 1)) + String.fromCodePoint(97 + (index % 26))

/** Returns the index of the first name after all those that the diagram uses. */
export const getUnusedNameIndex = (events: readonly PlannedDiagramEvent[]): number =>
  Math.max(
    0,
    ...events.map(({ name }) =>
      /^[a-z]{1,2}$/.test(name) ? name.split('').reduce((sum, letter) => sum * 26 + parseInt(letter, 36) - 9, 0) : 0,
    ),
  )
