import type { BootInfo, Role } from '../engine/protocol.ts'
import { buildMachine } from '../engine/statechart/machine.ts'
import type { ActionHandler } from '../engine/statechart/machine.ts'
import { connectionsOf, heedCopies } from './duplicate-requests.ts'
import type { ConfigOf, Decision, EventOf, ProtocolSpec } from './protocol-spec.ts'

// ------------------------------------------------------------- the statechart

/** The names of the functions in `Rules` that take this state and event and give `Answer`. */
type Answering<Rules, State, Event, Answer> = {
  [Name in keyof Rules]: Rules[Name] extends (state: State, event: Event) => Answer ? Name : never
}[keyof Rules]

interface Names {
  readonly actions: unknown
  readonly guards: unknown
}

interface NamesFor<Rules, State, Event> {
  readonly actions: Answering<Rules, State, Event, Decision<State>>
  readonly guards: Answering<Rules, State, Event, boolean>
}

/** By type of event, what may stand under it: looked up, so that an error lists names and not the type that made them. */
type Menu<Rules, State, Event extends { readonly type: string }> = {
  readonly [Type in Event['type']]: NamesFor<Rules, State, Extract<Event, { readonly type: Type }>>
}

type OneOrMore<T> = T | readonly T[]

interface Edge<N extends Names> {
  readonly guard?: N['guards']
  /** Left out: it stays where it is. */
  readonly target?: string
  readonly actions?: OneOrMore<N['actions']>
  /** Back into the state that it leaves, through exit and entry. */
  readonly reenter?: true
}

/** What stands at entry and exit and under `always` must take whatever event led there. */
interface Place<M extends Readonly<Record<string, Names>>, Any extends Names> {
  /** As the target `#id` it is found from anywhere. */
  readonly id?: string
  readonly on?: { readonly [Type in keyof M]?: OneOrMore<Edge<M[Type]>> }
  readonly always?: OneOrMore<Edge<Any>>
  readonly entry?: OneOrMore<Any['actions']>
  readonly exit?: OneOrMore<Any['actions']>
  readonly initial?: string
  readonly states?: Readonly<Record<string, Place<M, Any>>>
}

// ------------------------------------------------------------- one kind of node

/** How one kind of node works. */
export interface Part<V extends ProtocolSpec, State, Rules> extends Pick<Role, 'whenDiskIsFull'> {
  /** The state of a node that boots. A part named `disk` is what survives a crash. */
  start(this: void, boot: BootInfo<ConfigOf<V>>): State
  /** Checks the `disk` that a scenario gives. Left out: it gives none. */
  readonly diskSchema?: Role['disk']
  /**
   * What must be on disk once `patch` has changed `state`, as far as the rules about durability are on; undefined: nothing new. It
   * is written before anything of that decision is sent. Left out: a changed `disk`.
   */
  persistent?(this: void, state: State, patch: Partial<State>, config: ConfigOf<V>): unknown
  /** The guards choose the state, the other rules decide the rest: both by their names in `rules`. */
  readonly chart: Place<Menu<Rules, State, EventOf<V>>, NamesFor<Rules, State, EventOf<V>>>
}

/** A kind of node with a state and rules of its own. */
export function role<V extends ProtocolSpec, State extends object, Rules extends object>(
  _vocabulary: V,
  rules: Rules,
  { start, diskSchema, persistent = changedDisk, chart, whenDiskIsFull }: Part<V, State, Rules>,
): Role {
  const named = Object.entries(rules).filter(([, rule]) => typeof rule === 'function') as [string, AnyRule][]
  const actions = named.map(([name, rule]) => [name, decide(rule, persistent as Persistent)])
  return {
    machine: buildMachine(chart, Object.fromEntries(actions), Object.fromEntries(named)),
    start: (boot) => Object.assign(start(boot), connectionsOf(boot.previousContext)),
    ...(diskSchema && { disk: diskSchema }),
    ...(whenDiskIsFull && { whenDiskIsFull }),
  }
}

interface Happening {
  readonly type: string
  readonly config?: unknown
}
type AnyRule = (state: object, event: Happening) => unknown
type Persistent = (state: object, patch: object, config: unknown) => unknown

const diskOf = (state: object): unknown => (state as { readonly disk?: unknown }).disk
const changedDisk = (_state: object, patch: object): unknown => diskOf(patch)

/** Makes a rule the action of a statechart: it changes the state once, then gives its effects. */
const decide =
  (rule: AnyRule, persistent: Persistent): ActionHandler =>
  (context, event: Happening, step) => {
    const { patch, effects } = heedCopies(context, event, rule(context, event) as Decision<object>)
    let next = context
    if (patch) {
      const disk = persistent(context, patch, event.config)
      const isNew = disk !== undefined && disk !== diskOf(context)
      next = step.patchContext(context, patch, isNew ? { disk } : undefined)
      if (isNew) step.emit([{ type: 'persist', params: { disk } }])
    }
    if (effects) step.emit(effects)
    return next
  }
