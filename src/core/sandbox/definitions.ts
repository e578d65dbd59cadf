import type { NodeId, Value } from '../engine/protocol.ts'
import { toXmlSafeText } from '../engine/xml-safe-text.ts'
import type { ProgramFailure } from '../engine/user-program.ts'
import { protocolSpec } from '../protocol-kit/protocol-spec.ts'
import type { ProgramData, ProgramDeclaration, ProgramManifest } from './guest-output.ts'
import { toDisplayLine } from './error-messages.ts'

export interface ProgramServer {
  readonly me: NodeId
  readonly peers: readonly NodeId[]
  /** Undefined until the first event, which initializes `state` and `disk` from the top-level code. */
  readonly state?: ProgramData
  readonly disk?: ProgramData
  /** The program error that stopped this server. It ignores events until it restarts. */
  readonly died?: ProgramFailure
  /** The resources used across all incarnations, counted against the run limits in `limits.ts`. */
  readonly spent: { readonly fuel: number; readonly actions: number }
}

export const getDeclarations = (
  { declared }: ProgramManifest,
  kind: ProgramDeclaration['kind'],
): readonly ProgramDeclaration[] => declared.filter((declaration) => declaration.kind === kind)

const toKnob = ({ value, label }: ProgramDeclaration) =>
  ({
    kind: 'number',
    default: value,
    min: Math.min(0, value),
    max: Math.max(100_000, value),
    label: toDisplayLine(label, 80),
  }) as const

export const createProgramSpec = (manifest: ProgramManifest) =>
  protocolSpec({
    types: {} as { state: ProgramServer; messages: { readonly type: string } },
    timers: getDeclarations(manifest, 'timer').map(({ name }) => name),
    settings: Object.fromEntries(
      getDeclarations(manifest, 'setting').map((declaration) => [declaration.name, toKnob(declaration)]),
    ),
    safety: {},
    sentences: {
      said: '{node}: {text}',
      diedOfMistake: '{node} died in line {line} of the program: {text}.',
    },
  })
export type ProgramSpec = ReturnType<typeof createProgramSpec>

/** Looks up a field in `disk`, then in `state`, so that `holds()` works wherever the program stores it. */
export const getProgramField = ({ disk, state }: Pick<ProgramServer, 'state' | 'disk'>, name: string): unknown =>
  disk?.[name] ?? state?.[name]

/** Converts program data to text. `String()` would throw for an object with a `toString` data field. */
export const stringifyProgramData = (data: unknown): string =>
  typeof data === 'string' ? data : (JSON.stringify(data) ?? '')

/** Converts program data to a `Value` for clients and checkers. Objects become JSON strings. */
export function toClientValue(data: unknown): Value {
  if (Array.isArray(data)) return data.map(toClientValue)
  if (typeof data === 'number' || typeof data === 'boolean') return data
  return data === null || data === undefined ? null : toXmlSafeText(stringifyProgramData(data))
}

/** The states of a program's statechart. `state.role` selects one, because the UI reads roles from the chart. */
export const programStates = ['running', 'follower', 'candidate', 'leader', 'died'] as const

export const LEADER_ROLES: readonly unknown[] = ['leader', 'primary', 'master']

export function getProgramState({
  state,
  died,
}: Pick<ProgramServer, 'state' | 'died'>): (typeof programStates)[number] {
  const role = state?.['role']
  if (died) return 'died'
  if (role === undefined) return 'running'
  if (LEADER_ROLES.includes(role)) return 'leader'
  return role === 'candidate' ? 'candidate' : 'follower'
}
