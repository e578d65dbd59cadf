/** The capabilities of each kind of run. Other code asks for a capability, never for the kind. */
import type { Protocol } from './protocol.ts'

type RunKind = 'built-in' | 'changed' | 'module' | 'program' | 'recording'

const kindsByCapability = {
  /** A user can add faults and requests, and derive other runs from this one. */
  editing: ['built-in', 'changed', 'module', 'program'],
  /** The servers' states, timers and disks are known, and not only their messages. */
  serverState: ['built-in', 'changed', 'module', 'program'],
  /** The algorithm declares the faults that it tolerates. */
  systemModel: ['built-in', 'changed', 'module'],
  /** Whatever Faultline says about the algorithm applies: its summary, tasks, limits and reasons. */
  explanations: ['built-in', 'program', 'recording'],
  /** The algorithm's code belongs to the run, and is edited beside the graph. */
  ownCode: ['changed', 'module'],
  /** The algorithm has an original to compare it with. */
  original: ['changed'],
  /** Captions, tables and results are derived from the statechart and the fields, whose meaning is unknown. */
  derivedDisplay: ['module'],
} satisfies Record<string, readonly RunKind[]>

export type Capability = keyof typeof kindsByCapability

export type ProtocolOrigin = Pick<Protocol, 'tape' | 'source' | 'module' | 'isChanged'>

function getRunKind({ tape, source, module, isChanged }: ProtocolOrigin): RunKind {
  if (tape) return 'recording'
  if (source) return 'program'
  if (module) return 'module'
  return isChanged ? 'changed' : 'built-in'
}

export function offers(protocol: ProtocolOrigin, capability: Capability): boolean {
  const kinds: readonly RunKind[] = kindsByCapability[capability]
  return kinds.includes(getRunKind(protocol))
}
