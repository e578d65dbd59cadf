import { chunkedListLast, getNotesEmittedInStep, type ExplorationSpec } from '#kit'
import { formatEntry } from '../log.ts'
import type { NoteName, State } from '../server.ts'

function describeNewView({ self, viewNumber, log }: State): string {
  const last = chunkedListLast(log)
  const content = last ? `${formatEntry(last)} as its last operation` : 'an empty log'
  return `${self} starts view ${viewNumber} with ${content}`
}

/** The outcome is the result of the next view change that completes. The history describes each of them. */
export const exploration: ExplorationSpec<State, readonly string[]> = {
  timers: ['viewChange'],
  bounds: { timeouts: 1 },
  risk: {
    checks: ['committed-operations-survive', 'state-machine-safety'],
    needsMajority: true,
    isPresent: (replicas) => replicas.some(({ up, leaf }) => up === 'up' && !leaf.path.startsWith('normal')),
  },
  history: {
    id: 'views',
    start: () => [],
    step: (views, _event, _before, { context }, _config, effects = []) =>
      getNotesEmittedInStep<NoteName>({ effects }, 'startsView', 'startsViewWithLongest').length > 0
        ? [...views, describeNewView(context)]
        : views,
  },
  findDecision: ({ history, initialHistory }) => history[initialHistory.length],
  describeEnd: () => 'No new view starts',
}
