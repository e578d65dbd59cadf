import { create } from 'zustand'
import type { GradedRun } from '#runtime/program-tests/grade.ts'

/** The test runs that the program in the editor has failed so far, and the run with which the bug search has ended. */
export const useFailedRuns = create<{ readonly runs: readonly GradedRun[] }>()(() => ({ runs: [] }))
