import { runCli } from './command.ts'
import { linkCommand } from './link-command.ts'

await runCli(linkCommand)
