import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type { Report } from './report.ts'
import { encodeLinkFormatA } from '../runtime/share-link/run-link.ts'
import type { BatchTotals } from '../runtime/batch/totals.ts'
import { sim } from './simulate.ts'
import { link } from './link-command.ts'

const folder = mkdtempSync(join(tmpdir(), 'faultline-'))
afterAll(() => rmSync(folder, { recursive: true }))

let out = ''
let err = ''
beforeEach(() => {
  out = ''
  err = ''
  vi.spyOn(console, 'log').mockImplementation((text: string) => void (out += `${text}\n`))
  vi.spyOn(console, 'error').mockImplementation((text: string) => void (err += `${text}\n`))
})
afterEach(() => vi.restoreAllMocks())

/** A scenario of its own: a leader comes, takes a write, and dies. */
const tiny = {
  v: 1,
  id: 'tiny',
  title: 'Tiny',
  chapter: 'Tests',
  question: 'Does it run?',
  sources: [],
  protocol: 'raft',
  nodes: 3,
  network: { delayMs: [10, 15] },
  seed: 3,
  endMs: 2000,
  workload: [{ atMs: 800, client: 'c1', op: 'write', key: 'x', value: 1 }],
  script: [{ atMs: 1000, do: 'crash', node: '@leader' }],
  expect: [
    { check: 'one-leader-per-term', holds: true },
    { measure: 'ok', min: 1, max: 1 },
  ],
}
const fileOf = (content: unknown): string => {
  const file = join(folder, 'scenario.json')
  writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content))
  return file
}
const json = async (args: readonly string[]): Promise<unknown> => {
  out = ''
  await sim([...args, '--json'])
  return JSON.parse(out)
}
const complaint = (done: Promise<unknown>): Promise<string> =>
  done.then(
    () => 'none',
    (error: Error) => error.message.split('\n')[0] ?? '',
  )

describe('sim --json', () => {
  test('prints one object of the agreed shape', async () => {
    const report = (await json([fileOf(tiny)])) as Report
    expect(Object.keys(report)).toEqual([
      'scenario',
      'protocol',
      'seed',
      'variant',
      'endMs',
      'events',
      'checksum',
      'nodes',
      'operations',
      'verdicts',
      'measures',
    ])
    expect(report).toMatchObject({ scenario: 'tiny', protocol: 'raft', seed: 3, variant: null, endMs: 2000 })
    expect(report.checksum).toMatch(/^[A-Z0-9]{4}$/)
    expect(report.operations).toEqual({ ok: 1, failed: 0, unknown: 0, open: 0 })
    expect(report.verdicts).toContainEqual(expect.objectContaining({ check: 'one-leader-per-term', holds: true }))
    const nodes = Object.entries(report.nodes)
    expect(nodes.map(([id]) => id)).toEqual(['n1', 'n2', 'n3', 'c1'])
    expect(nodes.filter(([, { up }]) => up === 'down')).toHaveLength(1)
    const [, leader] = nodes.find(([, { up, state }]) => up === 'up' && state === 'leader') ?? []
    expect(leader).toMatchObject({ role: 'server', epoch: expect.any(Number) as number })
    expect(leader?.data).toEqual([expect.objectContaining({ key: 'x', value: 1, state: 'committed' })])
  })

  test('the same twice, another seed another run', async () => {
    const file = fileOf(tiny)
    const first = (await json([file])) as Report
    expect(await json([file])).toEqual(first)
    const other = (await json([file, '--seed', '4'])) as Report
    expect(other).toMatchObject({ seed: 4 })
    expect(other.checksum).not.toBe(first.checksum)
  })

  test('--seeds counts verdicts and spreads measures', async () => {
    const report = (await json([fileOf(tiny), '--seeds', '5'])) as BatchTotals
    expect(report.runs).toBe(5)
    expect(report.verdicts[0]).toEqual({ check: 'one-leader-per-term', held: 5, broke: 0, undecided: 0 })
    expect(report.measures['ok']).toEqual({ min: 1, mean: 1, median: 1, p95: 1, max: 1 })
  })

  test('a variant with a price shows both sides of it', async () => {
    const report = (await json(['f2', '--variant', 'FIXED'])) as Report
    expect(report).toMatchObject({ variant: 'fixed', price: { name: 'ackLatencyMs', unit: 'ms' } })
  })

  test('--trace adds every event', async () => {
    const report = (await json([fileOf(tiny), '--trace'])) as Report & { trace: unknown[] }
    expect(report.trace.at(0)).toMatchObject({ id: 0, at: 0, kind: 'start', node: 'n1' })
  })
})

test('without --json people read sentences', async () => {
  expect(await sim([fileOf(tiny), '--trace'])).toBe(0)
  expect(out).toContain('   0.000 ms  S1 starts.\n')
  expect(out).toContain('\ntiny · Tiny\nraft, seed 3, 2,000 ms, ')
  expect(out).toMatch(/\n {2}✓ {2}one-leader-per-term {2,}It held/)
})

describe('a check that cannot read the data of a program', () => {
  const text = "disk = { notes: {} }; holds('notes'); serve('write', (r) => { disk.notes[r.key] = r.value; reply(r) })"
  const unreadable = { ...tiny, protocol: 'program', program: { v: 1, text }, script: [], expect: [] }
  const check = 'acked-writes-survive'
  const okExpected = [{ measure: 'ok', min: 1 }]

  test.each([
    [3, 'nothing is expected', {}],
    [3, 'it is expected to hold', { expect: [{ check, holds: true }] }],
    [3, 'it is in checks.also', { expect: okExpected, checks: { also: ['somebody-leads'] } }],
    [0, 'it is not required', { expect: okExpected }],
    [
      1,
      'another expectation is not met',
      {
        expect: [
          { check, holds: true },
          { measure: 'ok', min: 2 },
        ],
      },
    ],
    [1, 'no lost write is expected', { expect: [{ measure: 'ackedLost', max: 0 }] }],
  ])('gives status %i if %s', async (status, _, more) => {
    const file = fileOf({ ...unreadable, ...more })
    expect([await sim([file]), await sim([file, '--seeds', '2'])]).toEqual([status, status])
    expect(out).toMatch(/acked-writes-survive +On n\d at [\d.]+ ms, disk.notes\[x\] is a number/)
    expect(out).toMatch(/acked-writes-survive +held 0, broke 0, undecided 2/)
  })

  test('does not meet a limit on the share of violations', async () => {
    const rarely = { check, holds: false, over: { seeds: 2, share: [0, 0.1] } }
    expect(await sim([fileOf({ ...unreadable, expect: [rarely] }), '--seeds', '2'])).toBe(3)
  })

  test('is named by a search that finds nothing', async () => {
    const program = { v: 1, text: text.replace("holds('notes')", '') }
    expect(await sim([fileOf({ ...unreadable, program }), '--find', '2'])).toBe(3)
    expect(out).toContain('could not check “Acknowledged writes survive”. The program does not call holds()')
  })
})

describe('the exit status', () => {
  test('is 1 where an expectation is not met', async () => {
    const file = fileOf({ ...tiny, expect: [{ measure: 'ok', min: 2 }] })
    expect(await sim([file])).toBe(1)
    expect(out).toContain('✗  ok: expected at least 2, came 1')
    expect(await sim([file, '--seeds', '2'])).toBe(1)
  })

  test('of a run with another end is 0: nothing is expected of it', async () => {
    expect(await sim([fileOf({ ...tiny, expect: [{ measure: 'ok', min: 2 }] }), '--until', '900.5'])).toBe(0)
  })
})

describe('bad input is one error that says what was found and what would be right', () => {
  test.each([
    [[], 'Found 0 arguments; expected one scenario id, file or link.'],
    [['F2', '--variant', 'fixt'], "--variant: F2 has no variant 'fixt'; it has fixed"],
    [['F2', '--seed', '-1'], "Option '--seed' argument is ambiguous."],
    [['F2', '--seed', '1.5'], "--seed: found '1.5'; expected a whole number from 0 to 9007199254740991"],
    [['F2', '--seeds', '0'], "--seeds: found '0'; expected a whole number from 1 to 10000"],
    [['F2', '--until', 'soon'], "--until: found 'soon'; expected more than 0 ms, with at most three decimals"],
    [['F2', '--colour'], "Unknown option '--colour'."],
    [['#Axyz12345'], 'The link'],
  ])('%j', async (args, expected) => {
    expect(await complaint(sim(args))).toContain(expected)
    expect(out).toBe('')
  })

  test('an unknown scenario lists what there is and suggests the nearest', async () => {
    expect(await complaint(sim(['F22']))).toMatch(/^'F22' is no scenario, file or link\. Did you mean F2\?$/)
    expect(await complaint(sim(['E7']))).toMatch(/Did you mean E6\?$/)
    expect(await complaint(sim(['cap']))).toMatch(/There are the scenarios A1, .*, L2$/)
  })

  test('a file that is no JSON', async () => {
    const file = fileOf('{ "v": 1,\n  "id": }')
    expect(await complaint(sim([file]))).toBe(
      `${file}, line 2, column 9: this is not JSON: found '}'; expected a value`,
    )
  })

  test.each([
    [{ ...tiny, nodes: 0 }, 'nodes: found 0; expected'],
    [{ ...tiny, colour: 'red' }, 'colour: found the unknown field "colour"'],
    [{ ...tiny, script: [{ atMs: 5, do: 'crash', node: 'n9' }] }, 'script[0].node: found the unknown node "n9"'],
    [{ ...tiny, protocol: 'rafd' }, 'protocol: found "rafd"; expected one of'],
  ])('a scenario that cannot be: %#', async (scenario, expected) => {
    expect(await complaint(sim([fileOf(scenario)]))).toContain(expected)
  })
})

test('what may never end is refused; another end that somebody asks for is awaited', async () => {
  const rush = { ...tiny, workload: [{ every: 1, op: 'write', key: 'x', client: 'c1' }], expect: [] }
  const endless = fileOf({ ...rush, endMs: 1e12 })
  for (const args of [[endless], [endless, '--seeds', '2']]) {
    expect(await complaint(sim(args))).toMatch(/^workload\[0\]: found 1000000000000 requests up to here; expected/)
  }
  expect(await sim([endless, '--until', '10001'])).toBe(0)
  expect(await complaint(sim([fileOf({ ...tiny, endMs: 1e12 })]))).toMatch(
    /^endMs: found 1000000000000, and more than 100000 steps until then/,
  )
})

test('what a file or a link holds never reaches the terminal as a command', async () => {
  const odd = 'x\u001b[2J'
  const file = fileOf({ ...tiny, workload: [{ atMs: 800, client: 'c1', op: 'write', key: 'x', value: odd }] })
  await sim([file, '--trace'])
  await link(['encode', file])
  await link(['decode', out.trim().split('\n').at(-1) ?? ''])
  expect(out).toContain('x\\u001b[2J')
  const title = 'Tiny\n  ✓  acked-writes-survive  It held \u202eto the end'
  await sim([fileOf({ ...tiny, title })])
  expect(out).toContain('tiny · Tiny\\n  ✓  acked')
  for (const sign of ['\u001b', '\u202e']) expect(out + err).not.toContain(sign)
})

describe('link', () => {
  const encoded = async (name: string): Promise<string> => {
    out = ''
    await link(['encode', name])
    return out.trim()
  }

  test('a preset is named, and plays the same run', async () => {
    const text = await encoded('F2')
    expect(text).toMatch(/^#A[\w-]{8,20}$/)
    expect(await json([`https://example.org/${text}`])).toEqual(await json(['F2']))
    expect(err).toBe('')
  })

  test('whoever opens a link to another run is told, unless its protocol was of version 1', async () => {
    const linkOf = (protocolVersion: number) =>
      encodeLinkFormatA({ base: { preset: 'F2' }, edits: {}, protocolVersion, checksum: 'AAAA' })
    await sim([linkOf(2)])
    expect(err).toMatch(/^This is not the run that was shared \(checksum AAAA, now \w{4}\)/)
    err = ''
    await sim([linkOf(1)])
    await link(['decode', linkOf(1)])
    expect(err).toBe('F2\n')
  })

  test('a file goes along whole; what decode prints is a file again', async () => {
    const text = await encoded(fileOf(tiny))
    out = ''
    await link(['decode', text])
    expect(JSON.parse(out)).toMatchObject(tiny)
    expect(await encoded(fileOf(out))).toBe(text)
  })

  test('a run that may never end is refused, as on the page', async () => {
    const endless = { ...tiny, endMs: 1e12 }
    expect(await complaint(link(['encode', fileOf(endless)]))).toMatch(
      /^endMs: found 1000000000000, and more than \d+ steps until then/,
    )
  })

  test.each([[[]], [['encode']], [['turn', 'F2']], [['decode', 'F2']], [['encode', 'F2', 'F3']]])(
    'refuses %j',
    async (args) => {
      expect(await complaint(link(args))).toMatch(/^Found '.*'; expected/)
    },
  )
})

describe('sim --find', () => {
  test('prints a scenario that breaks without the rule, ready for sim, and tells its story beside it', async () => {
    expect(await sim([fileOf(tiny), '--without', 'majority-to-commit', '--find', '60'])).toBe(0)
    expect(err).toContain('With the rule on, the same story does not break it.')
    const found = fileOf(out)
    expect(await json([found])).toMatchObject({
      verdicts: expect.arrayContaining([expect.objectContaining({ holds: false })]),
    })
    expect(await sim([found])).toBe(0)
    expect(await sim([found, '--variant', 'fixed'])).toBe(0)
  })

  test('says how much was tried where nothing is found', async () => {
    expect(await sim([fileOf(tiny), '--find', '5'])).toBe(3)
    expect(out).toContain('5 runs, and nothing found')
  })

  test('a rule that there is not is answered with the nearest', async () => {
    await expect(sim(['F1', '--without', 'vote-durable', '--find', '5'])).rejects.toThrow(
      'Did you mean vote-is-durable?',
    )
  })
})
