import { runCli } from './args-and-output.ts'
import { runShareLinkCommand } from './share-link-command.ts'

await runCli(runShareLinkCommand)
