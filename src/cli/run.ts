import { runCli } from './args-and-output.ts'
import { runProgramCommand } from './run/run-command.ts'

await runCli(runProgramCommand)
