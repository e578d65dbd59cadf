import { readEdnForms, type EdnForm } from '#engine/formats/edn-reader.ts'

/** Minimal reimplementations of the Jepsen and Knossos checkers, for testing exported histories. */

interface Op {
  readonly process: string
  readonly type: string
  readonly f: string
  readonly value: EdnForm
}

/** An operation as Knossos sees it, with the value of its completion if it has one. */
interface Call {
  readonly f: string
  readonly value: EdnForm
  readonly start: number
  /** The completion's index, or `Infinity` for an indeterminate operation. */
  readonly end: number
}

/** Returns the model's next state, or `undefined` if the operation is illegal in `state`. */
type Step = (state: string, f: string, value: EdnForm) => string | undefined

const getItems = (form: EdnForm): readonly EdnForm[] => ('items' in form ? form.items : [])
const isNil = (form: EdnForm) => print(form) === 'nil'

function print(form: EdnForm): string {
  if (form.kind === 'keyword') return `:${form.name}`
  if (form.kind === 'atom') return form.value === null ? 'nil' : JSON.stringify(form.value)
  return `[${getItems(form).map(print).join(' ')}]`
}

/** The `knossos.model` register: it starts at nil, and a nil read matches any value. */
const register: Step = (state, f, value) => {
  if (f === 'write') return print(value)
  if (f === 'read') return isNil(value) || print(value) === state ? state : undefined
  const [expected, next] = getItems(value)
  return expected && next && print(expected) === state ? print(next) : undefined
}

const mutex: Step = (state, f) =>
  f === 'acquire' ? (state === 'nil' ? 'held' : undefined) : state === 'held' ? 'nil' : undefined

const sorted = (form: EdnForm) => getItems(form).map(print).sort().join(' ')
const set: Step = (state, f, value) => {
  const elements = state === 'nil' || state === '' ? [] : state.split(' ')
  if (f === 'add') return [...new Set([...elements, print(value)])].sort().join(' ')
  return value.kind === 'set' && sorted(value) === elements.join(' ') ? state : undefined
}

const registers: Step = (state, _, value) => {
  const values = new Map<string, string>(state === 'nil' ? [] : (JSON.parse(state) as [string, string][]))
  for (const step of getItems(value)) {
    const [kind, key, stepValue] = getItems(step)
    if (!kind || !key || !stepValue) return undefined
    if (print(kind) === ':write') values.set(print(key), print(stepValue))
    else if (!isNil(stepValue) && print(stepValue) !== (values.get(print(key)) ?? 'nil')) return undefined
  }
  return JSON.stringify([...values])
}

const models = { register, 'cas-register': register, mutex, set, 'multi-register': registers } as const
export type KnossosModel = keyof typeof models

function parseOps(text: string): readonly Op[] {
  return [...readEdnForms({ name: 'export', text, firstLine: 1 }, 'edn')].map((form) => {
    const fields = new Map(form.kind === 'map' ? form.entries.map(([key, value]) => [print(key), value]) : [])
    const field = (name: string): EdnForm => fields.get(name) ?? { at: 0, kind: 'atom', value: null }
    return {
      process: print(field(':process')),
      type: print(field(':type')),
      f: print(field(':f')).slice(1),
      value: field(':value'),
    }
  })
}

/** Splits `[key value]` operations into one history per key, like `jepsen.independent`. */
function subhistories(ops: readonly Op[]): readonly (readonly Op[])[] {
  const keys = new Map<string, Op[]>()
  for (const op of ops) {
    const [key, value] = getItems(op.value)
    if (!key || !value) throw new Error(`no tuple: ${print(op.value)}`)
    keys.set(print(key), [...(keys.get(print(key)) ?? []), { ...op, value }])
  }
  return [...keys.values()]
}

/** Pairs invocations with completions and drops failed operations, like `knossos.history`. */
function pairOps(ops: readonly Op[]): readonly Call[] {
  const open = new Map<string, { readonly op: Op; readonly start: number }>()
  const calls: Call[] = []
  for (const [index, op] of ops.entries()) {
    const invocation = open.get(op.process)
    if (op.type === ':invoke') {
      if (invocation) throw new Error(`process ${op.process} is already running`)
      open.set(op.process, { op, start: index })
      continue
    }
    if (!invocation) throw new Error(`process ${op.process} was not running`)
    open.delete(op.process)
    if (op.type === ':ok') calls.push({ ...op, start: invocation.start, end: index })
    else if (print(op.value) !== print(invocation.op.value)) throw new Error('a failure repeats what was asked')
  }
  return [...calls, ...[...open.values()].map(({ op, start }) => ({ ...op, start, end: Infinity }))]
}

function isLinearizable(step: Step, remaining: readonly Call[], state: string): boolean {
  if (remaining.every(({ end }) => end === Infinity)) return true
  return remaining.some((call) => {
    if (remaining.some((other) => other.end < call.start)) return false
    const next = step(state, call.f, call.value)
    const others = remaining.filter((other) => other !== call)
    return next !== undefined && isLinearizable(step, others, next)
  })
}

export function isValidToKnossos(text: string, model: KnossosModel, hasManyKeys: boolean): boolean {
  const ops = parseOps(text)
  return (hasManyKeys ? subhistories(ops) : [ops]).every((subhistory) =>
    isLinearizable(models[model], pairOps(subhistory), 'nil'),
  )
}

/** Like `jepsen.checker/counter`: each read lies between the sums of acknowledged and attempted adds. */
export function isValidJepsenCounter(text: string): boolean {
  const calls = pairOps(parseOps(text))
  const number = ({ value }: Call) => (value.kind === 'atom' ? Number(value.value) : 0)
  const sum = (predicate: (add: Call) => boolean) =>
    calls.filter((call) => call.f === 'add' && predicate(call)).reduce((total, add) => total + number(add), 0)
  return calls
    .filter(({ f, end }) => f === 'read' && end !== Infinity)
    .every(
      (read) =>
        sum((add) => add.end < read.start) <= number(read) && number(read) <= sum((add) => add.start < read.end),
    )
}
