import { majorityOf } from '#kit'
import type { Config } from '../../spec.ts'

/** Returns how many monitors must suspect the primary. */
export const getDownQuorum = ({ monitorQuorum }: Config, monitors: number): number =>
  monitorQuorum || majorityOf(monitors)

/** Returns how many votes a monitor needs to lead a failover. */
export const getVotesNeeded = (config: Config, monitors: number): number =>
  Math.max(config.monitorQuorum, majorityOf(monitors))
