import { describe, expect, test } from 'vitest'
import { inputLimits } from '../engine/input-limits.ts'
import { getHandlerLine, ProgramError } from '../engine/user-program.ts'
import { parseScenario } from '../engine/parse-scenario.ts'
import { protocolIds, protocolOf } from '../../content/protocol-registry.ts'
import { openProgram } from './load.ts'
import { play, scenarioOf } from './testing/play.ts'

const reboot = [
  { atMs: 100, do: 'crash', node: 'n1' },
  { atMs: 200, do: 'restart', node: 'n1' },
] as const

test('a crash takes state, and leaves disk', async () => {
  const program = `state = { n: 0 }; disk = { n: 0 }; on('start', () => note([++state.n, ++disk.n]))`
  expect((await play(program, { script: reboot })).notes).toEqual(['1,1', '1,2'])
})

test('each server draws its own numbers, also at the top, and the same in every replay', async () => {
  const program = `state = { luck: Math.random() }; on('start', () => note(state.luck))`
  const { notes } = await play(program, { nodes: 3 })
  expect(new Set(notes).size).toBe(3)
  expect((await play(program, { nodes: 3 })).notes).toEqual(notes)
  expect((await play(program, { nodes: 3, seed: 2 })).notes).not.toEqual(notes)
})

test('an event that finds all as it was reads the clock anew', async () => {
  expect((await play(`every('t', 400, () => note(Date.now()))`)).notes).toEqual(['400', '800'])
})

describe('servers that are alike still know who they are', () => {
  test.each([
    ['in a handler', `on('start', () => note(me))`],
    ['at the top', `const mine = me; on('start', () => note(mine))`],
    ['at a top that draws a number', `Math.random(); const mine = me; on('start', () => note(mine))`],
    ['by the others', `on('start', () => note(['n1', 'n2', 'n3'].find((id) => !peers.includes(id))))`],
    ['after the clock', `on('start', () => note(Date.now() >= 0 && me))`],
  ])('%s', async (_where, program) => {
    expect((await play(program, { nodes: 3 })).notes).toEqual(['n1', 'n2', 'n3'])
  })

  test('and how many they are', async () => {
    const program = `on('start', () => note(most))`
    expect((await play(program, { nodes: 1 })).notes).toEqual(['1'])
    expect((await play(program, { nodes: 3 })).notes).toEqual(['2', '2', '2'])
  })

  test('and whom they stand beside', async () => {
    const program = `on('start', () => me === 'n1' && note(peers))`
    expect((await play(program, { nodes: 2 })).notes).toEqual(['n2'])
    expect((await play(program, { nodes: 3 })).notes).toEqual(['n2,n3'])
  })
})

test('a setting that is turned holds from the next event on', async () => {
  const script = [{ atMs: 500, do: 'set', knob: 'n', value: 7 }] as const
  expect((await play(`const n = setting('n', 1); every('t', 400, () => note(n))`, { script })).notes).toEqual([
    '1',
    '7',
  ])
})

test('a message says what was so when it was sent, and may be called as those of clients are', async () => {
  const program = `on('start', () => { const list = [1]; send(me, 'request', { list }); list.pop() })
    on('request', ({ list }) => note(list))`
  expect((await play(program)).notes).toEqual(['1'])
})

test('a field `type` gives way to the name, and the run tells where; not so of a message that is passed on', async () => {
  const program = `on('start', () => send(me, 'a', { ...{ type: 'mine' } }))
    on('a', (message) => { note(message.type); send(me, 'b', message) })
    on('b', () => {})`
  const { protocol, trace, notes } = await play(program)
  const sent = trace.filter((each) => each.kind === 'send')
  expect(notes).toEqual(['a'])
  expect(sent.map(({ message }) => protocol.source?.hasOverwrittenType(message))).toEqual([true, false])
})

test('a run tells which lines handled an event and sent a message, a refusal too', async () => {
  const program = `const no = (request) => refuse(request)\nserve('read', (request) => {\n  no(request)\n})`
  const { protocol, trace } = await play(program, { workload: [{ atMs: 1, op: 'read', key: 'x' }] })
  const { source } = protocol
  const delivered = trace.filter((each) => each.kind === 'deliver')
  expect(source && delivered.map((each) => [getHandlerLine(source, each), source.getSendLine(each.message)])).toEqual([
    [2, undefined],
    [undefined, 1],
  ])
})

describe('slips are told in words', () => {
  test.each([
    [`send(peers, 'nwes')`, `nobody hears 'nwes': there is no on('nwes', …)`],
    [`console.log(1)`, `there is no console here: note('…') tells something in the run`],
    [`reply(1)`, 'reply needs the request that it answers: reply(request, …)'],
  ])('%s', async (slip, sentence) => {
    expect((await play(`on('start', () => {\n${slip}\n})`)).mistakes).toEqual([`2: ${sentence}`])
  })

  test.each([
    ['\nconst state = {}', 2, '`state` and `disk` are there already: write `state = …`, without const or let'],
    ['\n\nlet x = )', 3, expect.stringContaining('SyntaxError')],
    [`on('start', () => {\n\n  note(1)\n`, 3, expect.stringContaining('SyntaxError')],
    [`\nevery('t', 'soon', () => {})`, 2, expect.stringContaining('a number of milliseconds')],
  ])('%j cannot be read', async (program, line, text) => {
    await expect(openProgram(program)).rejects.toThrow(ProgramError)
    await expect(openProgram(program)).rejects.toMatchObject({ line, text })
  })

  test('a class of one’s own errors is no slip', async () => {
    const program = `class Mine extends Error { constructor() { super('x'); this.name = 'Mine' } }
      on('start', () => note(new Mine().name))`
    expect((await play(program)).notes).toEqual(['Mine'])
  })
})

describe('a scenario with a program', () => {
  test('is no built-in protocol, and one text is one protocol', async () => {
    expect(protocolIds).not.toContain('program')
    expect(await protocolOf(scenarioOf('// one'))).toBe(await protocolOf(scenarioOf('// one')))
    await expect(protocolOf({ protocol: 'program' })).rejects.toThrow('program: found nothing')
    await expect(protocolOf({ ...scenarioOf(''), protocol: 'raft' })).rejects.toThrow('expected "program"')
  })

  test('has a longest text, a version that is known, and no variant with another program', () => {
    expect(() => parseScenario(scenarioOf(' '.repeat(inputLimits.programChars)))).not.toThrow()
    expect(() => parseScenario(scenarioOf(' '.repeat(inputLimits.programChars + 1)))).toThrow('program.text')
    expect(() => parseScenario({ ...scenarioOf(''), program: { v: 2, text: '' } })).toThrow('program.v')
    const variants = [{ id: 'other', title: 'Other', patch: { program: { text: '' } }, expect: [] }]
    expect(() => parseScenario(scenarioOf('', { variants }))).toThrow('variants[0].patch.program')
  })
})
