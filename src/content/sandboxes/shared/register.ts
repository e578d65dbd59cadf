import type { SandboxRequest, SandboxSetup } from './definition.ts'
import { pickRunningServer } from './running-server.ts'

/** The parts that the sandboxes of the multi-writer register have in common. */

export const createRegisterSetup = (size: number, knobs: SandboxSetup['knobs']): SandboxSetup => ({
  protocol: 'register',
  nodes: size,
  clients: 2,
  knobs: { syncEveryMs: 800, clientTimeoutMs: 200, ...knobs },
  network: { delayMs: [18, 25], clientDelayMs: [13, 16] },
  pace: 25,
})

export const createWrite = (atMs: number, client: string, value: string, to: string) => ({
  atMs,
  client,
  op: 'write',
  key: 'x',
  value,
  to,
})

const getClient = (count: number): string => `c${2 - (count % 2)}`

/** The two clients and the running servers take turns. */
export const registerRequests: readonly SandboxRequest[] = [
  {
    label: 'Write',
    create: (count, world) => [
      { client: getClient(count), op: 'write', key: 'x', value: count, to: pickRunningServer(world, count) },
    ],
  },
  {
    label: 'Write concurrently',
    create: (count, world) =>
      ['a', 'b'].map((letter, i) => ({
        client: `c${i + 1}`,
        op: 'write',
        key: 'x',
        value: `${count}${letter}`,
        to: pickRunningServer(world, count + i),
      })),
  },
  {
    label: 'Read',
    create: (count, world) => [{ client: getClient(count), op: 'read', key: 'x', to: pickRunningServer(world, count) }],
  },
]
