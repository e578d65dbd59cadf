import { getStateNodes, type AnyStateMachine, type AnyStateNode, type StateValue } from 'xstate'
import type { StatechartLeaf } from '#engine/simulator/statechart/compiler.ts'

/** The active states of a machine. There is one for each combination of parallel states that a run has reached. */
export class Configuration implements StatechartLeaf {
  readonly id: string
  readonly value: StateValue
  readonly path: string
  readonly tags: readonly string[]
  readonly isDone: boolean
  readonly #machine: AnyStateMachine

  constructor(machine: AnyStateMachine, partial: StateValue) {
    const { value, tags, status } = machine.resolveState({ value: partial, context: {} })
    const atomic = listActiveStates({ machine, value }).filter(({ type }) => type === 'atomic' || type === 'final')

    this.id = atomic[0]?.id ?? machine.id
    this.value = sortKeys(value, machine.root)
    this.path = atomic.map(({ path }) => path.join('.')).join(', ')
    this.tags = [...tags].toSorted()
    this.isDone = status === 'done'
    this.#machine = machine
  }

  /** A getter, so that a copy of a node's state for a worker or a file leaves the machine out. */
  get machine(): AnyStateMachine {
    return this.#machine
  }
}

/** Returns the active states in the order of the text, so each parent comes before its children. */
export const listActiveStates = ({
  machine,
  value,
}: Pick<StatechartLeaf, 'machine' | 'value'>): readonly AnyStateNode[] =>
  [...new Set(getStateNodes(machine.root, value))].toSorted((a, b) => a.order - b.order)

/** The engine compares leaves with `===`. */
export function createLeafCache(machine: AnyStateMachine): (json: string) => Configuration {
  const byJson = new Map<string, Configuration>()

  return (json) => {
    const known = byJson.get(json)
    if (known) return known

    const created = new Configuration(machine, JSON.parse(json) as StateValue)
    const sorted = JSON.stringify(created.value)
    const leaf = byJson.get(sorted) ?? created

    byJson.set(json, leaf).set(sorted, leaf)
    return leaf
  }
}

/** Puts the keys of a state value in the order of the text. */
function sortKeys(value: StateValue, { states }: AnyStateNode): StateValue {
  if (typeof value === 'string') return value

  const active = Object.values(states).filter(({ key }) => Object.hasOwn(value, key))
  return Object.fromEntries(active.map((state) => [state.key, sortKeys(value[state.key] ?? {}, state)]))
}
