import { runCli } from './args-and-output.ts'
import { runCheckHistoryCommand } from './check-history-command.ts'

// Exit as soon as the output is flushed. Otherwise V8 first finishes its pending garbage collection and compilation.
void runCli(runCheckHistoryCommand).then(() =>
  process.stdout.write('', () => process.stderr.write('', () => process.exit())),
)
