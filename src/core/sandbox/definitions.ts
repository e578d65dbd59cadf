import type { NodeId, Value } from '../engine/protocol.ts'
import { toXmlSafeText } from '../engine/xml-safe-text.ts'
import type { ProgramFailure } from '../engine/user-program.ts'
import { protocolSpec } from '../protocol-kit/protocol-spec.ts'
import type { Data, Declared, Top } from './guest-output.ts'
import { legible } from './error-messages.ts'

/** One server of a program: all of it is data. */
export interface Server {
  readonly me: NodeId
  readonly peers: readonly NodeId[]
  /** Left out until its first event: they are what the top of the program makes. */
  readonly state?: Data
  readonly disk?: Data
  /** It has died of a mistake, and does nothing until it is started again. */
  readonly died?: ProgramFailure
  /** What it has used of its share of the run, in all its lives: see `limits.ts`. */
  readonly spent: { readonly fuel: number; readonly acts: number }
}

export const declaredAs = ({ declared }: Top, kind: Declared['kind']): readonly Declared[] =>
  declared.filter((each) => each.kind === kind)

const knobOf = ({ value, label }: Declared) =>
  ({
    kind: 'number',
    default: value,
    min: Math.min(0, value),
    max: Math.max(100_000, value),
    label: legible(label, 80),
  }) as const

export const termsOf = (top: Top) =>
  protocolSpec({
    types: {} as { state: Server; messages: { readonly type: string } },
    timers: declaredAs(top, 'timer').map(({ name }) => name),
    settings: Object.fromEntries(declaredAs(top, 'setting').map((each) => [each.name, knobOf(each)])),
    safety: {},
    sentences: {
      said: '{node}: {text}',
      diedOfMistake: '{node} died in line {line} of the program: {text}.',
    },
  })
export type Terms = ReturnType<typeof termsOf>

/** On its disk or in its head: whoever moves a field need not say so again. */
export const fieldOf = ({ disk, state }: Pick<Server, 'state' | 'disk'>, name: string): unknown =>
  disk?.[name] ?? state?.[name]

/** Any data of a program as text, which `String` cannot make of an object that has a field `toString`. */
export const textOf = (data: unknown): string => (typeof data === 'string' ? data : (JSON.stringify(data) ?? ''))

/** Any data of a program as clients and checks know values: an object is its JSON. */
export function valueOf(data: unknown): Value {
  if (Array.isArray(data)) return data.map(valueOf)
  if (typeof data === 'number' || typeof data === 'boolean') return data
  return data === null || data === undefined ? null : toXmlSafeText(textOf(data))
}

/** The page's lanes and elections follow the statechart, so `state.role` must be a state of it. */
export const places = ['running', 'follower', 'candidate', 'leader', 'died'] as const

export const LEADER_ROLES: readonly unknown[] = ['leader', 'primary', 'master']

export function placeOf({ state, died }: Pick<Server, 'state' | 'died'>): (typeof places)[number] {
  const role = state?.['role']
  if (died) return 'died'
  if (role === undefined) return 'running'
  if (LEADER_ROLES.includes(role)) return 'leader'
  return role === 'candidate' ? 'candidate' : 'follower'
}
