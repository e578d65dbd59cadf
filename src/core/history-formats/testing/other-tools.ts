import { formsIn, type Form } from '../edn.ts'

/**
 * What Jepsen, its `independent` and Knossos make of an EDN history, in the plainest way: by their rules, not by ours. Values are compared
 * as they are printed, so a keyword is no text, and `nil` is nothing but itself.
 */

interface Op {
  readonly process: string
  readonly type: string
  readonly f: string
  readonly value: Form
}

/** One operation as Knossos sees it: with the value of its answer, if there was one. */
interface Call {
  readonly f: string
  readonly value: Form
  readonly start: number
  /** Infinity where nobody knows whether it took place. */
  readonly end: number
}

/** A state, or undefined: it cannot have gone on like that. */
type Step = (state: string, f: string, value: Form) => string | undefined

const listIn = (form: Form): readonly Form[] => ('items' in form ? form.items : [])
const isNil = (form: Form) => print(form) === 'nil'

function print(form: Form): string {
  if (form.kind === 'keyword') return `:${form.name}`
  if (form.kind === 'atom') return form.value === null ? 'nil' : JSON.stringify(form.value)
  return `[${listIn(form).map(print).join(' ')}]`
}

/** knossos.model: what begins as nil, and holds anything for a nil read. */
const register: Step = (state, f, value) => {
  if (f === 'write') return print(value)
  if (f === 'read') return isNil(value) || print(value) === state ? state : undefined
  const [expected, next] = listIn(value)
  return expected && next && print(expected) === state ? print(next) : undefined
}

const mutex: Step = (state, f) =>
  f === 'acquire' ? (state === 'nil' ? 'held' : undefined) : state === 'held' ? 'nil' : undefined

const sorted = (form: Form) => listIn(form).map(print).sort().join(' ')
const set: Step = (state, f, value) => {
  const elements = state === 'nil' || state === '' ? [] : state.split(' ')
  if (f === 'add') return [...new Set([...elements, print(value)])].sort().join(' ')
  return value.kind === 'set' && sorted(value) === elements.join(' ') ? state : undefined
}

const registers: Step = (state, _, value) => {
  const held = new Map<string, string>(state === 'nil' ? [] : (JSON.parse(state) as [string, string][]))
  for (const step of listIn(value)) {
    const [does, key, told] = listIn(step)
    if (!does || !key || !told) return undefined
    if (print(does) === ':write') held.set(print(key), print(told))
    else if (!isNil(told) && print(told) !== (held.get(print(key)) ?? 'nil')) return undefined
  }
  return JSON.stringify([...held])
}

const models = { register, 'cas-register': register, mutex, set, 'multi-register': registers } as const
export type KnossosModel = keyof typeof models

function opsIn(text: string): readonly Op[] {
  return [...formsIn({ name: 'export', text, firstLine: 1 }, 'edn')].map((form) => {
    const fields = new Map(form.kind === 'map' ? form.entries.map(([key, value]) => [print(key), value]) : [])
    const field = (name: string): Form => fields.get(name) ?? { at: 0, kind: 'atom', value: null }
    return {
      process: print(field(':process')),
      type: print(field(':type')),
      f: print(field(':f')).slice(1),
      value: field(':value'),
    }
  })
}

/** jepsen.independent: each value is a pair of a key and what its checker is given. */
function subhistories(ops: readonly Op[]): readonly (readonly Op[])[] {
  const keys = new Map<string, Op[]>()
  for (const op of ops) {
    const [key, value] = listIn(op.value)
    if (!key || !value) throw new Error(`no tuple: ${print(op.value)}`)
    keys.set(print(key), [...(keys.get(print(key)) ?? []), { ...op, value }])
  }
  return [...keys.values()]
}

/** knossos.history: answers fill in what their questions left open; what failed never was. */
function callsIn(ops: readonly Op[]): readonly Call[] {
  const open = new Map<string, { readonly op: Op; readonly start: number }>()
  const calls: Call[] = []
  for (const [place, op] of ops.entries()) {
    const asked = open.get(op.process)
    if (op.type === ':invoke') {
      if (asked) throw new Error(`process ${op.process} is already running`)
      open.set(op.process, { op, start: place })
      continue
    }
    if (!asked) throw new Error(`process ${op.process} was not running`)
    open.delete(op.process)
    if (op.type === ':ok') calls.push({ ...op, start: asked.start, end: place })
    else if (print(op.value) !== print(asked.op.value)) throw new Error('a failure repeats what was asked')
  }
  return [...calls, ...[...open.values()].map(({ op, start }) => ({ ...op, start, end: Infinity }))]
}

function hasOrder(step: Step, left: readonly Call[], state: string): boolean {
  if (left.every(({ end }) => end === Infinity)) return true
  return left.some((call) => {
    if (left.some((other) => other.end < call.start)) return false
    const next = step(state, call.f, call.value)
    return (
      next !== undefined &&
      hasOrder(
        step,
        left.filter((other) => other !== call),
        next,
      )
    )
  })
}

/** Is the history linearizable to Knossos, whose model begins as it does by default? */
export function isValidToKnossos(text: string, model: KnossosModel, isOfManyKeys: boolean): boolean {
  const ops = opsIn(text)
  return (isOfManyKeys ? subhistories(ops) : [ops]).every((each) => hasOrder(models[model], callsIn(each), 'nil'))
}

/** jepsen.checker/counter: each read by itself lies between what was acknowledged and what was asked for. */
export function isValidCounter(text: string): boolean {
  const calls = callsIn(opsIn(text))
  const number = ({ value }: Call) => (value.kind === 'atom' ? Number(value.value) : 0)
  const sum = (isIn: (add: Call) => boolean) =>
    calls.filter((call) => call.f === 'add' && isIn(call)).reduce((total, add) => total + number(add), 0)
  return calls
    .filter(({ f, end }) => f === 'read' && end !== Infinity)
    .every(
      (read) =>
        sum((add) => add.end < read.start) <= number(read) && number(read) <= sum((add) => add.start < read.end),
    )
}
