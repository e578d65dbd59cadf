import { ILLEGAL_MODEL_STATE } from '../linearizability/models/sequential-model.ts'
import type { SequentialCall, KeyHistory, SequentialProblem } from './problem.ts'

interface SearchInput extends SequentialProblem {
  /** A vector clock for each call, by id: how many calls of each process must precede it. */
  readonly clocks: readonly Int32Array[]
}

interface Configuration {
  readonly positions: Int32Array
  readonly states: readonly number[]
}

/**
 * Searches depth-first for a legal order of all calls that respects program order. Returns null if it gives up after
 * `limit` search states. Reads are applied as soon as they are legal, because delaying them never helps.
 */
export function hasSequentialOrder(problem: SearchInput, limit: number): boolean | null {
  const { processes, objects } = problem
  const goal = processes.map((sequence) => sequence.findLastIndex(({ isCompleted }) => isCompleted) + 1)
  const initialStates = objects.reduce<readonly (readonly number[])[]>(
    (all, { spec }) => all.flatMap((states) => spec.initialStates.map((root) => [...states, root])),
    [[]],
  )
  const stack: Configuration[] = initialStates
    .map((states) => ({ positions: new Int32Array(processes.length), states }))
    .toReversed()
  const seen = new Set<string>()
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    const current = applyReads(next, problem)
    if (goal.every((count, process) => (current.positions[process] as number) >= count)) return true
    const key = `${current.positions.join()}|${current.states.join()}`
    if (seen.has(key)) continue
    if (seen.size >= limit) return null
    seen.add(key)
    stack.push(...successors(current, problem))
  }
  return false
}

function applyReads(current: Configuration, { processes, objects, clocks }: SearchInput): Configuration {
  const { states } = current
  const isLegalRead = ({ object, op }: SequentialCall): boolean => {
    const { spec } = objects[object] as KeyHistory
    return spec.isReadOnly(op) && spec.step(states[object] as number, op) !== ILLEGAL_MODEL_STATE
  }
  // Copy the array, because another successor may share it.
  const positions = current.positions.slice()
  for (let process = 0, idle = 0; idle < processes.length; process = (process + 1) % processes.length) {
    const step = processes[process]?.[positions[process] as number]
    const fits = step !== undefined && isLegalRead(step) && isReady(step, positions, clocks)
    if (fits) positions[process] = (positions[process] as number) + 1
    idle = fits ? 0 : idle + 1
  }
  return { positions, states }
}

const isReady = ({ id, process }: SequentialCall, positions: Int32Array, clocks: SearchInput['clocks']): boolean =>
  (clocks[id] as Int32Array).every((count, other) => other === process || (positions[other] as number) >= count)

/** Returns the search states reachable by one more call, with the earliest invoked call last (tried first). */
function successors(current: Configuration, { processes, objects, clocks }: SearchInput): Configuration[] {
  const found: { readonly start: number; readonly next: Configuration }[] = []
  for (const [process, sequence] of processes.entries()) {
    const step = sequence[current.positions[process] as number]
    if (step === undefined) continue
    const { object, op, isCompleted, index, call } = step
    const positions = current.positions.with(process, index + 1)
    // A pending call may never have happened. Skipping it matters only if its process has later steps.
    if (!isCompleted && index + 1 < sequence.length)
      found.push({ start: Infinity, next: { positions, states: current.states } })
    if (!isReady(step, current.positions, clocks)) continue
    const { spec } = objects[object] as KeyHistory
    const state = spec.step(current.states[object] as number, op)
    if (state !== ILLEGAL_MODEL_STATE)
      found.push({ start: call.start, next: { positions, states: current.states.with(object, state) } })
  }
  return found.sort((a, b) => b.start - a.start).map(({ next }) => next)
}
