import type { ProgramFuelUsage } from '../run/cooperative-scheduler.ts'

/** The resources that a run has used so far. */
export interface CodeUsage {
  readonly fuel: number
  readonly eventQueue: { readonly items: readonly unknown[] }
  readonly heldMessages: readonly unknown[]
  readonly nodes: readonly { readonly deferred: readonly unknown[] }[]
}

/** The work of a changed algorithm. */
export interface CodeMeter {
  readonly fuelUsage: Readonly<ProgramFuelUsage>
  /** Called before each step of a run. */
  assertRunWithinLimits(this: void, usage: CodeUsage): void
}

/** The source text of a user's program, with the line numbers of its handlers and sends. */
export interface ProgramSource {
  readonly text: string
  /** The line number of each handler: `serve write`, `on news`, `on start`, `timer gossip` (also for `every`). */
  readonly handlers: Readonly<Record<string, number>>
  /** Returns the line that sent a message (any line of a multi-line call), or undefined for a client's message. */
  getSendLine(message: { readonly type: string }): number | undefined
  /** Returns true if the program put a `type` field in the message. The runtime overwrites it with the message name. */
  hasOverwrittenType(message: { readonly type: string }): boolean
  readonly fuelUsage: Readonly<ProgramFuelUsage>
  /** Called after each simulation step. The grader throws from it to enforce its work limit. */
  afterStep?(): void
}
