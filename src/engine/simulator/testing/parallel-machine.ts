import { createMachine } from 'xstate'

/** The outline of a bully election. It has parallel, nested, history and final states, delays and a wildcard. */
export const parallelTestStatechart = createMachine({
  id: 'bully',
  type: 'parallel',
  states: {
    role: {
      initial: 'electing',
      on: { COORDINATOR: '.follower' },
      states: {
        electing: {
          initial: 'asking',
          states: {
            asking: { on: { ANSWER: 'waiting' }, after: { 31: 'won' } },
            waiting: { after: { 103: { target: '#bully.role.electing', reenter: true } } },
            won: { type: 'final' },
          },
          onDone: 'leader',
        },
        leader: { after: { 47: { target: 'leader', reenter: true } } },
        follower: { on: { ELECTION: { target: 'electing', guard: 'beats > 2' } }, after: { election: 'electing' } },
      },
    },
    monitor: {
      initial: 'on',
      states: {
        on: {
          initial: 'even',
          states: { even: { on: { '*': 'odd' } }, odd: { on: { COORDINATOR: 'even' } }, last: { type: 'history' } },
          after: { 211: 'off' },
        },
        off: { after: { 59: 'on.last' } },
      },
    },
  },
})

/** Its parallel state is nested, has a region without states, and is the source and the target of transitions. */
export const nestedParallelTestStatechart = createMachine({
  id: 'commit',
  initial: 'idle',
  states: {
    idle: { on: { RESUME: { target: ['busy.disk.written', 'busy.votes.counted'] } } },
    busy: {
      type: 'parallel',
      on: { SKIP: { target: ['.disk.written', '.votes.counted'] } },
      states: {
        disk: {
          initial: 'writing',
          states: { writing: { on: { RETRY: '#commit.busy' } }, written: { type: 'final' } },
        },
        votes: { initial: 'counting', states: { counting: { on: { VOTE: 'counted' } }, counted: { type: 'final' } } },
        timing: {},
      },
      onDone: 'idle',
    },
  },
})
