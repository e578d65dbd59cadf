import { expose } from 'comlink'
import { toProgramFields, ProgramError } from '../../core/engine/user-program.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { Challenge } from '../../content/challenges/challenge.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { gradeScenario, gradeRun, type GradedRun } from '../../runtime/challenge-grading/grade.ts'
import { buildFailureReport, buildMinimalFailureReport } from '../../view-model/narration/workshop/failure-report.ts'

/** Judges programs beside the page. It never pauses: whoever wants it to stop ends the worker. */

const judge = {
  tryRun: async (rung: Challenge, text: string, run: number) =>
    gradeRun(rung, await loadProtocolFor(toProgramFields(text)), run),
  /** A text that is half typed can seldom be read, and that is no reason to end this worker. */
  tryDraft: (rung: Challenge, text: string): Promise<GradedRun | undefined> =>
    judge.tryRun(rung, text, 1).catch((error: unknown) => {
      if (error instanceof ProgramError) return undefined
      throw error
    }),
  judge: async (rung: Challenge, scenario: Scenario) => gradeScenario(rung, await loadProtocolFor(scenario), scenario),
  tell: async (trial: GradedRun) => buildFailureReport(await loadProtocolFor(trial.scenario), trial),
  shorten: async (rung: Challenge, trial: GradedRun) =>
    buildMinimalFailureReport(rung, await loadProtocolFor(trial.scenario), trial),
}
export type Judge = typeof judge

expose(judge)
