/** Builds and runs a command-line tool: `faultline.mjs sim …`. Only the tool writes to standard output. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { version } from './version.mjs'

const [, , name = '', ...args] = process.argv

// The arguments after `--` belong to the program that `run` starts.
if (args.slice(0, args.includes('--') ? args.indexOf('--') : undefined).includes('--version')) {
  console.log(`Faultline ${version}`)
  process.exit()
}

async function buildProgram() {
  // In this process, because starting Node again takes longer than many commands.
  await import('./install.mjs')
  const { buildCli } = await import('./build/node-bundle.mjs')
  return join(await buildCli(), `${name}.js`)
}

const program = await buildProgram().catch((error) => {
  console.error(error)
  // Status 1 would mean that the command ran and a check failed.
  process.exit(2)
})
if (!existsSync(program)) {
  console.error(`Unknown command '${name}': src/cli/${name}.ts does not exist.`)
  process.exit(2)
}

// npm runs scripts in the project root. Go back, so that relative paths resolve as the user expects.
process.chdir(process.env['INIT_CWD'] ?? process.cwd())
process.argv = [process.execPath, program, ...args]
await import(pathToFileURL(program).href)
