import { machineOf } from '../statechart/machine.ts'

/** A state that tells when it is entered and left. */
const telling = (name: string, state: object) => ({ entry: `enter ${name}`, exit: `leave ${name}`, ...state })
const names = ['deep', 'idle', 'busy', 'low', 'high', 'calm', 'tight', 'done']

/** Three levels, transitions across all of them, to what encloses and from it, to itself, and to nowhere. */
export const deep = machineOf(
  telling('deep', {
    id: 'deep',
    initial: 'idle',
    on: { reset: '.idle', reboot: { target: '#deep', reenter: true } },
    states: {
      idle: telling('idle', { on: { begin: 'busy', jump: '#inmost', '*': {} } }),
      busy: telling('busy', {
        id: 'busy',
        initial: 'low',
        on: { end: 'done', restart: { target: 'busy', reenter: true }, sink: '#inmost' },
        states: {
          low: telling('low', {
            on: { rise: 'high', again: { target: 'low', reenter: true } },
            always: { guard: 'isDue', target: '#inmost' },
          }),
          high: telling('high', {
            initial: 'calm',
            on: { out: '#busy', leave: '#deep.idle', reset: undefined },
            states: {
              calm: telling('calm', { on: { tense: 'tight' } }),
              tight: telling('tight', { id: 'inmost', on: { fall: '#busy' } }),
            },
          }),
        },
      }),
      done: telling('done', {}),
    },
  }),
  Object.fromEntries(
    ['enter', 'leave'].flatMap((what) => names.map((name) => [`${what} ${name}`, (context: object) => context])),
  ),
  { isDue: () => true },
)
