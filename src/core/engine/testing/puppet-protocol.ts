import * as v from 'valibot'
import type { BootInfo, EngineEffect, View, EventContext, Message, NodeState, Op, Protocol } from '../protocol.ts'
import type { Intervention } from '../interventions.ts'
import type { Scenario } from '../scenario.ts'
import { buildMachine } from '../statechart/machine.ts'
import type { ActionHandler } from '../statechart/machine.ts'

/** A protocol for engine tests. Each node executes the commands that a test gives it and logs its events. */

/** A command for a puppet node: an engine effect, a handler for later events, or a change of role. */
export type PuppetCommand =
  | EngineEffect
  | { readonly type: 'onEvent'; readonly on: string; readonly commands: readonly PuppetCommand[] }
  | { readonly type: 'setRole'; readonly view: Pick<View, 'kind' | 'epoch'> }

/** An event that a puppet node handled, without its `config`. */
export interface HandledEvent extends Omit<EventContext, 'config' | 'random'> {
  readonly type: string
  readonly random: number
  readonly from?: string
  readonly message?: Message
  readonly op?: Op
  /** The value of the `tone` knob when the event was handled. */
  readonly tone: unknown
}

interface PuppetContext {
  readonly self: string
  readonly members: readonly string[]
  readonly clients: readonly string[]
  readonly disk: PuppetDisk | undefined
  readonly seen: readonly HandledEvent[]
  readonly handlers: Readonly<Record<string, readonly PuppetCommand[]>>
  readonly view: Pick<View, 'kind' | 'epoch'>
}

/** A puppet node's disk: a stored string, and commands that run on every start. */
export interface PuppetDisk {
  readonly data?: string | undefined
  readonly commands?: readonly PuppetCommand[] | undefined
}

type PuppetEvent = EventContext & {
  type: string
  from?: string
  message?: Message & { commands?: readonly PuppetCommand[] }
  op?: Op
}

function getCommands({ type, message, op }: PuppetEvent, { handlers, disk }: PuppetContext): readonly PuppetCommand[] {
  if (op) return JSON.parse(String(op.value ?? '[]')) as PuppetCommand[]
  if (type === 'start') return disk?.commands ?? []
  return handlers[type] ?? message?.commands ?? []
}

/** The number of earlier events that a node keeps in `seen`. */
const MAX_SEEN = 100

const toHandledEvent = ({ config, random, ...event }: PuppetEvent): HandledEvent => ({
  ...event,
  random: random(),
  tone: config['tone'],
})

const act: ActionHandler = (context, event, api) => {
  const handlers = { ...(context as PuppetContext).handlers }
  let { view } = context as PuppetContext
  const effects: EngineEffect[] = []
  for (const command of getCommands(event as PuppetEvent, context as PuppetContext)) {
    if (command.type === 'onEvent') handlers[command.on] = command.commands
    else if (command.type === 'setRole') view = command.view
    else effects.push(command)
  }
  api.emit(effects)
  const seen = [...(context as PuppetContext).seen.slice(-MAX_SEEN), toHandledEvent(event as PuppetEvent)]
  return api.patchContext(context, { seen, handlers, view })
}

const machine = buildMachine(
  {
    id: 'puppet',
    initial: 'idle',
    states: { idle: { on: { '*': { actions: 'act' } } } },
  },
  { act },
)

const role = {
  machine,
  start: ({ self, members, clients, disk }: BootInfo): PuppetContext => ({
    self,
    members,
    clients,
    disk: disk as PuppetDisk | undefined,
    seen: [],
    handlers: {},
    view: { kind: 'other' },
  }),
  disk: () => v.strictObject({ data: v.optional(v.string()), commands: v.optional(v.array(v.any())) }),
}

export const getPuppetContext = (node: NodeState): PuppetContext => node.context as PuppetContext

export const puppetProtocol: Protocol = {
  id: 'puppet',
  version: 1,
  title: 'Puppets',
  roles: { server: role, client: role },
  knobs: {
    tone: { kind: 'choice', default: 'calm', choices: ['calm', 'loud'], label: 'Tone' },
  },
  rules: [{ id: 'obey', title: 'Obey', why: 'They would not.', source: 'none' }],
  timers: ['a', 'b'],
  operations: [
    { op: 'tell', label: 'Tell a node', by: 'operator', takes: ['value'] },
    { op: 'ask', label: 'Ask a client', by: 'client', takes: ['value'] },
  ],
  tolerates: [],
  invariants: [],
  metrics: [],
  view: (node) => ({ ...getPuppetContext(node).view, label: '' }),
  replica: () => [],
  label: (message) => ({ text: message.type, routine: false }),
  noteTemplates: {},
}

/** Returns a scenario with three puppet servers and a client. Delays are 10 ms, or 2 ms to the client. */
export const puppetScenario = (overrides: Partial<Scenario> = {}): Scenario => ({
  v: 1,
  id: 'T2',
  title: 'Puppets',
  chapter: 'tests',
  question: 'Who does what when?',
  sources: [],
  protocol: 'puppet',
  nodes: 3,
  seed: 1,
  endMs: 1000,
  script: [],
  expect: [],
  ...overrides,
})

/** Returns an intervention that makes a server execute `commands`. */
export const runOnNode = (atMs: number, node: string, ...commands: readonly PuppetCommand[]): Intervention => ({
  atMs,
  do: 'op',
  node,
  op: 'tell',
  value: JSON.stringify(commands),
})

/** Returns a client operation that makes the client execute `commands`. */
export const runOnClient = (atMs: number, client: string, ...commands: readonly PuppetCommand[]): Intervention => ({
  atMs,
  do: 'op',
  client,
  op: 'ask',
  value: JSON.stringify(commands),
})

/** Returns a command that sends a message. The receiver executes `commands` on delivery. */
export const sendCmd = (
  to: string,
  type: string,
  commands: readonly PuppetCommand[] = [],
  bytes?: number,
): PuppetCommand => ({
  type: 'send',
  params: { to, message: { type, commands } as Message, ...(bytes !== undefined && { bytes }) },
})

export const startTimerCmd = (name: string, minMs: number, maxMs = minMs): PuppetCommand => ({
  type: 'startTimer',
  params: { name, range: [minMs * 1000, maxMs * 1000] },
})

export const stopTimerCmd = (name: string): PuppetCommand => ({ type: 'stopTimer', params: { name } })
export const persistCmd = (disk: PuppetDisk): PuppetCommand => ({ type: 'persist', params: { disk } })
export const replyCmd = (id: string, outcome: 'ok' | 'failed' | 'unknown', value?: number): PuppetCommand => ({
  type: 'reply',
  params: { id, outcome, ...(value !== undefined && { value }) },
})
export const noteCmd = (name: string): PuppetCommand => ({ type: 'note', params: { note: name } })
export const onEventCmd = (on: string, ...commands: readonly PuppetCommand[]): PuppetCommand => ({
  type: 'onEvent',
  on,
  commands,
})
export const setRoleCmd = (kind: View['kind'], epoch?: number): PuppetCommand => ({
  type: 'setRole',
  view: { kind, ...(epoch !== undefined && { epoch }) },
})
