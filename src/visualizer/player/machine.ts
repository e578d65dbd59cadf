import { assign, setup } from 'xstate'
import {
  answerPausePoint,
  continueAfterRunEnd,
  isWaitingAtPausePoint,
  isPlayheadAtEnd,
  isPlayheadAtStepLimit,
  dismissPausePoint,
  advancePlayhead,
  type PausePointAnswer,
  type PlayerSession,
} from './session.ts'

export type SessionUpdate = (session: PlayerSession) => PlayerSession

export type PlayerMachineEvent =
  | { type: 'play' | 'pause' }
  /** Dismisses the current pause point (a `stop` in a scenario), with its question or its feedback, and plays on. */
  | { type: 'leaveStop' }
  /** Advances the playhead by `us` simulated microseconds, which may be fractional. */
  | { type: 'tick'; us: number }
  /** Moves the playhead or switches the run. Pauses playback unless `isPlaying` is set. */
  | { type: 'move'; change: SessionUpdate; isPlaying: boolean; isPreview?: boolean }
  /** Changes the session without pausing playback. */
  | { type: 'change'; change: SessionUpdate }
  | { type: 'answer'; answer: PausePointAnswer }

/** The player's state machine. `asking` means waiting at a lesson stop. Time advances only through `tick`. */
export const playerMachine = setup({
  types: {
    context: {} as PlayerSession,
    events: {} as PlayerMachineEvent,
    input: {} as PlayerSession,
  },
  actions: {
    skip: assign(({ context }) => dismissPausePoint(context)),
    update: assign(({ context, event }) => ('change' in event ? event.change(context) : context)),
    answer: assign(({ context, event }) => ('answer' in event ? answerPausePoint(context, event.answer) : context)),
  },
  guards: {
    isAsking: ({ context }) => isWaitingAtPausePoint(context),
    isAtEnd: ({ context }) => isPlayheadAtEnd(context),
    isAtStepLimit: ({ context }) => isPlayheadAtStepLimit(context),
  },
}).createMachine({
  id: 'player',
  context: ({ input }) => input,
  initial: 'resolving',
  on: {
    move: [
      { guard: ({ event }) => event.isPlaying, target: '.playing', actions: 'update' },
      { target: '.resolving', actions: 'update' },
    ],
    change: { actions: 'update' },
  },
  states: {
    resolving: {
      always: [{ guard: 'isAsking', target: 'asking' }, { guard: 'isAtEnd', target: 'ended' }, { target: 'paused' }],
    },
    paused: {
      on: { play: 'playing', leaveStop: { target: 'playing', actions: 'skip' } },
    },
    playing: {
      on: {
        tick: { actions: assign(({ context, event }) => advancePlayhead(context, event.us)) },
        pause: 'paused',
      },
      always: [
        { guard: 'isAsking', target: 'asking' },
        { guard: 'isAtEnd', target: 'ended' },
        { guard: 'isAtStepLimit', target: 'paused' },
      ],
    },
    asking: {
      on: {
        // After a real answer, stay paused, because live voting shows the counts first.
        answer: [
          { guard: ({ event }) => event.answer === 'skip', target: 'playing', actions: 'answer' },
          { target: 'paused', actions: 'answer' },
        ],
        leaveStop: { target: 'playing', actions: 'skip' },
        // An intervention dismisses the question, which was about the unedited run.
        change: { target: 'resolving', actions: 'update' },
        play: { target: 'playing', actions: 'skip' },
      },
    },
    ended: {
      on: { play: { target: 'playing', actions: assign(({ context }) => continueAfterRunEnd(context)) } },
    },
  },
})
