import { assign, setup } from 'xstate'
import { answerStop, extend, isAsking, isAtEnd, leaveStop, playOn, type Answer, type Session } from './session.ts'

type Change = (session: Session) => Session

export type PlayerEvent =
  | { type: 'play' | 'pause' | 'leaveStop' }
  /** `us`: virtual microseconds to move on, a fraction included. */
  | { type: 'tick'; us: number }
  /** The playhead is put somewhere, or another run under it: what plays stands still then, unless it is to play on. */
  | { type: 'move'; change: Change; isPlaying: boolean }
  /** Whatever plays plays on. */
  | { type: 'change'; change: Change }
  | { type: 'answer'; given: Answer }

/**
 * Playing a run: paused, playing, asking (a lesson stop waits for its answer) or ended. What time it is outside comes in as
 * `tick`; there is no other clock.
 */
export const playerMachine = setup({
  types: {
    context: {} as Session,
    events: {} as PlayerEvent,
    input: {} as Session,
  },
  actions: {
    skip: assign(({ context }) => leaveStop(context)),
  },
  guards: {
    isAsking: ({ context }) => isAsking(context),
    isAtEnd: ({ context }) => isAtEnd(context),
  },
}).createMachine({
  id: 'player',
  context: ({ input }) => input,
  initial: 'arriving',
  on: {
    move: [
      {
        guard: ({ event }) => event.isPlaying,
        target: '.playing',
        actions: assign(({ context, event }) => event.change(context)),
      },
      { target: '.arriving', actions: assign(({ context, event }) => event.change(context)) },
    ],
    change: { actions: assign(({ context, event }) => event.change(context)) },
  },
  states: {
    arriving: {
      always: [{ guard: 'isAsking', target: 'asking' }, { guard: 'isAtEnd', target: 'ended' }, { target: 'paused' }],
    },
    paused: {
      on: { play: 'playing', leaveStop: { target: 'playing', actions: 'skip' } },
    },
    playing: {
      on: {
        tick: { actions: assign(({ context, event }) => playOn(context, event.us)) },
        pause: 'paused',
      },
      always: [
        { guard: 'isAsking', target: 'asking' },
        { guard: 'isAtEnd', target: 'ended' },
      ],
    },
    asking: {
      on: {
        // Whether that is right, and why, stands there until somebody goes on.
        answer: [
          {
            guard: ({ event }) => event.given === 'skip',
            target: 'playing',
            actions: assign(({ context, event }) => answerStop(context, event.given)),
          },
          {
            target: 'paused',
            actions: assign(({ context, event }) => answerStop(context, event.given)),
          },
        ],
        leaveStop: { target: 'playing', actions: 'skip' },
        // After an act the question leaves: it was about the run without this.
        change: { target: 'arriving', actions: assign(({ context, event }) => event.change(context)) },
        // Whoever presses Play instead would rather see it.
        play: { target: 'playing', actions: 'skip' },
      },
    },
    ended: {
      on: { play: { target: 'playing', actions: assign(({ context }) => extend(context)) } },
    },
  },
})
