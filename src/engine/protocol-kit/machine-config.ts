import type { EventOf, Spec } from './spec.ts'

/** The part of XState's machine configuration that protocols use. Actions and guards are method names of `Node`. */
export type MachineConfig<S extends Spec, Node> = { readonly id: string } & StateConfig<S, Node>

/** A state. The methods under `entry`, `exit` and `always` must accept every event. */
type StateConfig<S extends Spec, Node> = State<
  { readonly [Type in EventOf<S>['type']]: Methods<Node, EventOf<S, Type>> },
  Methods<Node, EventOf<S>>
>

interface State<ByEvent extends Readonly<Record<string, Names>>, ForAnyEvent extends Names> {
  /** Lets any transition target this state as `#id`. */
  readonly id?: string
  /** `*` stands for any event that has no transition of its own. */
  readonly on?: { readonly [Type in keyof ByEvent]?: OneOrMore<Transition<ByEvent[Type]>> } & {
    readonly '*'?: OneOrMore<Transition<ForAnyEvent>>
  }
  readonly always?: OneOrMore<Transition<ForAnyEvent>>
  readonly entry?: OneOrMore<ForAnyEvent['actions']>
  readonly exit?: OneOrMore<ForAnyEvent['actions']>
  readonly initial?: string
  readonly states?: Readonly<Record<string, State<ByEvent, ForAnyEvent>>>
}

interface Transition<Allowed extends Names> {
  readonly guard?: Allowed['guards']
  readonly target?: string
  readonly actions?: OneOrMore<Allowed['actions']>
  /** Runs the exit and entry actions on a self-transition. */
  readonly reenter?: true
}

type OneOrMore<T> = T | readonly T[]

interface Names {
  readonly actions: unknown
  readonly guards: unknown
}

interface Methods<Node, Event> {
  readonly actions: MethodsFor<Node, Event, void>
  readonly guards: MethodsFor<Node, Event, boolean>
}

/** The public methods of `Node` that accept `Event` and return `Result`. */
type MethodsFor<Node, Event, Result> = {
  [Name in keyof Node]: Node[Name] extends (event: Event) => infer R ? ([R] extends [Result] ? Name : never) : never
}[keyof Node]
