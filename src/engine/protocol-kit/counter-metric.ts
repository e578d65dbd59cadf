import type { Metric } from '#engine/simulator/protocol.ts'

/** Defines a metric whose state is its value: a number that starts at 0, such as a count or a maximum. */
export const counterMetric = <State>(
  metric: Omit<Metric<number, State>, 'start' | 'value'>,
): Metric<number, State> => ({
  ...metric,
  start: () => 0,
  value: (count) => count,
})
