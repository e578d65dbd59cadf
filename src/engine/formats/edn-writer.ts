import {
  groupCallsByKey,
  modelSupportsOpKind,
  type HistoryCall,
  type HistoryOpKind,
  type OperationHistory,
  type HistoryModelName,
} from '#engine/checkers/history/history.ts'
import {
  valueAsList,
  createProblem,
  doesReadRevealState,
  valueAsText,
  valueAsNumber,
  type LinearizabilityProblem,
} from '#engine/checkers/linearizability/problem.ts'
import type { Value } from '#engine/simulator/protocol.ts'
import { asListOrEmpty } from './edn-value.ts'

/**
 * Formats a history as a Jepsen EDN vector with one event per line. Knossos can check register, cas-register,
 * multi-register, mutex and set; Jepsen counter; Elle list-append and rw-register; Porcupine kv (with `:key`).
 *
 * - With several keys, each value is a `[key value]` pair, as in `jepsen.independent`.
 * - The initial value is written first, because these tools' models start at nil.
 * - An empty register reads as a keyword, because Knossos lets a nil read match any value.
 * - An indeterminate operation has no completion.
 * - An unsuccessful cas or acquire is a `:fail`, as in Jepsen clients; these tools ignore the reason.
 */
export function formatHistoryAsEdn(history: OperationHistory): string {
  const { model, calls } = history
  const formatter = new EdnFormatter(history)
  const processes = new Map<string, number>()
  for (const { process } of calls) if (!processes.has(process)) processes.set(process, processes.size)
  const lines = [...getInitialWrites(history), ...calls]
    .flatMap((call) => toEvents(call, formatter))
    .sort((a, b) => a.position - b.position)
    .map(({ call, type, value, at }, index) => {
      const { key, text } = formatter.addKey(call.key, value)
      const time = at === undefined ? '' : `, :time ${at * 1000}`
      const process = processes.get(call.process) ?? 0
      return `{:process ${process}, :type :${type}, :f :${getFunctionName(call.kind, model)}${key}, :value ${text}${time}, :index ${index}}`
    })
  return `[${lines.join('\n ')}]`
}

interface Event {
  readonly position: number
  readonly call: HistoryCall
  readonly type: 'invoke' | 'ok' | 'fail'
  readonly value: string
  /** The event's time in microseconds. */
  readonly at: number | undefined
}

function toEvents(call: HistoryCall, formatter: EdnFormatter): readonly Event[] {
  const { kind, input, output, outcome, start, end, when } = call
  const [startAt, endAt] = when.unit === 'us' ? [when.start, when.end] : []
  const invoked = formatter.formatInput(call, input)
  const invoke: Event = { position: start, call, type: 'invoke', value: invoked, at: startAt }
  if (outcome === 'unknown') return [invoke]
  const hasFailed = outcome === 'failed' || (output === false && kind !== 'read')
  const value = hasFailed ? undefined : formatter.formatOutput(call, invoked)
  return [
    invoke,
    { position: end, call, type: value === undefined ? 'fail' : 'ok', value: value ?? invoked, at: endAt },
  ]
}

/** Returns the `:f` that the model's external checker expects. */
function getFunctionName(kind: HistoryOpKind, model: HistoryModelName): string {
  if (model !== 'kv') return kind
  return kind === 'read' ? 'get' : kind === 'write' ? 'put' : kind
}

/** Formats values the way the model's external checker expects them. */
class EdnFormatter {
  private readonly model: HistoryModelName
  private readonly hasManyKeys: boolean
  /** The EDN text for a register that holds `null`. */
  private readonly nullText: string
  private readonly problems: ReadonlyMap<string, LinearizabilityProblem>

  constructor({ model, initial, calls }: OperationHistory) {
    const objects = groupCallsByKey(calls)
    this.model = model
    this.hasManyKeys = objects.size > 1 && !modelSupportsOpKind(model, 'txn')
    this.problems = new Map([...objects].map(([key, keyCalls]) => [key, createProblem(model, initial, keyCalls)]))
    const isRegister = model === 'register' || model === 'cas-register' || model === 'multi-register'
    const json = JSON.stringify(calls)
    const isUnused = (name: string) => !json.includes(`"${name}"`)
    const name = ['nothing', 'none', 'absent'].find(isUnused) ?? 'nothing-was-there'
    this.nullText = isRegister ? `:${name}` : 'nil'
  }

  /** Puts the key in a `:key` field for kv, or in a `[key value]` pair if the history has several keys. */
  addKey(key: string, value: string): { readonly key: string; readonly text: string } {
    if (this.model === 'kv') return { key: key === '' ? '' : `, :key ${formatEdn(key)}`, text: value }
    return { key: '', text: this.hasManyKeys ? `[${formatEdn(key)} ${value}]` : value }
  }

  formatInput({ kind }: HistoryCall, input: Value): string {
    if (kind === 'txn') return this.formatSteps(input)
    if (kind === 'write' || kind === 'cas') return this.formatStored(input)
    return formatEdn(input)
  }

  /** Formats a completion's value. Returns `undefined` if the result carries no information. */
  formatOutput({ kind, key, output }: HistoryCall, invoked: string): string | undefined {
    if (kind === 'txn') return output === null ? invoked : this.formatSteps(output, this.problems.get(key))
    if (kind === 'dequeue') return output === null ? undefined : formatEdn(output)
    if (kind !== 'read') return invoked
    if (output === null && !this.isNullInformative(this.problems.get(key))) return undefined
    if (this.model !== 'set') return this.formatStored(output)
    return `#{${valueAsList(output).map(formatEdn).join(' ')}}`
  }

  private isNullInformative(problem: LinearizabilityProblem | undefined, key?: Value): boolean {
    return problem !== undefined && doesReadRevealState(problem, null, typeof key === 'string' ? key : '')
  }

  /** Formats a transaction's steps as EDN. For a completion, pass `problem` to tell empty reads from unknown ones. */
  private formatSteps(steps: Value, problem?: LinearizabilityProblem): string {
    const isKnossos = this.model === 'multi-register'
    const texts = asListOrEmpty(steps).map((step) => {
      const [kind, key = null, value = null] = asListOrEmpty(step)
      const isStored = isKnossos && (kind === 'write' || value !== null || this.isNullInformative(problem, key))
      const text = isStored ? this.formatStored(value) : formatEdn(value)
      return `[:${stepName(kind, isKnossos)} ${formatEdn(key)} ${text}]`
    })
    return `[${texts.join(' ')}]`
  }

  private formatStored(value: Value): string {
    if (this.model === 'kv') return JSON.stringify(valueAsText(value))
    if (value === null) return this.nullText
    if (!Array.isArray(value)) return formatEdn(value)
    return `[${value.map((item: Value) => this.formatStored(item)).join(' ')}]`
  }
}

function formatEdn(value: Value): string {
  if (value === null) return 'nil'
  return Array.isArray(value) ? `[${value.map(formatEdn).join(' ')}]` : JSON.stringify(value)
}

function stepName(kind: Value | undefined, isKnossos: boolean): string {
  if (kind === 'append') return 'append'
  if (kind === 'select') return 'rp'
  if (kind === 'read') return isKnossos ? 'read' : 'r'
  return isKnossos ? 'write' : 'w'
}

/** Returns writes that set the initial value before all other calls. Empty for the models that Elle checks. */
function getInitialWrites({ model, initial, calls }: OperationHistory): readonly HistoryCall[] {
  if (initial === 'any') return []
  const first = calls[0]
  const startTime = first?.when.unit === 'us' ? first.when.start : undefined
  const inputs = (kind: HistoryOpKind, values: readonly Value[]) => values.map((input) => ({ kind, input }))
  const writes = (): readonly { readonly kind: HistoryOpKind; readonly input: Value }[] => {
    switch (model) {
      case 'register':
      case 'cas-register':
        return inputs('write', [initial.value])
      case 'kv':
        return inputs('write', valueAsText(initial.value) === '' ? [] : [initial.value])
      case 'list':
        return inputs('append', valueAsList(initial.value))
      case 'set':
      case 'multiset':
        return inputs('add', valueAsList(initial.value))
      case 'fifo-queue':
      case 'unordered-queue':
        return inputs('enqueue', valueAsList(initial.value))
      case 'counter':
        return inputs('add', valueAsNumber(initial.value) === 0 ? [] : [initial.value])
      case 'multi-register':
        return inputs('txn', [getInitialSteps(calls, initial.value)])
      default:
        return []
    }
  }
  const keys = [...groupCallsByKey(calls).keys()]
  const keyedWrites = (model === 'multi-register' ? keys.slice(0, 1) : keys).flatMap((key) =>
    writes().map((write) => ({ ...write, key })),
  )
  return keyedWrites.map(({ kind, input, key }, i): HistoryCall => {
    const start = (first?.start ?? 0) - keyedWrites.length + i
    const when =
      startTime === undefined
        ? ({ unit: 'event', start } as const)
        : ({ unit: 'us', start: startTime, end: startTime } as const)
    return { id: '', process: '', kind, key, input, output: null, outcome: 'ok', start, end: start + 0.5, when }
  })
}

function getInitialSteps(calls: readonly HistoryCall[], initial: Value): Value {
  const values = new Map(
    asListOrEmpty(initial).map((pair) => [asListOrEmpty(pair)[0] ?? null, asListOrEmpty(pair)[1] ?? null]),
  )
  const usedKeys = calls.flatMap(({ input }) => asListOrEmpty(input).map((step) => asListOrEmpty(step)[1] ?? null))
  return [...new Set([...values.keys(), ...usedKeys])].map((key) => ['write', key, values.get(key) ?? null])
}
