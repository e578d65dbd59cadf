import { runCli } from './command.ts'
import { simCommand } from './sim-command.ts'

await runCli(simCommand)
