import type { Value } from '#engine/simulator/protocol.ts'
import type { HistoryCall, OperationHistory, HistoryInitialValue, HistoryModelName } from '../history/history.ts'
import { buildTestCall } from './history-builder.ts'

export type RandomCallTemplate = Pick<HistoryCall, 'kind' | 'key' | 'input' | 'output'>

interface HistoryOptions {
  readonly model: HistoryModelName
  readonly initial?: HistoryInitialValue
  readonly clients?: readonly string[]
}

/** Returns every combination of key, input and output for one kind of operation. */
export const enumerateCallTemplates = (
  kind: HistoryCall['kind'],
  inputs: readonly Value[],
  outputs: readonly Value[] = [null],
  keys: readonly string[] = ['x'],
): readonly RandomCallTemplate[] =>
  keys.flatMap((key) => inputs.flatMap((input) => outputs.map((output) => ({ kind, key, input, output }))))

const outcomes: readonly HistoryCall['outcome'][] = ['ok', 'ok', 'ok', 'ok', 'ok', 'unknown', 'failed']

/**
 * Builds a history from random numbers. Each draw, a large natural number, picks a client that then invokes a call or
 * completes its pending one. After an indeterminate call, the client continues as a new process. `kinds` are equally
 * likely.
 */
export function buildRandomHistory(
  draws: readonly number[],
  kinds: readonly (readonly RandomCallTemplate[])[],
  { model, initial = { value: null }, clients = ['a', 'b', 'c'] }: HistoryOptions,
): OperationHistory {
  const pending = new Map<string, { readonly template: RandomCallTemplate; readonly start: number }>()
  const processes = new Map<string, number>()
  const calls: HistoryCall[] = []
  const complete = (client: string, outcome: HistoryCall['outcome'], at: number): void => {
    const { template, start } = pending.get(client) as { template: RandomCallTemplate; start: number }
    const process = processes.get(client) ?? 1
    const output = outcome === 'ok' ? template.output : null
    const spec = { ...template, process: process === 1 ? client : `${client} (${process})`, outcome, output }
    calls.push(buildTestCall(`${start}`, spec, start, at))
    pending.delete(client)
    if (outcome === 'unknown') processes.set(client, process + 1)
  }
  for (const [time, draw] of draws.entries()) {
    const pick = createPicker(draw)
    const client = pick(clients)
    if (pending.has(client)) complete(client, pick(outcomes), time)
    else pending.set(client, { template: pick(pick(kinds)), start: time })
  }
  for (const client of pending.keys()) complete(client, 'unknown', Infinity)
  return { model, initial, calls: calls.sort((a, b) => a.start - b.start), faults: [] }
}

/** Returns a function that derives successive choices from one random number. */
function createPicker(draw: number): <T>(choices: readonly T[]) => T {
  let rest = draw
  return (choices) => {
    const choice = choices[rest % choices.length]
    rest = Math.floor(rest / choices.length)
    return choice as (typeof choices)[number]
  }
}

/**
 * Makes a history linearizable by recomputing its results as if each call took effect atomically. `fractions` say how
 * far between invocation and completion that happens. Failed calls have no effect; timed-out ones may.
 */
export function withLinearizableOutputs(history: OperationHistory, fractions: readonly number[]): OperationHistory {
  const points = history.calls
    .map((call, index) => {
      const fraction = fractions[index % fractions.length] ?? 0.5
      const end = call.end === Infinity ? call.start + 5 : call.end
      return {
        call,
        at: call.start + fraction * (end - call.start),
        isApplied: call.outcome === 'ok' || fraction < 0.5,
      }
    })
    .filter(({ call, isApplied }) => isApplied && call.outcome !== 'failed')
    .sort((a, b) => a.at - b.at)
  const state = new Map<string, Value>()
  const outputs = new Map<HistoryCall, Value>()
  for (const { call } of points) {
    const [after, output] = applyCall(call, state.get(call.key) ?? null)
    state.set(call.key, after)
    outputs.set(call, output)
  }
  return {
    ...history,
    calls: history.calls.map((call) => (call.outcome === 'ok' ? { ...call, output: outputs.get(call) ?? null } : call)),
  }
}

function applyCall({ kind, input }: HistoryCall, state: Value): readonly [after: Value, output: Value] {
  const list = Array.isArray(state) ? (state as readonly Value[]) : []
  switch (kind) {
    case 'read':
      return [state, state]
    case 'append':
      return [[...list, input], null]
    case 'add':
      return [list.includes(input) ? list : [...list, input], null]
    case 'cas': {
      const [expected, next] = input as readonly [Value, Value]
      return state === expected ? [next, null] : [state, false]
    }
    default:
      return [input, null]
  }
}
