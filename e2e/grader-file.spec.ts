import { spawnSync } from 'node:child_process'
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { root } from '../scripts/process.mjs'

test('the single-file grader runs outside the project, with the same results for any number of workers', () => {
  const name = 'faultline-grader.mjs'
  const cwd = mkdtempSync(join(tmpdir(), 'faultline-'))
  copyFileSync(join(root, 'dist', name), join(cwd, name))
  writeFileSync(join(cwd, 'a.js'), "serve('echo', (r) => reply(r, r.value))")
  writeFileSync(join(cwd, 'b.js'), "serve('echo'")
  writeFileSync(join(cwd, 'c.js'), "serve('echo', (r) => reply(r, 1))")
  const grade = (workers: string) => {
    const args = [name, '1', 'a.js', 'b.js', 'c.js', '--json', '--workers', workers]
    return JSON.parse(spawnSync(process.execPath, args, { cwd, encoding: 'utf8' }).stdout) as unknown
  }
  const [one, two] = [grade('1'), grade('2')]
  rmSync(cwd, { recursive: true })
  expect(one).toMatchObject({ results: [{ score: 1 }, { status: 'unreadable' }, { status: 'graded', score: 0 }] })
  expect(two).toEqual(one)
})
