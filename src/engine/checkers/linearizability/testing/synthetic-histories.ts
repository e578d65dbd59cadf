import type { Value } from '#engine/simulator/protocol.ts'
import type { HistoryCall, OperationHistory, HistoryModelName } from '../../history/history.ts'

/** A request generator with a sequential implementation of the object, for building test histories. */
export interface SyntheticWorkload<State> {
  readonly model: HistoryModelName
  readonly initial: Value
  readonly initialState: State
  nextRequest(random: () => number, index: number): Pick<HistoryCall, 'kind' | 'input'>
  apply(state: State, kind: HistoryCall['kind'], input: Value): { readonly next: State; readonly output: Value }
}

export const uniqueWritesWorkload: SyntheticWorkload<Value> = {
  model: 'register',
  initial: null,
  initialState: null,
  nextRequest: (random, index) => (random() < 0.5 ? { kind: 'read', input: null } : { kind: 'write', input: index }),
  apply: (state, kind, input) => (kind === 'read' ? { next: state, output: state } : { next: input, output: null }),
}

export const fewValuesWorkload: SyntheticWorkload<Value> = {
  ...uniqueWritesWorkload,
  nextRequest: (random) =>
    random() < 0.5 ? { kind: 'read', input: null } : { kind: 'write', input: Math.floor(random() * 10) },
}

export const repeatedAppendsWorkload: SyntheticWorkload<string> = {
  model: 'kv',
  initial: '',
  initialState: '',
  nextRequest(random) {
    const roll = random()
    const piece = `${Math.floor(random() * 20)};`
    if (roll < 0.5) return { kind: 'read', input: null }
    return roll < 0.6 ? { kind: 'write', input: piece } : { kind: 'append', input: piece }
  },
  apply(state, kind, input) {
    if (kind === 'read') return { next: state, output: state }
    return { next: kind === 'write' ? String(input) : `${state}${String(input)}`, output: null }
  },
}

/**
 * Generates a linearizable history of `count` calls on one key, with random timing. Every `lostEvery`-th call gets no
 * response, and half of those calls have no effect.
 */
export function generateLinearizableHistory<State>(
  workload: SyntheticWorkload<State>,
  { count, clients, seed, lostEvery = Infinity }: { count: number; clients: number; seed: number; lostEvery?: number },
): OperationHistory {
  const random = createMulberry32(seed)
  const plans = Array.from({ length: clients }, () => ({ freeAt: random(), process: 0 }))
  const drafts = Array.from({ length: count }, (_, index) => {
    const client = plans.reduce(
      (first, candidate, i) => (candidate.freeAt < (plans[first]?.freeAt ?? 0) ? i : first),
      0,
    )
    const plan = plans[client] as (typeof plans)[number]
    const startAt = plan.freeAt + 0.2 * random()
    const doneAt = startAt + random()
    const endAt = doneAt + random()
    const isLost = index % lostEvery === lostEvery - 1
    const isDone = !isLost || random() < 0.5
    const process = `c${client + 1}${plan.process === 0 ? '' : `.${plan.process}`}`
    if (isLost) plan.process++
    plan.freeAt = endAt
    const request = workload.nextRequest(random, index)
    return { ...request, index, process, startAt, doneAt, endAt, isLost, isDone, output: null as Value }
  })

  let state = workload.initialState
  for (const draft of drafts.filter(({ isDone }) => isDone).sort((a, b) => a.doneAt - b.doneAt)) {
    const { next, output } = workload.apply(state, draft.kind, draft.input)
    state = next
    draft.output = output
  }

  const events = drafts
    .flatMap(({ index, startAt, endAt }) => [
      { at: startAt, index, isEnd: false },
      { at: endAt, index, isEnd: true },
    ])
    .sort((a, b) => a.at - b.at)
  const starts: number[] = []
  const ends: number[] = []
  for (const [position, { index, isEnd }] of events.entries()) (isEnd ? ends : starts)[index] = position
  const calls = drafts.map(({ index, process, kind, input, output, startAt, endAt, isLost }): HistoryCall => {
    const when: HistoryCall['when'] = {
      unit: 'us',
      start: Math.floor(startAt * 1000),
      ...(!isLost && { end: Math.floor(endAt * 1000) }),
    }
    return {
      id: `${index}`,
      process,
      kind,
      key: 'x',
      input,
      output: isLost ? null : output,
      outcome: isLost ? 'unknown' : 'ok',
      start: starts[index] as number,
      end: isLost ? Infinity : (ends[index] as number),
      when,
    }
  })
  const { model, initial } = workload
  return { model, initial: { value: initial }, calls: calls.sort((a, b) => a.start - b.start), faults: [] }
}

/** Returns a seeded generator of random numbers in [0, 1). */
export function createMulberry32(seed: number): () => number {
  let state = seed | 0
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), state | 1)
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61)
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296
  }
}
