import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { mutants } from '#challenges/levels/07-quorum-register/mutants.ts'
import solution from '#challenges/levels/07-quorum-register/solution.js?raw'
import { buildMutantSource } from '#challenges/levels/mutant.ts'
import type { BenchResult } from './result.ts'

const SUBMISSIONS = 24

/**
 * Times the whole `judge` command, including its start, on different programs of which every second one has a bug.
 * `taskset` limits the cores, because even one worker compiles and collects garbage on a second core.
 */
export function* benchParallelGrading(): Generator<BenchResult> {
  if (availableParallelism() < 2) return console.log('  Skipped, because this machine has only one core.')
  const [, allowed] = /: (\S+)/.exec(spawnSync('taskset', ['-cp', String(process.pid)]).stdout?.toString() ?? '') ?? []
  if (!allowed?.startsWith('0')) return console.log('  Skipped, because `taskset` (Linux) cannot select cores 0 and 1.')
  const folder = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
  const bugs = mutants.filter(({ file }) => file === undefined)
  for (let i = 0; i < SUBMISSIONS; i++) {
    const bug = i % 2 === 1 ? bugs[(i >> 1) % bugs.length] : undefined
    const program = bug ? buildMutantSource(solution, bug) : solution
    writeFileSync(join(folder, `${100 + i}.js`), `${program}\nconst student = ${i}\n`)
  }
  const judge = [process.execPath, process.argv[1] ?? '', 'judge']
  const measure = (cores: number) => {
    const startedAt = performance.now()
    const args = ['-c', `0-${cores - 1}`, ...judge, '7', folder, '--json', '--workers', String(cores)]
    const { status, stdout, stderr } = spawnSync('taskset', args, { encoding: 'utf8', maxBuffer: Infinity })
    if (status !== 1) throw new Error(`judge exited with status ${status}: ${stderr}`)
    return { seconds: (performance.now() - startedAt) / 1000, stdout }
  }
  try {
    const two = measure(2)
    yield { label: '2 cores', value: two.seconds, unit: 's' }
    const one = measure(1)
    yield { label: '1 core', value: one.seconds, unit: 's' }
    if (one.stdout !== two.stdout) throw new Error('The results depend on the number of workers.')
    yield { label: 'Time on 2 cores / time on 1', value: two.seconds / one.seconds, unit: '×', atMost: 0.6 }
  } finally {
    rmSync(folder, { recursive: true })
  }
}
