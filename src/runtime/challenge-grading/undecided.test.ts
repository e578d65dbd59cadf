import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { getReadabilityReducer } from '../../core/engine/program-readability.ts'
import { toProgramFields } from '../../core/engine/user-program.ts'
import type { Challenge, TestCaseId } from '../../content/challenges/challenge.ts'
import { challenges } from '../../content/challenges/registry.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { tryRun, tryStories, type Trial } from './grade.ts'

const read = (path: string) => readFileSync(join(import.meta.dirname, path), 'utf8')
const challengeAt = (number: number) => challenges[number - 1] as Challenge
const solutions: Readonly<Record<number, string>> = {
  8: read('../../content/challenges/08-leader-election/solution.js'),
  9: read('../../content/challenges/09-log-replication/solution.js'),
  11: read('../../content/challenges/11-crash-recovery/solution.js'),
}

const libraryStyle = read('../../content/challenges/11-crash-recovery/right-library-style.js')

type Change = readonly [from: string, to: string]

const edited = (text: string, changes: readonly Change[]): string =>
  changes.reduce((program, [from, to]) => {
    expect(program).toContain(from)
    return program.replaceAll(from, to)
  }, text)

/** A short run. By default, it has one test case and the ending. */
async function grade(number: number, text: string, stories: readonly TestCaseId[] = ['busy']): Promise<Trial> {
  const challenge = challengeAt(number)
  return tryStories(challenge, await loadProtocolFor(toProgramFields(text)), 1, [...stories, challenge.finalCase])
}

const LOG = 'sure-entries-agree'
const TERMS = 'one-leader-per-term'
const declaration = "holds('log', 'done')"
const push = 'disk.log.push({ ...request, term: disk.term })'
/** Declares a field that is computed from the real state every 50 ms. */
const showing = (call: string, code: string): Change => [declaration, `${call}\nevery('show', 50, () => { ${code} })`]
const showingLog = (map: string): Change => showing("holds('shown', 'done')", `disk.shown = disk.log.map(${map})`)
const showingCount = (count: string): Change => showing("holds('log', 'count')", `state.count = ${count}`)

describe('a correct program whose data cannot be read is undecided', () => {
  test.each<[string, number, string, RegExp, ...Change[]]>([
    ['no holds()', 11, LOG, /does not call holds/, [declaration, '']],
    ['no holds()', 9, 'acked-writes-survive', /does not call holds/, [declaration, '']],
    ['a wrong log name', 11, 'copies-catch-up', /field “logs”/, [declaration, "holds('logs', 'done')"]],
    ['a log that stays empty', 11, LOG, /never found in “shown”/, showing("holds('shown', 'done')", 'disk.shown = []')],
    [
      'entries without ids',
      11,
      LOG,
      /disk.shown\[\d+\] is an object \{ key, value \}/,
      showingLog('({ key, value }) => ({ key, value })'),
    ],
    [
      'entries with their own ids',
      9,
      'seen-writes-survive',
      /not a request/,
      showingLog('(entry, i) => ({ ...entry, id: `e${i}` })'),
    ],
    ['entries as JSON text', 9, 'acked-writes-survive', /is a string/, showingLog('(entry) => JSON.stringify(entry)')],
    ['bare values', 9, 'acked-writes-survive', /is a number/, showingLog('({ value }) => value')],
    [
      'only some readable entries',
      11,
      LOG,
      /is a number, and .* never found/,
      showingLog('(entry, i) => (i % 2 ? entry : 0)'),
    ],
    [
      'ids only on the leader',
      9,
      'copies-catch-up',
      /On n[23]/,
      showingLog("(entry) => (me === 'n1' ? entry : { ...entry, id: 0 })"),
    ],
    [
      'ids that look like request ids',
      9,
      'acked-writes-survive',
      /never found in “shown”/,
      showingLog('(entry, i) => ({ ...entry, id: `entry@${i}` })'),
    ],
    [
      'entries without values',
      9,
      'copies-catch-up',
      /disk.shown\[\d+\] has the id of a write, but not its value/,
      showingLog('({ id, op, key }) => ({ id, op, key })'),
    ],
    [
      'a log without an order',
      9,
      'copies-catch-up',
      /disk.shown is an object, not a list/,
      showing("holds('shown')", 'disk.shown = Object.fromEntries(disk.log.map((e) => [e.id, e]))'),
    ],
    [
      'a second field with the applied writes',
      9,
      'copies-catch-up',
      /calls holds\(\) more than once/,
      showing(`${declaration}; holds('applied')`, 'state.applied = disk.log.slice(0, state.done)'),
    ],
    [
      'one write in the middle that is never counted',
      9,
      LOG,
      /never counted in “done”/,
      showing(
        "holds('shown', 'done')",
        "const first = disk.log.findIndex(({ op }) => op === 'write'); disk.shown = disk.log.map((e, i) => (i === first ? null : e)).concat(disk.log[first] ?? [])",
      ),
    ],
    ['no commit count', 11, LOG, /names no commit count/, [declaration, "holds('log')"]],
    ['a wrong commit count name', 9, LOG, /field “commit”/, [declaration, "holds('log', 'commit')"]],
    ['a commit count that is a string', 9, LOG, /state.count is a string/, showingCount('String(state.done)')],
    ['a commit count that is NaN', 9, LOG, /“count”/, showingCount('NaN')],
    ['a commit count that stays 0', 9, LOG, /never counted in “count”/, showingCount('0')],
    [
      'a log that is an object',
      9,
      LOG,
      /not a list/,
      showing("holds('shown', 'done')", 'disk.shown = { ...disk.log }'),
    ],
    ['a capitalized role', 8, 'somebody-leads', /state.role is 'Leader'/, ["'leader'", "'Leader'"]],
    ['another name for the leader', 8, 'somebody-leads', /state.role is 'captain'/, ["'leader'", "'captain'"]],
    ['numeric roles', 8, TERMS, /state.role is a number/, ["'leader'", '2']],
    ['no role field', 8, TERMS, /no field “role”/, ['role', 'status']],
    [
      'a role that never changes',
      11,
      TERMS,
      /Writes were acknowledged/,
      ['role', 'status'],
      ['state = { ', "state = { role: 'follower', "],
    ],
    ['no term field', 11, TERMS, /“term” is missing/, ['disk.term', 'disk.epoch'], ['{ term: 0', '{ epoch: 0']],
    [
      'a role and a term that are set only later',
      8,
      TERMS,
      /without a role and without a term/,
      ["role: 'follower', ", ''],
      ['term: 0, ', ''],
      ["on('alive'", "on('start', () => { disk.term ??= 0 })\non('alive'"],
    ],
    ...(
      [
        ["'T' + disk.epoch", 'a string'],
        ['[disk.epoch, me]', 'a list'],
        ['{ n: disk.epoch }', 'an object'],
        ['NaN', 'null or NaN'],
      ] as const
    ).map(([term, type]): [string, number, string, RegExp, ...Change[]] => [
      `a term that is ${type}`,
      8,
      'nobody-leads-alone',
      new RegExp(`state.term is ${type}`),
      ['disk.term', 'disk.epoch'],
      ['{ term: 0', '{ epoch: 0'],
      ["state.role = 'leader'", `state.role = 'leader'; state.term = ${term}`],
    ]),
  ])('%s (challenge %i)', async (_, number, check, why, ...changes) => {
    const { holds, verdicts } = await grade(number, edited(solutions[number] ?? '', changes))
    expect(verdicts.filter((each) => each.holds === false)).toEqual([])
    expect(holds).toBeNull()
    const verdict = verdicts.find((each) => each.check === check)
    expect(verdict).toMatchObject({ holds: null, lacksData: true })
    expect(verdict?.why).toMatch(why)
    expect(verdict?.why).toContain('This check needs')
  })
})

describe('a correct program in another readable form passes', () => {
  const unwrap = (path: string): readonly Change[] => [
    ['= disk.log[place]', `= disk.log[place]${path}`],
    ['disk.log.slice(0, place)', `disk.log.slice(0, place).map((entry) => entry${path})`],
  ]
  test.each<[string, number, ...Change[]]>([
    ['wrapped entries', 11, [push, 'disk.log.push({ term: disk.term, command: request })'], ...unwrap('.command')],
    [
      'batches with their own id',
      11,
      [push, "disk.log.push({ id: 'b1', term: disk.term, batch: [request] })"],
      ...unwrap('.batch[0]'),
    ],
    [
      'wrappers with their own id and op',
      9,
      showingLog('(request, i) => ({ id: `entry@${i}`, op: request.op, request })'),
    ],
    [
      'a return address in the entries of one server',
      11,
      showingLog("(command) => (me === 'n2' ? { command, replyTo: { id: command.id } } : { command })"),
    ],
    ['other names for the key and value', 9, showingLog('({ id, key, value }) => ({ id, k: key, v: value })')],
    [
      'requests inside another request',
      9,
      showing("holds('shown')", 'const [first, ...rest] = disk.log; disk.shown = first ? [{ ...first, rest }] : []'),
    ],
    ['a commit index that starts at -1', 11, showingCount('state.done - 1')],
    ['a commit count that is null at first', 9, showingCount('state.done || state.count')],
    [
      'reads without ids',
      11,
      showingLog("(e) => (e.op === 'read' ? { op: e.op, key: e.key, any: disk.log.map(({ value }) => value) } : e)"),
    ],
    ['another name for a candidate', 8, ["'candidate'", "'campaigning'"]],
    ['no commit count where the leader is fixed', 9, [declaration, "holds('log')"]],
  ])('%s (challenge %i)', async (_, number, ...changes) => {
    const { verdicts } = await grade(number, edited(solutions[number] ?? '', changes))
    expect(verdicts.filter(({ holds }) => holds !== true)).toEqual([])
  })

  test.each([11, 12])('no-op entries and reads outside the log (challenge %i)', async (number) => {
    expect((await grade(number, libraryStyle, ['figure8'])).holds).toBe(true)
  })
})

test('a Raft with wrapped entries fails like the same Raft with flat entries', async () => {
  const flat = edited(libraryStyle, [
    ['Math.min(state.commitIndex, state.progress[peer].match)', 'state.commitIndex'],
    ['commitTo(commit)', 'commitTo(Math.min(commit, lastIndex()))'],
  ])
  const wrapped = edited(flat, [
    ['value } = entry', 'value } = entry.command'],
    [push, 'disk.log.push({ term: disk.term, command: request })'],
  ])
  const [one, other] = [await grade(11, flat, ['staleTail']), await grade(11, wrapped, ['staleTail'])]
  expect(one.broken?.check).toBe(LOG)
  expect(other.broken).toEqual(one.broken)
})

test('a stale read is not blamed on a retry that is stored twice but applied once', async () => {
  const text = edited(libraryStyle, [['state.reads.push({ request, round: ++state.round })', 'reply(request, [])']])
  expect((await grade(12, text, ['lateOrder'])).broken?.check).toBe('linearizable')
})

describe('a program without an election does not pass', () => {
  const withTerm = (term: string) =>
    loadProtocolFor(
      toProgramFields(`
        state = { role: 'follower', term: '', seen: {}, tick: 0 }
        on('hello', (_, from) => { state.seen[from] = state.tick })
        every('beat', 100, () => {
          state.tick++
          send(peers, 'hello', {})
          const better = peers.some((p) => p < me && state.tick - (state.seen[p] ?? -9) < 4)
          state.role = better ? 'follower' : 'leader'
          state.term = ${term}
        })`),
    )

  test('it is undecided if the term is the name of the server', async () => {
    expect(tryRun(challengeAt(8), await withTerm('me'), 1).holds).toBeNull()
  })

  test('it fails if the term is the number of the server', async () => {
    const protocol = await withTerm('Number(me[1])')
    const runs = Array.from({ length: 20 }, (_, i) => i + 1)
    expect(runs.some((run) => tryRun(challengeAt(8), protocol, run).broken?.check === 'nobody-leads-alone')).toBe(true)
  })
})

test('a run that is stopped because of too many responses does not pass', async () => {
  const text = `serve('echo', (r) => { for (let i = 0; i < 1300; i++) reply(r, r.value) })
    for (let i = 0; i < 8; i++) every('t' + i, 1, () => {})`
  const { holds, verdicts } = await grade(1, text)
  expect(holds).toBeNull()
  expect(verdicts.at(-1)?.why).toContain('too many messages')
})

test('a checker that throws is undecided', async () => {
  const protocol = await loadProtocolFor(toProgramFields(solutions[8] ?? ''))
  const readability = { ...getReadabilityReducer(protocol), whyUnreadable: () => expect.unreachable() }
  const { holds, verdicts } = tryRun(challengeAt(8), Object.assign({}, protocol, { readability }), 1)
  expect(holds).toBeNull()
  expect(verdicts.at(-1)?.why).toContain('could not be judged')
})
