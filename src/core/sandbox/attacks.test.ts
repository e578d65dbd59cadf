import { describe, expect, test } from 'vitest'
import { toXmlSafeText } from '../engine/xml-safe-text.ts'
import { Run } from '../../runtime/run.ts'
import { limits } from './limits.ts'
import { openProgram } from './load.ts'
import { play, scenarioOf } from './testing/play.ts'
import { garbled, halted, tooMuch } from './error-messages.ts'

/** The attack stands in line 3, with lines of its handler before and after. */
const atStart = (attack: string) => `on('start', () => {\n  note('before')\n  ${attack}\n  note('after')\n})`

describe('what goes too far ends in one sentence, on its line', () => {
  test.each([
    ['an endless loop', 'while (true) {}', halted.fuel],
    ['one that catches its end', 'for (;;) try { for (;;); } catch {} finally { continue }', halted.fuel],
    ['a catastrophic regular expression', `void /(a+)+$/.test('a'.repeat(60) + '!')`, halted.fuel],
    ['a built-in that walks four billion holes', 'Array(2 ** 32 - 1).includes(1)', halted.fuel],
    ['a power of a big integer', 'String(7n ** 300000n)', halted.fuel],
    ['a memory bomb', 'const all = []; for (;;) all.push(new ArrayBuffer(100000))', halted.memory],
    ['one that catches its end', `try { 'x'.repeat(2 ** 28) } catch {}`, halted.memory],
    ['a function that calls itself', 'const down = () => 1 + down(); down()', halted.stack],
    ['brackets without end', `JSON.parse('['.repeat(100000))`, halted.stack],
    ['a chain of iterators', 'void [1].values().drop(0)', 'TypeError: not a function'],
    ['the network', `fetch('https://example.org')`, 'there is no network here but send(…)'],
    ['the page', 'document.title = 1', 'ReferenceError: document is not defined'],
  ])('%s', async (_name, attack, sentence) => {
    const { mistakes, notes } = await play(atStart(attack))
    expect(mistakes).toEqual([`3: ${sentence}`])
    expect(notes).toEqual([])
  })

  test('of loops in loops, the one that does not end is named', async () => {
    const loops = (outer: string, inner: string) =>
      `on('start', () => {\nfor (let i = 0; i < 9; i++) {}\nwhile (${outer}) {\nfor (let i = 0; ${inner}; i++) {}\n}})`
    expect((await play(loops('true', 'i < 3'))).mistakes).toEqual([`3: ${halted.fuel}`])
    expect((await play(loops('true', 'i >= 0'))).mistakes).toEqual([`4: ${halted.fuel}`])
  })

  test.each([
    ['a getter that never ends', 'state.x = { get y() { for (;;); } }', `3: ${halted.fuel}`],
    ['a toJSON that never ends', 'state.x = { toJSON() { for (;;); } }', `3: ${halted.fuel}`],
    [
      'state that holds itself',
      'state.me = [state]',
      '1: state, disk and messages are plain data: nothing in them may hold itself',
    ],
    ['huge state', `state.x = 'x'.repeat(${limits.dataLength})`, `1: ${tooMuch.data}`],
    ['a huge note', `note('x'.repeat(${limits.dataLength}))`, `1: ${tooMuch.said}`],
    ['deep state', 'for (let i = 0; i < 40; i++) state.x = [state.x]', `1: ${tooMuch.depth}`],
    ['very deep state', 'for (let i = 0; i < 9999; i++) state.x = [state.x]', `1: ${halted.fuel}`],
    [
      'one list in a billion places',
      'for (let i = 0; i < 30; i++) state.x = [state.x, state.x]',
      expect.stringMatching(/^\d: it (takes too long|needs more)/),
    ],
    [
      'one long name in many places',
      `state.x = Array(9999).fill({ ['n'.repeat(99999)]: 1 })`,
      expect.stringMatching(/^\d: it (takes too long|needs more)/),
    ],
    [
      'a getter that answers while it is an answer',
      `const list = () => Object.defineProperty([], 0, { get() { reply({ id: 1 }, list()) } }); state.x = list()`,
      `3: ${halted.stack}`,
    ],
    ['no state', 'state = null', '1: state must be an object: state = { … }'],
    ['a forged answer', `Array.prototype.toJSON = () => [1]`, `1: ${garbled}`],
    [
      'a forged wish',
      `Array.prototype.toJSON = function () { return this[0] === 'note' ? ['send', '', 'n1', { type: 'request' }] : this }`,
      `1: ${garbled}`,
    ],
    ['throwing what cannot be told', 'throw { toString() { throw 1 } }', `1: ${garbled}`],
  ])('%s', async (_name, attack, mistake) => {
    expect((await play(atStart(attack))).mistakes).toEqual([mistake])
  })

  test.each([
    ['an endless top', '\nwhile (true) {}', 2, halted.fuel],
    ['a way out of its function', '})(); for (;;); (() => {', 1, halted.fuel],
    [
      'a name that every object has',
      `\nserve('constructor', () => {})`,
      2,
      expect.stringContaining('cannot be a name'),
    ],
    ['handlers without number', `for (let i = 0; i < 101; i++) on('m' + i, () => {})`, 1, tooMuch.names],
  ])('%s is refused when it is read', async (_name, program, line, text) => {
    await expect(openProgram(program)).rejects.toMatchObject({ line, text })
  })
})

describe('a whole run has a budget', () => {
  const acts = (servers: number) => tooMuch.acts(limits.runActs / servers)

  test('servers that answer each other for ever, in no time, die; a restart gives them nothing back', async () => {
    const program = `on('start', () => send(peers, 'ping'))\non('ping', () => send(peers, 'ping'))`
    const script = [
      { atMs: 10, do: 'crash', node: 'n1' },
      { atMs: 20, do: 'restart', node: 'n1' },
    ] as const
    const { mistakes, simulation } = await play(program, { nodes: 5, network: { delayMs: [0, 0] }, script })
    expect(mistakes).toEqual([...Array<string>(5).fill(`2: ${acts(5)}`), `1: ${acts(5)}`])
    expect(simulation.steps).toBeLessThan(limits.runActs)
  })

  test('a long answer is paid for, though it was cheap to make', async () => {
    const { simulation } = await play(`on('start', () => { state.x = 'x'.repeat(99999) })`)
    const { context } = simulation.snapshot().nodes[0]?.state ?? {}
    expect((context as { spent: { fuel: number } }).spent.fuel).toBeGreaterThan(1_500_000)
  })

  test('a server dies whose every event is just short enough, with the last of its share', async () => {
    const { mistakes, simulation } = await play(`every('work', 1, () => { Array(20000).includes(1) })`, {
      nodes: 3,
      endMs: 60_000,
    })
    expect(mistakes).toEqual(Array(3).fill(`1: ${tooMuch.fuel}`))
    // Though the same event has been answered many times before.
    const spent = { fuel: Math.floor(limits.runFuel / 3) }
    expect(simulation.snapshot().nodes[0]?.state.context).toMatchObject({ spent })
  })
})

describe('nothing is remembered but state and disk', () => {
  test.each([
    ['a variable at the top', 'box'],
    ['the global object', 'globalThis'],
    ['a prototype', 'Object.prototype'],
    ['the prototype of iterators', 'Object.getPrototypeOf([].values())'],
    ['a word of the interface', 'send'],
    ['the list of peers', 'peers'],
  ])('not on %s', async (_name, place) => {
    const program = `const box = {}\nevery('t', 300, () => { Math.random(); note(${place}.n = (${place}.n ?? 0) + 1) })`
    expect((await play(program)).notes).toEqual(['1', '1', '1'])
  })

  test('the place at which fuel ends does not depend on what the interpreter did before', async () => {
    const edge = `state = { n: 0 }\nevery('t', 10, () => { state.n += 1; for (let i = 0; i < 2 ** state.n; i++) [{}] })`
    const spent = async (text: string) =>
      JSON.stringify((await play(text)).simulation.snapshot().nodes[0]?.state.context)
    const first = await spent(`${edge}//a`)
    await play(atStart(`const all = []; for (;;) all.push('x'.repeat(99999))`))
    expect(first).toContain(halted.fuel)
    expect(await spent(`${edge}//b`)).toBe(first)
  })

  test('work is counted alike on every machine: in version 1 of the interface this number may fall, and never rise', async () => {
    const { simulation } = await play(`on('start', () => { state.sorted = [3, 1, 2].sort() })`)
    expect(simulation.snapshot().nodes[0]?.state.context).toMatchObject({ spent: { fuel: 7744 } })
  })
})

test('the only clock is the node’s own, however it is asked for', async () => {
  const ways =
    'Date.now(), +new Date(), +new (new Date().constructor)(), new Date(0).getTimezoneOffset(), typeof performance'
  const { notes } = await play(`every('t', 600, () => note([${ways}]))`, {
    nodes: [{ id: 'n1', clock: { offsetMs: 5 } }],
  })
  expect(notes).toEqual(['605,605,605,0,undefined'])
})

test('whatever it says and keeps can be shown: no control characters, no endless lines, no objects without a text', async () => {
  const program = `
    const evil = '<img src=x onerror=alert(1)>\\0\\u202e\\ud800\\n'.repeat(50)
    const mute = { toString: 1, valueOf: 1 }
    state = { role: evil, term: mute, [evil]: [evil, mute], log: [{ id: 'x', key: mute, value: mute }, { id: '__proto__' }] }
    holds('log')
    setting('s', 1, evil)
    serve('read', (request) => { note(evil); reply(request, [evil, mute]) })
    every('t', 900, () => { throw new Error(evil) })`
  const { protocol, trace, notes, mistakes } = await play(program, {
    workload: [{ atMs: 1, op: 'read', key: 'x' }],
  })
  const run = Run.create(scenarioOf(program), protocol)
  run.timeline.advanceTo(run.plan.endsAt)
  const server = (await play(program, { endMs: 10 })).simulation.snapshot().nodes[0]?.state
  const labels = trace.flatMap((each) => (each.kind === 'send' ? [protocol.label(each.message)] : []))
  const shown = [
    notes,
    mistakes,
    labels,
    protocol.knobs,
    server && [protocol.view(server), protocol.visuals?.(server), protocol.replica(server)],
  ]
  const texts: string[] = []
  JSON.stringify(shown, (_key, value: unknown) => (typeof value === 'string' && texts.push(value), value))
  expect(texts.filter((text) => text.includes('<img')).length).toBeGreaterThan(5)
  expect(texts.filter((text) => text !== toXmlSafeText(text) || text.includes('\n') || text.length > 310)).toEqual([])
})
