import type { Scenario, WorkloadOpSpec } from '#engine/simulator/scenario/schema.ts'
import type { Config } from '../spec.ts'

/** A read of x by client `c<client>` at server `n<server>`. */
export const cacheReadTestOp = (atMs: number, client: number, server: number): WorkloadOpSpec => ({
  atMs,
  client: `c${client}`,
  to: `n${server}`,
  op: 'read',
  key: 'x',
})

export const cacheWriteTestOp = (atMs: number, client: number, server: number, value: number): WorkloadOpSpec => ({
  ...cacheReadTestOp(atMs, client, server),
  op: 'write',
  value,
})

export const withCacheMode = (mode: Config['mode'], fields: Partial<Scenario>): Partial<Scenario> => ({
  ...fields,
  knobs: { mode, ...fields.knobs },
})
