/** The entry of `faultline-grader.mjs`, which is the `judge` command alone in one file. */
import { isMainThread } from 'node:worker_threads'
import { runCli } from '../shared/command.ts'
import { gradeInWorkers, serveGradingJobs } from './worker-pool.ts'

// The workers run this same file.
if (isMainThread) {
  void runCli(async (args) => {
    const { runJudgeCommand } = await import('./command.ts')
    return runJudgeCommand(args, (jobs, options) => gradeInWorkers(new URL(import.meta.url), jobs, options))
  })
} else serveGradingJobs()
