import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { createTestTempFolder } from '#testing/cli-helpers.ts'
import { runProgramCommand } from './command.ts'
import { parseRunOptions } from './options.ts'
import { planMaelstromRun } from './plan.ts'
import { glomersNode, kafkaNode } from './testing/test-run.ts'

/** The arguments of each stage, from the table in the documentation. */
const commands = new Map(
  [
    ...readFileSync(new URL('../../../../docs/real-programs.md', import.meta.url), 'utf8').matchAll(
      /^\| (\d\w?) +\| `faultline (test [^`]+)` +\| (?:`([^`]+)`)?/gm,
    ),
  ].map(([, stage = '', command, limits = '']) => [stage, `${command} ${limits}`.trim().split(' ')]),
)

/** For each stage: a correct program, one with a typical mistake, and the reason why that one fails. */
const stages: readonly (readonly [string, readonly string[], readonly string[], RegExp])[] = [
  ['1', glomersNode('echo'), glomersNode('echo-without-payload'), /sent “Please echo 0” but received/],
  ['2', glomersNode('ids'), glomersNode('ids-without-server-name'), /both received the ID/],
  ['3a', glomersNode('broadcast'), glomersNode('broadcast-ignoring-zero'), /sent 0 to n0.* did not return that value/],
  ['3b', glomersNode('broadcast'), glomersNode('broadcast-one-hop'), /did not return that value/],
  ['3c', glomersNode('broadcast'), glomersNode('broadcast-flooding-once'), /did not return that value/],
  ['3d', glomersNode('broadcast'), glomersNode('broadcast-flooding-once'), /stable latency is \d+ ms, and the limit/],
  ['3e', glomersNode('broadcast'), glomersNode('broadcast-flooding-once'), /per operation, and the limit is 20/],
  ['4', glomersNode('counter'), glomersNode('counter-without-cas'), /although \d+ had been added/],
  ['5a', kafkaNode('memory'), kafkaNode('memory', 'exclusive'), /Lost write/],
  ['5b', kafkaNode('lin-kv'), kafkaNode('memory'), /Inconsistent offsets/],
  ['5c', kafkaNode('lin-kv'), kafkaNode('lin-kv', 'from-start'), /Nonmonotonic poll/],
  ['6a', glomersNode('txn'), glomersNode('txn-rejecting-missing-keys'), /Every request must succeed.* got an error/],
  ['6b', glomersNode('txn'), glomersNode('txn-waiting-for-replicas'), /Every request must succeed.* no valid result/],
  ['6c', glomersNode('txn'), glomersNode('txn-without-lock'), /^(Intermediate read|Dirty write)/],
]

test('the documentation has the commands of all 14 stages', () => {
  expect([...commands.keys()]).toEqual(stages.map(([stage]) => stage))
  expect(commands.size).toBe(14)
})

test.each(stages.map(([stage]) => stage))('the command of stage %s is accepted without a warning', async (stage) => {
  const options = await parseRunOptions(commands.get(stage) ?? [])
  expect(options?.warnings).toEqual([])
  expect(options && planMaelstromRun(options.settings).command).toEqual(['./node'])
})

/** The soak test sets `GLOMERS`, because these runs take 15 minutes. */
describe.runIf(process.env['GLOMERS'] === 'all')('in real time', () => {
  const out = join(createTestTempFolder(), 'run.json')
  afterEach(() => vi.restoreAllMocks())

  async function runStage(stage: string, [bin = '', ...programArgs]: readonly string[]) {
    const log = vi.spyOn(console, 'log').mockImplementation(() => {})
    const args = (commands.get(stage) ?? []).map((arg) => (arg === './node' ? bin : arg))
    // The programs have no timeouts that a lag could trigger.
    const status = await runProgramCommand([
      ...args,
      '--max-lag',
      '60000',
      '--json',
      '--out',
      out,
      '--',
      ...programArgs,
    ])
    return { status, ...(JSON.parse(String(log.mock.lastCall)) as { why: string }) }
  }

  test.each(stages)('stage %s passes a correct program, and fails a wrong one', async (stage, correct, wrong, why) => {
    expect(await runStage(stage, correct)).toMatchObject({ status: 0 })
    expect(await runStage(stage, wrong)).toMatchObject({ status: 1, why: expect.stringMatching(why) })
  })
})
