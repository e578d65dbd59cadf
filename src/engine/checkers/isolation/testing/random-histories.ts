import type { Value } from '#engine/simulator/protocol.ts'
import type { HistoryCall, OperationHistory } from '../../history/history.ts'
import type { TxnDataModel } from '../transactions.ts'

/** Generates test histories by running a few transactions serially and then corrupting some reads. */

type Step = readonly [string, string, Value]

export interface ReadResultCorruption {
  readonly read: number
  readonly offset: number
}

export interface RandomTxnPlan {
  readonly steps: readonly { readonly isRead: boolean; readonly key: string }[]
  readonly outcome: HistoryCall['outcome']
  readonly process: number
  readonly start: number
  readonly length: number
}

export interface GeneratedHistory {
  readonly history: OperationHistory
  /** The true version order of each key. */
  readonly versions: ReadonlyMap<string, readonly Value[]>
}

export function generateTxnHistory(
  model: TxnDataModel,
  plans: readonly RandomTxnPlan[],
  mutations: readonly ReadResultCorruption[],
): GeneratedHistory {
  const states = new Map<string, readonly Value[]>(Object.entries({ x: [], y: [] }))
  let next = 1
  const executed = plans.map(({ steps, outcome }): readonly Step[] => {
    const working = new Map(states)
    const done = steps.map(({ isRead, key }): Step => {
      const versions = working.get(key) ?? []
      if (isRead) return ['read', key, model === 'list-append' ? versions : (versions.at(-1) ?? null)]
      working.set(key, [...versions, next])
      return [model === 'list-append' ? 'append' : 'write', key, next++]
    })
    for (const [key, after] of outcome === 'failed' ? [] : working) {
      const before = states.get(key) ?? []
      // A register installs only the transaction's final write.
      states.set(key, model === 'list-append' || after === before ? after : [...before, ...after.slice(-1)])
    }
    return done
  })
  const writes = executed.flatMap((steps) => steps.flatMap((step) => (step[0] === 'read' ? [] : [step])))
  const reads = executed.flat().filter(([kind]) => kind === 'read')
  const changed = new Map<Step, Step>()
  for (const { read, offset } of mutations) {
    const target = reads[read % Math.max(1, reads.length)]
    if (target) changed.set(target, mutateRead(model, target, offset, writes, states))
  }
  const calls = schedule(plans).map(({ index, start, end, process }): HistoryCall => {
    const steps = executed[index] ?? []
    const { outcome } = plans[index] as RandomTxnPlan
    return {
      id: `T${index + 1}`,
      process,
      kind: 'txn',
      key: '',
      input: steps.map(([kind, key, value]) => [kind, key, kind === 'read' ? null : value]),
      output: outcome === 'ok' ? steps.map((step) => changed.get(step) ?? step) : null,
      outcome,
      start,
      end: outcome === 'unknown' ? Infinity : end,
      when: { unit: 'event', start },
    }
  })
  return {
    history: { model, initial: { value: model === 'list-append' ? [] : null }, calls, faults: [] },
    versions: states,
  }
}

/** Corrupts a read so that it returns a value `offset` versions older or newer. */
function mutateRead(
  model: TxnDataModel,
  [kind, key, value]: Step,
  offset: number,
  writes: readonly Step[],
  states: ReadonlyMap<string, readonly Value[]>,
): Step {
  if (model === 'list-append') {
    const list = states.get(key) ?? []
    return [kind, key, list.slice(0, Math.max(0, (value as readonly Value[]).length + offset))]
  }
  const written = [null, ...writes.filter(([, other]) => other === key).map(([, , candidate]) => candidate)]
  const index = written.indexOf(value) + offset
  return [kind, key, written[Math.min(Math.max(index, 0), written.length - 1)] ?? null]
}

/** Gives each planned transaction unique start and end times, and a process that is idle at its start. */
function schedule(plans: readonly RandomTxnPlan[]) {
  const events = plans
    .flatMap(({ start, length }, index) => [
      { index, isStart: true, at: start },
      { index, isStart: false, at: start + length },
    ])
    .toSorted((a, b) => a.at - b.at || a.index - b.index)
  const timed = plans.map((plan, index) => ({
    index,
    start: events.findIndex((event) => event.index === index && event.isStart),
    end: events.findIndex((event) => event.index === index && !event.isStart),
    wanted: plan.process,
    isUnknown: plan.outcome === 'unknown',
  }))
  const busy = new Map<number, number>()
  return timed
    .toSorted((a, b) => a.start - b.start)
    .map(({ index, start, end, wanted, isUnknown }) => {
      let process = wanted
      while ((busy.get(process) ?? -1) > start) process += 3
      busy.set(process, isUnknown ? Infinity : end)
      return { index, start, end, process: `p${process}` }
    })
}
