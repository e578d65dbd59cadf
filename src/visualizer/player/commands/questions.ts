import type { PausePoint } from '#engine/simulator/scenario/schema.ts'
import type { PlayerCore } from '../core.ts'
import { getPausePointAnswerKey, type PausingMode } from '../pause-points.ts'
import { stepToPausePoint, type PausePointAnswer, type PlayerSession } from '../session.ts'

/** Moves between a lesson's pause points, and records the answers to its questions. */
export interface Questions {
  stepStop(direction: 1 | -1): void
  answer(option: PausePointAnswer): void
  /** Records the user's answer to a lesson question that is no longer asked, because the run was edited. */
  answerAuthored(stop: PausePoint, answer: PausePointAnswer): void
  continueFromStop(): void
  /** Sets which lesson stops pause playback from now on. */
  setNarration(narration: PausingMode): void
  /** Sets when the verdicts on a demo's questions come, or whether a class votes on the questions. */
  configureQuestions(settings: Partial<Pick<PlayerSession, 'verdictTimes' | 'hasVoting'>>): void
}

export function createQuestions({ queue, change, move }: PlayerCore): Questions {
  return {
    stepStop: (direction) => move((session) => stepToPausePoint(session, direction)),
    answer: (answer) => queue.send({ type: 'answer', answer }),
    answerAuthored: (stop, answer) =>
      change((session) => ({
        ...session,
        answers: new Map(session.answers).set(getPausePointAnswerKey(stop), answer),
      })),
    continueFromStop: () => queue.send({ type: 'leaveStop' }),
    setNarration: (narration) => change((session) => ({ ...session, narration })),
    configureQuestions: (settings) => change((session) => ({ ...session, ...settings })),
  }
}
