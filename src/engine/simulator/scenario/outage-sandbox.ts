import type { Scenario } from './schema.ts'

/** Joins an algorithm's slug and a scenario's id to the id of an outage's sandbox, such as `raft-outage-F19`. */
export const OUTAGE_INFIX = '-outage-'

export const isOutageSandbox = ({ id, sandbox }: Scenario): boolean =>
  sandbox !== undefined && id.startsWith(sandbox + OUTAGE_INFIX)
