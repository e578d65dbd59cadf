import {
  groupCallsByKey,
  modelSupports,
  type Call,
  type OpKind,
  type History,
  type ModelName,
} from '../checkers/history.ts'
import {
  asList,
  createLinearizabilityProblem,
  isInformativeRead,
  asText,
  asNumber,
  type LinearizabilityProblem,
} from '../checkers/linearizability/problem.ts'
import type { Value } from '../engine/protocol.ts'

/**
 * A vector of maps, one a line, as Jepsen keeps its histories. Knossos judges those of register, cas-register, multi-register, mutex
 * and set, Jepsen's own checker those of a counter, Elle list-append and rw-register; Porcupine reads the kv of its tests, with :key.
 *
 * Of several keys each value is a pair [key value]: so jepsen.independent splits a history, and no other tool knows a key. What was there
 * at first is written first, since their models begin as nil; and what reads found empty has a name, since to Knossos a nil read may have
 * seen anything. What was never answered has no second line. A cas or an acquire that found something else is a :fail, as clients of Jepsen
 * have it: why it failed is no evidence to any of these tools.
 */
export function writeEdn(history: History): string {
  const { model, calls } = history
  const pen = new EdnPen(history)
  const processes = new Map<string, number>()
  for (const { process } of calls) if (!processes.has(process)) processes.set(process, processes.size)
  const lines = [...firstWrites(history), ...calls]
    .flatMap((call) => eventsOf(call, pen))
    .sort((a, b) => a.place - b.place)
    .map(({ call, type, value, at }, index) => {
      const { key, text } = pen.keyed(call.key, value)
      const time = at === undefined ? '' : `, :time ${at * 1000}`
      const process = processes.get(call.process) ?? 0
      return `{:process ${process}, :type :${type}, :f :${functionOf(call.does, model)}${key}, :value ${text}${time}, :index ${index}}`
    })
  return `[${lines.join('\n ')}]`
}

interface Event {
  readonly place: number
  readonly call: Call
  readonly type: 'invoke' | 'ok' | 'fail'
  readonly value: string
  /** In microseconds. */
  readonly at: number | undefined
}

function eventsOf(call: Call, pen: EdnPen): readonly Event[] {
  const { does, input, output, outcome, start, end, when } = call
  const [startAt, endAt] = when.unit === 'us' ? [when.start, when.end] : []
  const asked = pen.asked(call, input)
  const invoke: Event = { place: start, call, type: 'invoke', value: asked, at: startAt }
  if (outcome === 'unknown') return [invoke]
  const isRefused = outcome === 'failed' || (output === false && does !== 'read')
  const value = isRefused ? undefined : pen.answered(call, asked)
  return [invoke, { place: end, call, type: value === undefined ? 'fail' : 'ok', value: value ?? asked, at: endAt }]
}

/** As the tool that judges the model calls it. */
function functionOf(does: OpKind, model: ModelName): string {
  if (model !== 'kv') return does
  return does === 'read' ? 'get' : does === 'write' ? 'put' : does
}

/** Writes values as the tool that judges the model reads them. */
class EdnPen {
  private readonly model: ModelName
  private readonly isOfMany: boolean
  /** For null, where that is an answer. */
  private readonly nothing: string
  private readonly objects: ReadonlyMap<string, LinearizabilityProblem>

  constructor({ model, initial, calls }: History) {
    const objects = groupCallsByKey(calls)
    this.model = model
    this.isOfMany = objects.size > 1 && !modelSupports(model, 'txn')
    this.objects = new Map([...objects].map(([key, own]) => [key, createLinearizabilityProblem(model, initial, own)]))
    const isRegister = model === 'register' || model === 'cas-register' || model === 'multi-register'
    const all = JSON.stringify(calls)
    const isFree = (name: string) => !all.includes(`"${name}"`)
    const name = ['nothing', 'none', 'absent'].find(isFree) ?? 'nothing-was-there'
    this.nothing = isRegister ? `:${name}` : 'nil'
  }

  /** Where the key goes, if there are several. */
  keyed(key: string, value: string): { readonly key: string; readonly text: string } {
    if (this.model === 'kv') return { key: key === '' ? '' : `, :key ${this.edn(key)}`, text: value }
    return { key: '', text: this.isOfMany ? `[${this.edn(key)} ${value}]` : value }
  }

  asked({ does }: Call, input: Value): string {
    if (does === 'txn') return this.steps(input)
    if (does === 'write' || does === 'cas') return this.held(input)
    return this.edn(input)
  }

  /** undefined: an answer that tells nothing. */
  answered({ does, key, output }: Call, asked: string): string | undefined {
    if (does === 'txn') return output === null ? asked : this.steps(output, this.objects.get(key))
    if (does === 'dequeue') return output === null ? undefined : this.edn(output)
    if (does !== 'read') return asked
    if (output === null && !this.isNullTold(this.objects.get(key))) return undefined
    return this.model === 'set'
      ? `#{${asList(output)
          .map((each) => this.edn(each))
          .join(' ')}}`
      : this.held(output)
  }

  private isNullTold(answered: LinearizabilityProblem | undefined, key?: Value): boolean {
    return answered !== undefined && isInformativeRead(answered, null, typeof key === 'string' ? key : '')
  }

  /** `answered`: the object, once its reads tell something. */
  private steps(steps: Value, answered?: LinearizabilityProblem): string {
    const isOfKnossos = this.model === 'multi-register'
    const texts = listOf(steps).map((step) => {
      const [does, key = null, value = null] = listOf(step)
      const isHeld = isOfKnossos && (does === 'write' || value !== null || this.isNullTold(answered, key))
      const text = isHeld ? this.held(value) : this.edn(value)
      return `[:${stepName(does, isOfKnossos)} ${this.edn(key)} ${text}]`
    })
    return `[${texts.join(' ')}]`
  }

  /** What a register holds, or a text. */
  private held(value: Value): string {
    if (this.model === 'kv') return JSON.stringify(asText(value))
    if (value === null) return this.nothing
    return Array.isArray(value)
      ? `[${listOf(value)
          .map((each) => this.held(each))
          .join(' ')}]`
      : this.edn(value)
  }

  private edn(value: Value): string {
    if (value === null) return 'nil'
    return Array.isArray(value)
      ? `[${listOf(value)
          .map((each) => this.edn(each))
          .join(' ')}]`
      : JSON.stringify(value)
  }
}

function stepName(does: Value | undefined, isOfKnossos: boolean): string {
  if (does === 'append') return 'append'
  if (does === 'select') return 'rp'
  if (does === 'read') return isOfKnossos ? 'read' : 'r'
  return isOfKnossos ? 'write' : 'w'
}

const listOf = (value: Value): readonly Value[] => (Array.isArray(value) ? value : [])

/** What was there at first, as calls that are over before all others. Of transactions that are judged by Elle nobody needs to know. */
function firstWrites({ model, initial, calls }: History): readonly Call[] {
  if (initial === 'any') return []
  const first = calls[0]
  const begun = first?.when.unit === 'us' ? first.when.start : undefined
  const inputs = (does: OpKind, values: readonly Value[]) => values.map((input) => ({ does, input }))
  const writes = (): readonly { readonly does: OpKind; readonly input: Value }[] => {
    switch (model) {
      case 'register':
      case 'cas-register':
        return inputs('write', [initial.value])
      case 'kv':
        return inputs('write', asText(initial.value) === '' ? [] : [initial.value])
      case 'list':
        return inputs('append', asList(initial.value))
      case 'set':
        return inputs('add', asList(initial.value))
      case 'fifo-queue':
      case 'unordered-queue':
        return inputs('enqueue', asList(initial.value))
      case 'counter':
        return inputs('add', asNumber(initial.value) === 0 ? [] : [initial.value])
      case 'multi-register':
        return inputs('txn', [atFirst(calls, initial.value)])
      default:
        return []
    }
  }
  const keys = [...groupCallsByKey(calls).keys()]
  const all = (model === 'multi-register' ? keys.slice(0, 1) : keys).flatMap((key) =>
    writes().map((write) => ({ ...write, key })),
  )
  return all.map(({ does, input, key }, i): Call => {
    const start = (first?.start ?? 0) - all.length + i
    const when =
      begun === undefined ? ({ unit: 'event', start } as const) : ({ unit: 'us', start: begun, end: begun } as const)
    return {
      id: '',
      process: '',
      does,
      key,
      input,
      output: null,
      outcome: 'ok',
      start,
      end: start + 0.5,
      when,
    }
  })
}

/** Of a multi-register: a write to every key that anybody asks for. */
function atFirst(calls: readonly Call[], initial: Value): Value {
  const known = new Map(listOf(initial).map((pair) => [listOf(pair)[0] ?? null, listOf(pair)[1] ?? null]))
  const asked = calls.flatMap(({ input }) => listOf(input).map((step) => listOf(step)[1] ?? null))
  return [...new Set([...known.keys(), ...asked])].map((key) => ['write', key, known.get(key) ?? null])
}
