import { runCli } from './args-and-output.ts'
import { runSimCommand } from './sim-command.ts'

await runCli(runSimCommand)
