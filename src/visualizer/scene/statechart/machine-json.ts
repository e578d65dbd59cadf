import type { NodeMachine } from '#engine/simulator/protocol.ts'

/** Formats a machine as JSON that XState's `createMachine` accepts. It has the names of the actions and guards, but not their code. */
export const formatMachineJson = (machine: NodeMachine): string => `${JSON.stringify(machine.config, null, 2)}\n`
