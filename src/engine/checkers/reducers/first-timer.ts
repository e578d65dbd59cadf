import type { Micros, Protocol, RunStepReducer } from '#engine/simulator/protocol.ts'

const firstTimerReducer: RunStepReducer<Micros> = {
  id: 'checks/first-timer',
  start: () => Infinity,
  step(dueAt, { at }, _before, { role }, _config, effects = []) {
    if (dueAt <= at || role === 'client') return dueAt

    const started = effects.filter((effect) => effect.type === 'startTimer')
    return Math.min(dueAt, ...started.map(({ params }) => at + params.range[0]))
  },
}

/** Returns a reducer for the earliest time at which a server's timer can be due, if the model may forbid late timers. */
export const getFirstTimerReducer = ({ tolerates, assumes }: Protocol): RunStepReducer<Micros> | undefined =>
  assumes || !tolerates.includes('pause') ? firstTimerReducer : undefined
