import { spawnSync } from 'node:child_process'
import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { createTestTempFolder } from '../testing/cli-helpers.ts'

const folder = createTestTempFolder()
const executable = fileURLToPath(new URL('../../scripts/faultline.mjs', import.meta.url))

/** Runs the executable outside the project. */
const faultline = (...args: string[]) =>
  spawnSync(process.execPath, [executable, ...args], { cwd: folder, encoding: 'utf8' })

const commands = readdirSync(new URL('.', import.meta.url)).filter((name) => !name.includes('.') && name !== 'shared')

test('--help lists every command', () => {
  const { status, stdout } = faultline('--help')
  expect(status).toBe(0)
  for (const name of commands) expect(stdout).toContain(`\n  ${name} `)
})

test.each(commands)('help %s prints the usage of the command', (name) => {
  expect(faultline('help', name)).toMatchObject({ status: 0, stdout: expect.stringContaining(`faultline ${name} `) })
})

test.each([
  [[], 'Usage: faultline <command>'],
  [['chek'], "Unknown command 'chek'. Did you mean check?"],
  [['smi'], 'Did you mean sim?'],
  [['help', 'constructor'], "Unknown command 'constructor'. To list"],
])('%j is bad usage', (args, message) => {
  expect(faultline(...args)).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining(message) })
})

test('judge reads from the working directory, and grades in a worker thread', () => {
  writeFileSync(join(folder, 'silent.js'), "on('start', () => {})")
  expect(faultline('judge', '1', 'silent.js', '--runs', '1')).toMatchObject({ status: 1 })
})
