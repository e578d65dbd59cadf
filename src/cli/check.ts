import { runCli } from './command.ts'
import { checkCommand } from './check-command.ts'

await runCli(checkCommand)
