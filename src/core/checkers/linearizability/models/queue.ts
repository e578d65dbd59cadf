import { elementsOf } from '../problem.ts'
import type { Problem } from '../problem.ts'
import { Values } from '../values.ts'
import { IMPOSSIBLE, NOTHING, Ops, remembered } from './model.ts'
import type { SequentialModel } from './model.ts'

const FIND_EMPTY = 0
const ENQUEUE = 1
const DEQUEUE = 2
/** Nobody knows what came out. */
const DEQUEUE_ANY = 3

/** A state is what is in it. Where order does not matter it is kept sorted, so that what holds the same is the same. */
export function queueMachine({ model, initial, calls }: Problem): SequentialModel {
  const isOrdered = model === 'fifo-queue'
  const values = new Values()
  const taken = new Set(calls.flatMap(({ does, output }) => (does === 'dequeue' ? [values.idOf(output)] : [])))
  const states = new Map<string, number>()
  const contents: (readonly number[])[] = []
  const stateOf = (held: readonly number[]): number => {
    const all = isOrdered ? held : held.toSorted((a, b) => a - b)
    const name = all.join()
    const known = states.get(name)
    if (known !== undefined) return known
    states.set(name, contents.length)
    return contents.push(all) - 1
  }
  const ops = new Ops()
  const root = stateOf(initial === 'any' ? [] : elementsOf(initial.value).map((each) => values.idOf(each)))

  return {
    roots: [root],
    answered({ does, input, output }) {
      if (does === 'enqueue') return ops.idOf(ENQUEUE, values.idOf(input))
      return output === null ? ops.idOf(FIND_EMPTY) : ops.idOf(DEQUEUE, values.idOf(output))
    },
    open({ does, input }) {
      if (does === 'dequeue') return ops.idOf(DEQUEUE_ANY)
      const id = values.idOf(input)
      return taken.has(id) ? ops.idOf(ENQUEUE, id) : NOTHING
    },
    step: remembered((state, op) => {
      const held = contents[state] ?? []
      const value = ops.first[op] as number
      switch (ops.kinds[op]) {
        case ENQUEUE:
          return stateOf([...held, value])
        case DEQUEUE: {
          const place = held.indexOf(value)
          return place < 0 || (isOrdered && place > 0) ? IMPOSSIBLE : stateOf(held.toSpliced(place, 1))
        }
        case DEQUEUE_ANY:
          // Without order it matters only to whoever finds nothing more, and then all of it must go.
          return stateOf(held.slice(1))
        default:
          return held.length === 0 ? state : IMPOSSIBLE
      }
    }),
    observes: (op) => ops.kinds[op] === FIND_EMPTY,
    mayFit: (state, op) => ops.kinds[op] !== DEQUEUE || (contents[state] ?? []).includes(ops.first[op] as number),
    startersOf: (op) => (ops.kinds[op] === DEQUEUE ? [ops.idOf(ENQUEUE, ops.first[op])] : []),
    isDull: () => false,
  }
}
