import * as v from 'valibot'
import { boundedListSchema, boundedTextSchema } from '#engine/simulator/scenario/schema-primitives.ts'
import { CodeChangeError } from './error.ts'
import { measure } from './guest-values.ts'
import type { Guest } from './guest.ts'
import { parseOutput } from './outputs.ts'
import { flag, name, object, record } from './schemas.ts'

/** A machine as a user's text declares it. `index` is its position there. */
export interface DeclaredMachine {
  readonly index: number
  readonly config: Readonly<Record<string, unknown>>
  readonly methods: readonly string[]
}

/** Each is several times that of Raft. */
export const MAX_STATECHART_SIZE = 10_000
const MAX_METHODS = 300
export const MAX_MACHINES = 20

const methodName = v.pipe(name, boundedTextSchema(60))
const stateName = v.pipe(name, v.regex(/^\p{L}[\p{L}\w -]{0,39}$/u, 'a short name of letters and digits'))

const oneOrMore = (item: v.GenericSchema) => v.lazy((input) => (Array.isArray(input) ? v.array(item) : item))

const actions = v.optional(oneOrMore(methodName))
const transition = object({
  target: v.optional(name),
  guard: v.optional(methodName),
  actions,
  reenter: v.optional(flag),
})

/** A string is a target. */
const transitions = oneOrMore(v.lazy((input) => (typeof input === 'string' ? name : transition)))

function hasInitialState(state: unknown): boolean {
  const { initial, states } = state as { readonly initial?: string; readonly states?: object }
  return states ? Object.hasOwn(states, initial ?? '') : initial === undefined
}

/** `checkStatechart` then checks the keys, the events and the methods, and XState checks the targets. */
const stateSchema: v.GenericSchema = v.pipe(
  object({
    id: v.optional(stateName),
    initial: v.optional(stateName),
    entry: actions,
    exit: actions,
    always: v.optional(transitions),
    on: v.optional(record(transitions)),
    states: v.optional(
      record(
        v.lazy(() => stateSchema),
        stateName,
      ),
    ),
  }),
  v.check(hasInitialState, 'a state whose `initial` is one of its `states`'),
)

/** Returns the machines that a text declares. Throws a `CodeChangeError` if one is invalid. */
export function listMachines(guest: Guest): readonly DeclaredMachine[] {
  const machines: DeclaredMachine[] = []

  guest.call({ kind: 'describe', describePlace: () => 'In a statechart' }, ([, config, methods]) => {
    if (machines.length === MAX_MACHINES) throw new TypeError(`There are more than ${MAX_MACHINES} machines.`)
    if (measure(config).size > MAX_STATECHART_SIZE) throw new TypeError('It is too large.')

    parseOutput('machine', config, stateSchema)
    parseOutput('methods', methods, boundedListSchema(methodName, MAX_METHODS))
    machines.push({ index: machines.length, config, methods } as DeclaredMachine)
  })
  return machines
}

/** Returns the machines by id. Throws a `CodeChangeError` unless there is one for each of `ids`. */
export function readMachines(guest: Guest, ids: readonly string[]): ReadonlyMap<string, DeclaredMachine> {
  const machines = new Map<string, DeclaredMachine>()

  for (const declared of listMachines(guest)) {
    const id = ids.find((known) => known === declared.config['id'] && !machines.has(known))
    if (id === undefined) throw new CodeChangeError(`Keep one machine for each of these ids: ${ids.join(', ')}.`)
    machines.set(id, declared)
  }

  const missing = ids.find((id) => !machines.has(id))
  if (missing !== undefined) throw new CodeChangeError(`The machine with the id '${missing}' is missing.`)
  return machines
}
