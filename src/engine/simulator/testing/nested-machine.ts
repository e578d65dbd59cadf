import { buildXStateMachine } from '../statechart/xstate-machine.ts'

const withEntryExit = (name: string, state: object) => ({ entry: `enter ${name}`, exit: `leave ${name}`, ...state })
const stateNames = ['deep', 'idle', 'busy', 'low', 'high', 'calm', 'tight', 'done']

/** A test statechart with three levels and cross-level, ancestor, self and targetless transitions. */
export const nestedTestStatechart = buildXStateMachine(
  withEntryExit('deep', {
    id: 'deep',
    initial: 'idle',
    on: { reset: '.idle', reboot: { target: '#deep', reenter: true } },
    states: {
      idle: withEntryExit('idle', { on: { begin: 'busy', jump: '#inmost', '*': {} } }),
      busy: withEntryExit('busy', {
        id: 'busy',
        initial: 'low',
        on: { end: 'done', restart: { target: 'busy', reenter: true }, sink: '#inmost' },
        states: {
          low: withEntryExit('low', {
            on: { rise: 'high', again: { target: 'low', reenter: true } },
            always: { guard: 'isDue', target: '#inmost' },
          }),
          high: withEntryExit('high', {
            initial: 'calm',
            on: { out: '#busy', leave: '#deep.idle', reset: undefined },
            states: {
              calm: withEntryExit('calm', { on: { tense: 'tight' } }),
              tight: withEntryExit('tight', { id: 'inmost', on: { fall: '#busy' } }),
            },
          }),
        },
      }),
      done: withEntryExit('done', {}),
    },
  }),
  Object.fromEntries(
    ['enter', 'leave'].flatMap((phase) => stateNames.map((name) => [`${phase} ${name}`, (context: object) => context])),
  ),
  { isDue: () => true },
)
