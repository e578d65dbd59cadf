import type { AnyStateMachine, StateValue } from 'xstate'
import { edgesAt, initialsBelow, journey, statesBelow } from './statechart/chart.ts'
import type { Edge, State } from './statechart/chart.ts'
import type { Decide, Deciding, Effect } from './statechart/machine.ts'
import { Drafts } from './statechart/drafts.ts'

/** A state with none inside: where a machine can be. */
export interface Leaf {
  /** Its place among the stepper's `leaves`. */
  readonly index: number
  readonly id: string
  readonly value: StateValue
  /** For people: `candidate`, or `up.leader`. */
  readonly path: string
}

export interface MachineState<C> {
  readonly leaf: Leaf
  readonly context: C
}

/** Where an event has led, and what the machine then asks for, in order: what XState's `transition()` gives as a pair. */
interface Step<C> extends MachineState<C> {
  readonly effects: readonly Effect[]
}

export interface Stepper<C> {
  readonly leaves: readonly Leaf[]
  readonly initial: Leaf
  /** The leaf with this whole state value. Throws in words when there is none. */
  leafOf(value: StateValue): Leaf
  /** Handles one event. Leaf and context are the same ones if nothing touched them. Throws what a rule throws. */
  step(state: MachineState<C>, event: Happening): Step<C>
}

interface Happening {
  readonly type: string
}

/** What a guard is called with. */
interface Shown {
  context: unknown
  event: Happening
}

type Test = (shown: Shown) => boolean

/** A transition as seen from one leaf. */
interface Transition {
  readonly test: Test | undefined
  /** Of the states left, of the transition, of the states entered. */
  readonly acts: readonly Decide[]
  readonly to: Row
}

/** A leaf with its part of the table: the transitions to try, those of the innermost state first. */
class Row implements Leaf {
  readonly index: number
  readonly id: string
  readonly value: StateValue
  readonly path: string
  readonly #find: (type?: string) => readonly Transition[]
  readonly #byType = new Map<string, readonly Transition[]>()
  #eventless: readonly Transition[] | undefined

  /** `find` is asked once for each type of event, and without one for eventless transitions. */
  constructor(index: number, { id, path }: State, find: (type?: string) => readonly Transition[]) {
    this.index = index
    this.id = id
    this.value = valueOf(path)
    this.path = path.join('.')
    this.#find = find
  }

  get eventless(): readonly Transition[] {
    return (this.#eventless ??= this.#find())
  }

  on(type: string): readonly Transition[] {
    const known = this.#byType.get(type)
    if (known) return known
    const found = this.#find(type)
    this.#byType.set(type, found)
    return found
  }
}

/** `['up', 'leader']` is written `{ up: 'leader' }`. */
function valueOf([key, ...rest]: readonly string[]): StateValue {
  if (key === undefined) return {}
  return rest.length === 0 ? key : { [key]: valueOf(rest) }
}

function guardOf({ id, implementations }: AnyStateMachine, name: unknown): Test {
  const guard: unknown = implementations.guards[name as string]
  if (typeof guard !== 'function') throw new Error(`Statechart '${id}' has no guard named ${String(name)}`)
  return guard as Test
}

function decideOf({ id, implementations }: AnyStateMachine, name: unknown): Decide {
  const action: unknown = implementations.actions[name as string]
  const { decide } = (action ?? {}) as { readonly decide?: Decide }
  if (!decide) throw new Error(`Statechart '${id}' has no action named ${String(name)} that decides`)
  return decide
}

const NONE: readonly never[] = []

/** How many transitions one event may lead to. */
const MICROSTEPS = 1000

/**
 * Reads a machine's definition once, and then steps it as a table, some fifty times as fast as XState's `transition()`: same state,
 * context and actions. It knows what protocols are written in: states in states, and transitions whose guards and actions are named
 * rules, as `machineOf` joins them. `watch` is told of each transition that is tried, and whether it is taken.
 */
export function compile<C>(machine: AnyStateMachine, watch?: (edge: Edge, isTaken: boolean) => void): Stepper<C> {
  const { root } = machine
  const states = [root, ...statesBelow(root)].filter(({ type }) => type !== 'compound')
  const rows = states.map(
    (leaf, index) => new Row(index, leaf, (type) => edgesAt(leaf, type).map((edge) => seenFrom(leaf, edge))),
  )

  function seenFrom(leaf: State, edge: Edge): Transition {
    const { left, entered, to } = journey(leaf, edge)
    const names = [...left.flatMap(({ exit }) => exit), ...edge.actions, ...entered.flatMap(({ entry }) => entry)]
    const test = edge.guard === undefined ? undefined : guardOf(machine, edge.guard)
    const watched = (shown: Shown) => {
      const isTaken = test?.(shown) ?? true
      watch?.(edge, isTaken)
      return isTaken
    }
    return {
      test: watch ? watched : test,
      acts: names.map((name) => decideOf(machine, name)),
      to: rows[states.indexOf(to)] as Row,
    }
  }

  function leafOf(value: StateValue): Row {
    const text = JSON.stringify(value)
    const row = rows.find((each) => JSON.stringify(each.value) === text)
    if (row) return row
    const paths = rows.map(({ path }) => path).join(', ')
    throw new Error(`Statechart '${machine.id}' has no leaf ${text}; its leaves are ${paths}`)
  }

  // One step at a time: what it has come to so far.
  const shown: Shown = { context: undefined, event: { type: '' } }
  let effects: readonly Effect[] = NONE
  const drafts = new Drafts()
  const step: Deciding = {
    patched: (context, patch, more) => drafts.patched(context, patch, more),
    // Most steps are one decision, whose list is then theirs as it is.
    ask(more) {
      effects = effects.length === 0 ? more : [...effects, ...more]
    },
  }

  function choose(candidates: readonly Transition[]): Transition | undefined {
    for (const candidate of candidates) {
      if (candidate.test === undefined || candidate.test(shown)) return candidate
    }
    return undefined
  }

  function take({ acts, to }: Transition): Row {
    for (const decide of acts) shown.context = decide(shown.context as object, shown.event, step)
    return to
  }

  /** Takes eventless transitions until none holds, or one has changed nothing: that would be taken for ever. */
  function settle(from: Row): Row {
    let row = from
    for (let microstep = 0; microstep < MICROSTEPS; microstep++) {
      const { context } = shown
      const taken = choose(row.eventless)
      if (!taken) return row
      const before = row
      row = take(taken)
      if (row === before && shown.context === context) return row
    }
    const what = `${MICROSTEPS} microsteps after '${shown.event.type}', in '${row.path}'`
    throw new Error(`Statechart '${machine.id}' is not at rest ${what}`)
  }

  return {
    leaves: rows,
    initial: rows[states.indexOf(initialsBelow(root).at(-1) ?? root)] as Row,
    leafOf,
    step({ leaf, context }, event) {
      const known = rows[leaf.index]
      const before = known === leaf ? known : leafOf(leaf.value)
      shown.context = context
      shown.event = event
      effects = NONE
      const taken = choose(before.on(event.type))
      const row = taken ? take(taken) : before
      const rest = row.eventless.length > 0 ? settle(row) : row
      return { leaf: rest, context: shown.context as C, effects }
    },
  }
}
