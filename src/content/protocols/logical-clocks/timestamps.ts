import {
  ONLY_WITH_LAMPORT_CLOCK,
  ONLY_WITH_VECTOR_CLOCK,
  type LogicalTimestamp,
  type LogicalClocksNodeState,
} from './definitions.ts'

type ClockSetting = Pick<LogicalClocksNodeState, 'clock'>

export const usesLamportClock = ({ clock }: ClockSetting): boolean =>
  ONLY_WITH_LAMPORT_CLOCK.clock.some((c) => c === clock)
export const usesVectorClock = ({ clock }: ClockSetting): boolean =>
  ONLY_WITH_VECTOR_CLOCK.clock.some((c) => c === clock)
export const showsLogicalTimestamps = ({ clock }: ClockSetting): boolean => clock !== 'hidden' && clock !== 'none'

/** V < W if no entry of V is greater than W's, and at least one is less. This is not the lexicographic order. */
export const isVectorClockLess = (v: readonly number[], w: readonly number[]): boolean =>
  v.every((entry, i) => entry <= (w[i] ?? 0)) && v.some((entry, i) => entry < (w[i] ?? 0))

export const formatProcessVectorClock = (vector: readonly number[]): string => `[${String(vector)}]`

/** Formats a Lamport time, with the process's number as the tie-break if that is on: `3` or `3.2`. */
export const formatLamportTime = ({ tieBreak, members, self }: LogicalClocksNodeState, time: number): string =>
  tieBreak ? `${time}.${members.indexOf(self) + 1}` : String(time)

/** Formats the clocks that the settings select: `3`, `[2,1,0]` or `3 [2,1,0]`. */
export const formatLogicalTimestamp = (
  process: LogicalClocksNodeState,
  { lamport, vector }: LogicalTimestamp,
): string =>
  [
    ...(usesLamportClock(process) ? [formatLamportTime(process, lamport)] : []),
    ...(usesVectorClock(process) ? [formatProcessVectorClock(vector)] : []),
  ].join(' ')
