import { setFlagsFromString } from 'node:v8'
import { runCli } from './args-and-output.ts'
import { runCheckHistoryCommand } from './check-history-command.ts'

await runCli((args) => {
  // Most checks end before optimized code pays for its compilation, so V8 should optimize later and inline less than
  // usual. The heap should grow without many collections. Later versions of Node have other flags.
  if (process.versions.node.startsWith('20.'))
    setFlagsFromString(
      '--interrupt-budget=300000 --max-inlined-bytecode-size-cumulative=100 --semi-space-growth-factor=16',
    )
  return runCheckHistoryCommand(args)
})

// Exit as soon as the output is flushed. Otherwise V8 first finishes its pending garbage collection and compilation.
process.stdout.write('', () => process.stderr.write('', () => process.exit()))
