const KiB = 1024

/**
 * Resource limits for students' programs. They count work instead of measuring time, so a program fails at the same
 * point on every machine. They are part of version 1 of the program API: changing one changes the outcome of shared
 * links that reach it.
 */
export const programResourceLimits = {
  /** Fuel per event, in iterations of the interpreter's loops (see `fuel-meter.ts`). Equals about 30 ms. */
  eventFuel: 5_000_000,
  /** Fuel per run, divided equally among the servers. */
  runFuel: 1_000_000_000,
  /** The maximum number of events, messages and notes in one run, divided equally among the servers. */
  runActions: 60_000,

  memoryBytes: 8 * KiB * KiB,
  /** The VM's stack size. Small enough to overflow before the browser's own stack, whose size is unknown. */
  stackBytes: 64 * KiB,

  /** Maximum JSON length of `state` and `disk` together, and of the effects of one event. */
  dataLength: 256 * KiB,
  depth: 32,
  /** Maximum number of declarations of each kind (handlers, timers, settings). */
  names: 100,
  nameLength: 40,
} as const
