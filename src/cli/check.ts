import { setFlagsFromString } from 'node:v8'
import { runCli } from './args-and-output.ts'
import { runCheckHistoryCommand } from './check-history-command.ts'

await runCli((args) => {
  // Most checks end before optimized code pays for its compilation, so V8 should wait about seven times longer than usual
  // before it optimizes a function. Later versions of Node do not have this flag.
  if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=500000')
  return runCheckHistoryCommand(args)
})

// Exit as soon as the output is flushed. Otherwise V8 first finishes its pending garbage collection and compilation.
process.stdout.write('', () => process.stderr.write('', () => process.exit()))
