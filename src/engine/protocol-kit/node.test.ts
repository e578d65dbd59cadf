import { expect, test } from 'vitest'
import { transition } from 'xstate'
import { compileStatechart } from '#engine/simulator/statechart/compiler.ts'
import { defineProtocol } from './definition.ts'
import { bootNode, setup, ProtocolNode, type StateOf } from './node.ts'
import { defineSpec, message, type EventOf } from './spec.ts'

const spec = defineSpec({
  messages: { data: message<{ seq: number }>('DATA'), ack: message<{ seq: number }>('ACK') },
  timers: ['resend'],
  settings: { resendMs: { kind: 'number', default: 50, min: 1, max: 999, label: 'Timeout' } },
  safety: { once: { title: 'Skip duplicates', why: 'A copy is delivered twice.', source: 'Bartlett 1969' } },
  sentences: { delivers: '{node} delivers message {seq}.' },
})
type On<Type> = EventOf<typeof spec, Type>

class StopAndWait extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly members = this.boot.members
  sent = 0
  delivered = 0

  next() {
    this.sent += 1
  }
  transmit() {
    this.sendToOthers({ type: 'data', seq: this.sent })
    this.startTimer('resend', this.config.resendMs)
  }
  isAcked({ message: { seq } }: On<'ack'>) {
    return seq === this.sent
  }
  onData({ from, message: { seq } }: On<'data'>) {
    this.send(from, { type: 'ack', seq })
    if (!this.check('once', seq > this.delivered, () => `seq is ${seq}`)) return
    this.delivered = seq
    this.note('delivers', { seq })
  }
}

const machine = setup(spec, StopAndWait).createMachine({
  id: 'stop-and-wait',
  initial: 'idle',
  on: { data: { actions: 'onData' } },
  states: {
    idle: { on: { op: { target: 'waiting', actions: ['next', 'transmit'] } } },
    waiting: { on: { ack: { guard: 'isAcked', target: 'idle' }, resendTimeout: { actions: 'transmit' } } },
  },
})

const protocol = defineProtocol(spec, machine, {
  id: 'stop-and-wait',
  version: 1,
  title: 'Stop-and-wait',
  operations: [{ op: 'send', label: 'Send', by: 'operator', takes: [] }],
  invariants: [],
  metrics: [],
  view: ({ leaf }) => ({ kind: 'other', label: leaf.path }),
})

const stepper = compileStatechart<StateOf<StopAndWait>>(machine)
const boot = () => ({
  leaf: stepper.initial,
  context: Object.freeze(bootNode(StopAndWait, { self: 'n1', members: ['n1', 'n2'] })),
})
const data = (seq: number, once = true) => ({
  type: 'data',
  from: 'n2',
  message: { type: 'data', seq },
  config: { rules: { once } },
})

test('an action returns a new plain state, and earlier states can be stepped again', () => {
  const start = boot()
  expect(stepper.step(start, data(2)).context).toStrictEqual({ ...start.context, delivered: 2 })
  expect(stepper.step(start, data(1)).context.delivered).toBe(1)
})

test('an action that changes nothing keeps the state object', () => {
  const state = stepper.step(boot(), data(1))
  expect(stepper.step(state, data(1)).context).toBe(state.context)
})

test('a check passes while its safety rule is off, and reports the real result', () => {
  const reports: unknown[] = []
  const event = { ...data(0, false), report: (...report: unknown[]) => reports.push(report) }
  expect(stepper.step(boot(), event).effects.map(({ type }) => type)).toEqual(['send', 'note'])
  expect(reports).toEqual([['once', { result: 'failed', values: 'seq is 0' }]])
})

test('XState itself runs the machine', () => {
  const [next] = transition(machine, machine.resolveState({ value: 'idle', context: boot().context }), data(3))
  expect(next.context.delivered).toBe(3)
})

test('under XState, an effect does not call the method of the same name', () => {
  class Durable extends StopAndWait {
    persist() {
      this.sent += 1
    }
    protected override durableState() {
      return this.delivered
    }
  }
  const durable = setup(spec, Durable).createMachine({ id: 'durable', on: { data: { actions: 'onData' } } })

  const [next, actions] = transition(durable, durable.resolveState({ value: {}, context: boot().context }), data(3))

  expect(next.context.sent).toBe(0)
  expect(actions[0]).toMatchObject({ type: 'faultline.effect', params: { type: 'persist', params: { disk: 3 } } })
})

test('derives the names and labels of messages', () => {
  expect(protocol.idLabels?.messages).toEqual({ data: 'DATA', ack: 'ACK' })
  expect(protocol.label(data(7).message)).toEqual({ text: 'DATA(7)', routine: false })
})

test('a raised message is handled in the same step, after the eventless transitions, also by XState', () => {
  class Echo extends StopAndWait {
    ackSelf() {
      this.raise({ type: 'ack', seq: this.sent + 1 })
    }
  }
  const echo = setup(spec, Echo).createMachine({
    id: 'echo',
    initial: 'idle',
    states: {
      idle: { on: { data: { target: 'sending', actions: 'ackSelf' } } },
      sending: { always: { target: 'waiting', actions: 'next' } },
      waiting: { on: { ack: { guard: 'isAcked', target: 'done' } } },
      done: {},
    },
  })
  const { context } = boot()
  const compiled = compileStatechart(echo)
  expect(compiled.step({ leaf: compiled.initial, context }, data(1))).toMatchObject({
    leaf: { path: 'done' },
    effects: [],
  })
  expect(transition(echo, echo.resolveState({ value: 'idle', context }), data(1))[0].value).toBe('done')
})

test('a duplicate of a rejected request has no effect and lights no line', () => {
  class Backup extends StopAndWait {
    reject({ from, message: { id } }: On<'request'>) {
      this.line('rejects')
      this.send(from, { type: 'redirect', id })
    }
  }
  const backup = compileStatechart(
    setup(spec, Backup).createMachine({
      id: 'backup',
      initial: 'idle',
      states: { idle: { on: { request: { actions: 'reject' } } } },
    }),
  )
  const lines: string[] = []
  const request = {
    type: 'request',
    from: 'c1',
    message: { id: 'a', serial: 1, attempt: 1 },
    report: (name: string) => lines.push(name),
  }
  const rejected = backup.step({ leaf: backup.initial, context: boot().context }, request)
  expect([rejected.effects.length, backup.step(rejected, request).effects.length, lines]).toEqual([1, 0, ['rejects']])
})
