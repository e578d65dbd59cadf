// @module-tag slow
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { catchCliErrorMessage, createTestTempFolder } from '#testing/cli-helpers.ts'
import type { Command } from '#visualizer/cli/shared/command.ts'
import { runSimCommand } from '#visualizer/cli/sim/command.ts'
import { runExploreCommand } from './command.ts'

const file = join(createTestTempFolder(), 'scenario.json')

async function run(command: Command, ...args: readonly string[]) {
  const log = vi.spyOn(console, 'log').mockClear().mockReturnValue()
  const error = vi.spyOn(console, 'error').mockClear().mockReturnValue()
  const status = await command(args)
  return { status, stdout: log.mock.calls.join('\n'), stderr: error.mock.calls.join('\n') }
}

async function explore(...args: readonly string[]) {
  const { status, stdout } = await run(runExploreCommand, ...args, '--json')
  return { status, ...JSON.parse(stdout) }
}

function writeScenario(scenario: object): string {
  writeFileSync(file, JSON.stringify(scenario))
  return file
}

const oneProposal = { protocol: 'paxos', nodes: 3, endMs: 500, workload: [{ op: 'propose', value: 'red' }] }

afterEach(() => {
  vi.restoreAllMocks()
})

test('explores the workload of a file, and names its bounds', async () => {
  const result = await explore(writeScenario(oneProposal), '--restarts', '1', '--outcomes')
  expect(result).toMatchObject({ status: 0, checked: ['validity'], bounds: { timeouts: 0, restarts: 1, crashes: 0 } })
  expect(result.outcomes.map(({ name }: { name: string }) => name)).toContain('red is chosen')
  expect((await run(runExploreCommand, file, '--restarts', '1')).stdout).toMatch(/1 restart;.*no permanent crashes/s)
  const { stdout } = await run(runExploreCommand, file, '--timeouts', '0')
  expect(stdout).toMatch(/Larger cases were not checked.*Ana: propose red.*nothing here puts it at risk: “Agreement/s)
})

test('continues a run with its partition, or heals it, and says beside the headline what it leaves out', async () => {
  const script = [{ atMs: 1, do: 'partition', sides: [['n1', 'c1'], ['n2'], ['n3']] }]
  writeScenario({ ...oneProposal, script })
  const { stdout } = await run(runExploreCommand, file, '--timeouts', '0')
  expect(stdout).toMatch(/\n! 1 fault or repair of the run is left out.*add --from 1\./s)

  const from = [file, '--from', '1', '--timeouts', '1', '--outcomes']
  expect(await explore(...from)).toMatchObject({
    results: 'What can go wrong: blocked',
    outcomes: [{ name: 'No value is chosen' }],
  })
  expect((await explore(...from, '--heal')).outcomes).toContainEqual(expect.objectContaining({ name: 'red is chosen' }))
})

test('begins with what can go wrong, even if no guarantee excludes it', async () => {
  const { status, stdout } = await run(runExploreCommand, 'maekawa')
  expect([status, stdout]).toEqual([
    0,
    expect.stringMatching(/^What can go wrong: blocked\.\nFirst case: The checked guarantees hold/),
  ])
})

test('prints a counterexample that sim replays', async () => {
  const { status, outcome, check, counterexample } = await explore('paxos', '--without', 'adopt-accepted')
  expect([status, outcome, check]).toEqual([1, 'violated', 'one-value'])
  const { stdout } = await run(runSimCommand, writeScenario(counterexample))
  expect(stdout).toMatch(/✗ +one-value/)
})

test('names the settings and the start of a sandbox’s case', async () => {
  const args = ['raft', '--without', 'count-only-current-term', '--max-states', '10']
  expect((await explore(...args)).case).toMatchObject({ fromMs: 95, knobs: { maxEntriesPerMessage: 1 } })
  expect((await run(runExploreCommand, ...args)).stdout).toMatch(/Entries per AppendEntries: 1\b.*first 95 ms/s)
})

test.each(['multi-paxos-1', 'token-ring-2', 'central-mutex-3'])('%s is smaller than its case', async (id) => {
  expect(await explore(id, '--max-states', '5000')).toMatchObject({ outcome: 'holds' })
})

test('a rule that is off gets the faults that it protects against, unless the user sets bounds', async () => {
  const script = [{ atMs: 0, do: 'set', rule: 'vote-is-durable', on: true }]
  const args = [writeScenario({ protocol: 'raft', nodes: 3, endMs: 500, script }), '--without', 'vote-is-durable']
  expect(await explore(...args)).toMatchObject({ check: 'one-leader-per-term', bounds: { restarts: 1 } })
  expect(await explore(...args, '--timeouts', '1')).toMatchObject({ outcome: 'holds', bounds: { restarts: 0 } })
})

test('prints its first answer before it tries larger cases', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue()
  await runExploreCommand(['maekawa'])
  expect(log.mock.calls).toEqual([
    [expect.stringMatching(/^What can go wrong: .*\nFirst case: [^✓]*Larger cases follow below\..*Explored first:/s)],
    [expect.stringMatching(/Tried in all: the executions of \d+ small cases/)],
  ])
})

test('a violation in the scenario’s own run leads the answer, although the bounds exclude it', async () => {
  const script = [
    { atMs: 1, do: 'cut', from: 'n1', to: 'n3' },
    { atMs: 100, do: 'wipe', node: 'n2' },
    { atMs: 105, do: 'restart', node: 'n2' },
    { atMs: 105, do: 'crash', node: 'n1' },
  ]
  const workload = [...oneProposal.workload, { atMs: 120, op: 'propose', value: 'blue', to: 'n3' }]
  const result = await explore(writeScenario({ ...oneProposal, workload, script }), '--check', 'one-value')
  expect(result).toMatchObject({ status: 1, check: 'one-value', source: 'run' })
})

test('a stall is a violation, and names the timeout that causes it', async () => {
  const result = await explore(writeScenario({ ...oneProposal, knobs: { clientTimeoutMs: 1 } }), '--max-states', '100')
  expect(result).toMatchObject({
    status: 1,
    source: 'random',
    progress: { cause: { changes: [{ knob: 'clientTimeoutMs' }] } },
  })
})

test('a random run beyond a chosen bound is a remark, and does not decide the exit status', async () => {
  const stalling = writeScenario({ ...oneProposal, knobs: { clientTimeoutMs: 1 } })
  expect(await explore(stalling, '--timeouts', '0')).toMatchObject({ status: 0, beyondBounds: { source: 'random' } })

  const { status, stdout } = await run(runExploreCommand, 'raft', '--timeouts', '0', '--without', 'vote-once-per-term')
  expect(status).toBe(3)
  expect(stdout).toMatch(/Beyond your bounds, a random run with \d+ timeouts violates “Election Safety/)
})

test('a program gets no pass if the consistency of its history is not checked', async () => {
  const text = `serve('write', (request) => reply(request))
serve('read', (request) => reply(request, null))`
  const withRequests = (...ops: readonly string[]) => {
    const workload = ops.map((op) => ({ op, key: 'x', ...(op === 'write' && { value: 1 }) }))
    return writeScenario({ protocol: 'program', program: { v: 1, text }, nodes: 1, workload })
  }

  const why = expect.stringContaining('“Linearizability” is not checked, because no read succeeds')
  expect(await explore(withRequests('write'))).toMatchObject({ status: 3, why })
  expect(await explore(withRequests('write', 'read'))).toMatchObject({ status: 1, check: 'linearizable' })
})

test('a program whose responses no check reads gets no pass, until the scenario adds one', async () => {
  const program = { v: 1, text: "serve('generate', (request) => reply(request, 1))" }
  const scenario = { protocol: 'program', program, nodes: 1, workload: [{ op: 'generate' }, { op: 'generate' }] }

  expect(await explore(writeScenario(scenario))).toMatchObject({ status: 3 })
  expect(await explore(writeScenario({ ...scenario, checks: { also: ['answers-differ'] } }))).toMatchObject({
    status: 1,
  })
})

test('a program that rarely decides by chance gets no pass', async () => {
  const text = `disk = { values: {} }
serve('write', (request) => { if (Math.random() > 0.000001) disk.values[request.key] = request.value; reply(request) })
serve('read', (request) => reply(request, disk.values[request.key]))`
  const workload = [{ op: 'write', value: 1 }, { op: 'read' }]
  const scenario = writeScenario({ protocol: 'program', program: { v: 1, text }, nodes: 1, workload })

  expect(await explore(scenario)).toMatchObject({ status: 3, why: expect.stringContaining('random number') })
})

test('is incomplete at the limit', async () => {
  expect(await explore('paxos', '--max-states', '100')).toMatchObject({ status: 3, outcome: 'incomplete', states: 100 })
  expect((await run(runExploreCommand, 'paxos', '--max-states', '100')).stdout).not.toMatch(/hold/)
})

test('names a smaller case that finishes', async () => {
  const { stdout } = await run(runExploreCommand, 'paxos', '--max-states', '1000')
  expect(stdout).toMatch(/A smaller case finishes after \d+ states: 3 servers, only the first request and /)
})

test('a smaller case keeps the requests of the servers that it removes, and says if it has a violation', async () => {
  const { smallerCase } = await explore('paxos-5', '--without', 'adopt-accepted', '--max-states', '3000')
  expect(smallerCase).toMatchObject({ outcome: 'violated', case: { requests: [{ to: 'n1' }, { to: 'n3' }] } })
})

test('reports its progress on stderr, and keeps stdout for the JSON', async () => {
  const { stdout, stderr } = await run(runExploreCommand, 'causal-broadcast', '--json', '--effort', '2')
  expect(JSON.parse(stdout)).toMatchObject({ canSearchLonger: false })
  expect(stderr).toMatch(/^Searching, 0 % done\. Tried so far: the executions of 1 small case\./m)
})

test('tries random runs where time decides', async () => {
  const result = await explore('fencing-tokens', '--without', 'fencing', '--timeouts', '1')
  expect(result).toMatchObject({ status: 1, search: 'random' })
  expect(result.assumptions).toContain('--timeouts does not apply to random runs.')
})

test.each([
  [['paxos', '--without', 'adopt-acepted'], /--without: found 'adopt-acepted'.*Did you mean adopt-accepted/],
  [['paxos', '--timeouts', 'two'], /--timeouts: found 'two'/],
  [['paxos', '--effort', '0'], /--effort: found '0'/],
  [['paxos', '--from', 'now'], /--from: found 'now'/],
  [['paxos', '--heal'], /--heal needs --from/],
  [['paxos', '--rounds', '2'], /Paxos has no rounds/],
  [['paxos', '--check', 'agreement'], /--check: found 'agreement'/],
  [[], /Expected one sandbox/],
])('rejects %j', async (args, message) => {
  expect(await catchCliErrorMessage(runExploreCommand(args))).toMatch(message)
})
