import fc from 'fast-check'
import { expect, test } from 'vitest'
import { play } from './testing/play.ts'

/** Data leaves and enters the interpreter in that one's own format, where it can. Nobody may see a difference from JSON. */

const PADDING = `'${'.'.repeat(100)}'`

/** What a message brings, what is kept, and what the next event finds of it in a large field; beside what JSON makes of it inside. */
async function fateOf(expression: string) {
  const { trace, simulation, mistakes } = await play(`const made = () => (${expression})
    on('start', () => {
      state = { kept: [made(), ${PADDING}], json: JSON.stringify([made()]) }
      send(me, 'm', { sent: [made()] })
    })
    on('m', () => {
      const [kept] = state.kept
      state.found = JSON.stringify([kept])
      state.isFound = Object.keys(Object(kept)).every((name) => kept[name] !== undefined)
    })`)
  const { state } = simulation.snapshot().nodes[0]!.state.context as { state: Record<string, unknown[]> }
  const { message } = trace.find((each) => each.kind === 'send')!
  const { sent } = message as unknown as { sent: unknown }
  const json = JSON.parse(String(state['json'])) as unknown
  expect(mistakes).toEqual([])
  expect([sent, state['kept']?.slice(0, 1)]).toEqual([json, json])
  expect(JSON.stringify(sent)).toBe(JSON.stringify(json))
  expect(state).toMatchObject({ found: state['json'], isFound: true })
}

test.each([
  '[NaN, -0, Infinity, 0.5, 2 ** 31, -(2 ** 31), 2 ** 53, undefined, , 1]',
  `({ b: undefined, 7: 1, 2147483647: 2, 2147483648: 3, '-1': 4, '07': 5, '': 6, length: 7, toString: 8, from: 9 })`,
  `({ é: 'é', 日: '日', half: '\\ud800', long: 'ab'.repeat(3000) + '日'.repeat(3000) })`,
  `({ ['__proto__']: { a: 1 } })`,
  `[new Date(0), new String('a'), /a/, new Uint8Array(2), Symbol(), new Error('x'), new Proxy([1], {})]`,
  '({ [Symbol()]: 1, [Symbol.iterator]: 2, get a() { return 3 } })',
  'new (class { a = 1; toJSON() { return 2 } })()',
  'new (class { a = 1; #b = 2 })()',
])('%s', fateOf)

test('whatever JSON can hold comes through', async () => {
  const json = fc.json({ maxDepth: 4, stringUnit: 'grapheme' })
  const passes = (text: string) => fateOf(`JSON.parse(decodeURIComponent("${encodeURIComponent(text)}"))`)
  await fc.assert(fc.asyncProperty(json, passes), { numRuns: 25 })
})

test('a large field is found as it is now, however the last event of the kind left it alone', async () => {
  const { notes } = await play(`state = { list: [${PADDING}] }
    every('grow', 300, () => { state.list.push(1) })
    every('look', 310, () => note(state.list.length))
    every('idle', 20, () => {})`)
  expect(notes).toEqual(['2', '3', '4'])
})

test('one that is written unread is written, though it once held that already', async () => {
  const { notes } = await play(`state = { list: [${PADDING}] }
    every('reset', 200, () => { state.list = [${PADDING}] })
    every('grow', 450, () => note(state.list.push(1)))`)
  expect(notes).toEqual(['2', '2'])
})

test('of two large fields, the one that a handler reads is found as it is now, in `state` and on `disk`', async () => {
  const { notes } = await play(`state = { still: [${PADDING}], list: [${PADDING}] }
    disk = { still: [${PADDING}], list: [${PADDING}] }
    every('state', 300, () => { state.list.push(1) })
    every('disk', 500, () => { disk.list.push(1) })
    every('look', 190, () => note([state.list.length, disk.list.length]))`)
  expect(notes).toEqual(['1,1', '2,1', '2,2', '3,2', '4,2'])
})

test('what is changed deep inside is changed: a field gone, one more, another order', async () => {
  const { notes } = await play(`state = { step: 0, of: { a: 1, b: 2 } }
    const next = [{ a: 1 }, { a: 1, c: [1, 2] }, { c: [1, 2], a: 1 }, { c: [1], a: 1 }, {}]
    every('t', 190, () => { note(JSON.stringify(state.of)); state.of = next[state.step++] })`)
  expect(notes).toEqual(['{"a":1,"b":2}', '{"a":1}', '{"a":1,"c":[1,2]}', '{"c":[1,2],"a":1}', '{"c":[1],"a":1}'])
})
