import { hashIntegers } from './hash.ts'
import type { Model, State } from './model.ts'
import type { Move } from './moves.ts'

export interface SearchOptions {
  /** The search ends as incomplete at this number of states. The limit on memory and work is in proportion to it. */
  readonly maxStates?: number | undefined
  /** Called whenever the number of states has doubled, and at least every few thousand states. */
  readonly onProgress?: ((states: number) => void) | undefined
  /** False switches the reductions off, to test them. */
  readonly isReduced?: boolean | undefined
}

/** About 500 MB. */
export const DEFAULT_MAX_STATES = 2_000_000
const BYTES_PER_STATE = 250
/** The numbers that may be read for each state that is allowed. Most searches read a few hundred. */
const WORK_PER_STATE = 2000
/** The work that a user's program may do for each state that is allowed. One step of Raft takes about 20,000. */
const FUEL_PER_STATE = 4000
/** Small limits still need room for the local steps. */
const MIN_BYTES = 50e6
const PROGRESS_INTERVAL = 4096

const INITIAL_CAPACITY = 1024
const LIST_GROWTH = 1.5
const TABLE_GROWTH = 4

/** The fields that precede a state's numbers in the store. */
const ID = 0
const PARENT = 1
const MOVE = 2
const SAME_HASH = 3
const LENGTH = 4
const HEADER = 5
const NONE = -1

/** A list of integers that takes four bytes for each, outside the garbage-collected heap. */
export class IntList {
  items = new Int32Array(INITIAL_CAPACITY)
  length = 0

  push(value: number): void {
    if (this.length === this.items.length) {
      const grown = new Int32Array(Math.ceil(this.length * LIST_GROWTH))
      grown.set(this.items)
      this.items = grown
    }
    this.items[this.length++] = value
  }

  at(index: number): number {
    return this.items[index] as number
  }
}

/**
 * The states that a search has visited, numbered from 0, each with the move that first led to it. States are compared
 * in full, so a hash collision cannot hide one.
 *
 * With `mayCover`, a state counts as visited if a stored one differs only by more messages and larger budgets. That one
 * can do everything that it can, provided that links are unordered and nothing depends on an empty network.
 */
export class StateStore {
  private readonly model: Model
  private readonly options: SearchOptions
  private readonly mayCover: boolean
  private readonly data = new IntList()
  private readonly offsets = new IntList()
  /** For each hash, the offset of the newest state. The others follow through `SAME_HASH`. */
  private buckets = new Int32Array(INITIAL_CAPACITY).fill(NONE)
  private work = 0

  constructor(model: Model, options: SearchOptions, mayCover = false) {
    this.model = model
    this.options = options
    this.mayCover = mayCover
  }

  get size(): number {
    return this.offsets.length
  }

  get isFull(): boolean {
    const { maxStates = DEFAULT_MAX_STATES } = this.options
    const bytes = Int32Array.BYTES_PER_ELEMENT * this.data.length + this.model.bytes
    return (
      this.size >= maxStates ||
      bytes > MIN_BYTES + maxStates * BYTES_PER_STATE ||
      this.work > maxStates * WORK_PER_STATE ||
      this.model.nodes.fuel > maxStates * FUEL_PER_STATE
    )
  }

  get(id: number): State {
    const { data } = this
    const offset = this.offsets.at(id)
    const length = data.at(offset + LENGTH)

    const state: number[] = []
    for (let i = 0; i < length; i++) state.push(data.at(offset + HEADER + i))
    return state
  }

  /** Returns the number of a state, or undefined if it has not been visited. */
  find(state: State): number | undefined {
    this.work += state.length

    let offset = this.buckets[this.hash(state)] as number
    while (offset !== NONE) {
      if (this.matches(offset, state)) return this.data.at(offset + ID)
      offset = this.data.at(offset + SAME_HASH)
    }
    return undefined
  }

  add(state: State, parent = NONE, move?: Move): number {
    const { data, size: id } = this

    this.offsets.push(data.length)
    for (const field of [id, parent, move?.id ?? NONE, NONE, state.length]) data.push(field)
    for (const value of state) data.push(value)

    const isUnderHalfFull = 2 * id < this.buckets.length
    if (isUnderHalfFull) this.link(id, state)
    else this.rehash()

    // A user's code can take seconds for its first hundred states.
    const hasDoubled = (id & (id - 1)) === 0
    if (hasDoubled || id % PROGRESS_INTERVAL === 0) this.options.onProgress?.(id)
    return id
  }

  pathTo(id: number): readonly Move[] {
    const { data, offsets } = this
    const path: Move[] = []
    for (let at = id; at > 0; at = data.at(offsets.at(at) + PARENT)) {
      const moveId = data.at(offsets.at(at) + MOVE)
      path.push(this.model.nodes.moves.at(moveId))
    }
    return path.toReversed()
  }

  private hash(state: State): number {
    // A state must be in the same bucket as those that cover it.
    const length = this.mayCover ? this.model.budgetsAt : state.length
    return hashIntegers(state, length) & (this.buckets.length - 1)
  }

  private link(id: number, state: State): void {
    const bucket = this.hash(state)
    const offset = this.offsets.at(id)

    this.data.items[offset + SAME_HASH] = this.buckets[bucket] as number
    this.buckets[bucket] = offset
  }

  private rehash(): void {
    this.buckets = new Int32Array(TABLE_GROWTH * this.buckets.length).fill(NONE)
    for (let id = 0; id < this.size; id++) this.link(id, this.get(id))
  }

  /** Returns true if the stored state at `offset` equals `state`, or covers it. */
  private matches(offset: number, state: State): boolean {
    const { data } = this
    const start = offset + HEADER
    const length = data.at(offset + LENGTH)
    const hasFittingLength = this.mayCover ? length >= state.length : length === state.length
    if (!hasFittingLength) return false
    this.work += length

    const equalUpTo = this.mayCover ? this.model.budgetsAt : length
    let i = 0
    for (; i < equalUpTo; i++) {
      if (data.at(start + i) !== state[i]) return false
    }
    if (!this.mayCover) return true

    // Each stored budget must be at least as large.
    for (; i < this.model.messagesAt; i++) {
      if (data.at(start + i) < (state[i] as number)) return false
    }

    // The messages must be a subsequence of the stored ones.
    for (let stored = i; stored < length && i < state.length; stored++) {
      if (data.at(start + stored) === state[i]) i++
    }
    return i === state.length
  }
}
