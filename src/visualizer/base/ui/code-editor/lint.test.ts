import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { codingChallenges } from '#challenges/levels/registry.ts'
import { lintProgram, getSendCallStartLines } from './lint.ts'

const flaggedLines = (...lines: readonly string[]) => lintProgram(lines.join('\n')).map(({ line }) => line)

describe('lintProgram', () => {
  it('warns about a message type with no handler', () => {
    expect(flaggedLines("on('news', () => {})", "serve('x', () => send(peers, 'nwes'))")).toEqual([2])
    expect(flaggedLines("on('news', () => {})", "serve('x', () => send(peers, 'news'))")).toEqual([])
  })

  it('does not warn if handler names are computed', () => {
    expect(flaggedLines("for (const name of ['a']) on(name, () => send(peers, 'a'))")).toEqual([])
  })

  it.each(['count++', '--count', 'count += 1', 'count.all[me] = 1', 'count.push(1)'])(
    'warns about a top-level variable that a handler mutates with %s',
    (change) => {
      expect(flaggedLines('', 'let count = 0', `serve('x', () => { ${change} })`)).toEqual([2])
    },
  )

  it('ignores a top-level variable that is only read, set at the top level or shadowed', () => {
    expect(flaggedLines('let ms = 1', 'ms += 1', "serve('x', () => { state.a[ms] = ms })")).toEqual([])
    expect(flaggedLines('let i = 0', "serve('x', () => { for (let i = 0; i < 3; i++); })")).toEqual([])
  })

  it.each(['(request) => reply(request, request.text)', '({ vaule }) => {}', 'function (r) { r.text.length }'])(
    'warns about an unknown request field in %s',
    (handler) => expect(flaggedLines('', `serve('echo', ${handler})`)).toEqual([2]),
  )

  it('warns about a message field that is never sent, and lists the sent fields', () => {
    const sender = "serve('x', (r) => send(peers, 'news', { value: r.value, me }))"
    expect(lintProgram(`${sender}\non('news', (m) => { disk.known[m.id] = m.value })`)).toMatchObject([
      { line: 2, text: expect.stringMatching(/“id”.* value and me$/) },
    ])
    expect(flaggedLines(sender, "on('news', ({ value, me: sender, id = 1, type, ...rest }) => {})")).toEqual([])
  })

  it.each(['r', '{ ...r }', '{ [r.key]: 1 }', "{ 'id': 1 }"])(
    'does not check fields if the payload is %s',
    (fields) => {
      expect(flaggedLines(`serve('x', (r) => send(peers, 'news', ${fields}))`, "on('news', (m) => m.id)")).toEqual([])
    },
  )

  it('ignores a field that the handler adds, and a shadowed parameter', () => {
    expect(flaggedLines("serve('x', (r) => { r.term = 1; note(r.term) })")).toEqual([])
    expect(flaggedLines("serve('x', (r) => disk.log.map((r) => r.term))")).toEqual([])
  })

  it('warns about a message field named type', () => {
    expect(flaggedLines("on('a', () => {})", "on('start', () => send(peers, 'a', { type: 1 }))")).toEqual([2])
  })

  it("reports nothing for the challenges' starters and solutions", () => {
    const folder = new URL('../../../../challenges/levels/', import.meta.url)
    const programs = readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => /(?:starter|solution|right-.*)\.js$/.test(name))
      .map((name) => readFileSync(new URL(name, folder), 'utf8'))
    expect(programs.length).toBeGreaterThan(2 * codingChallenges.length)
    expect(programs.flatMap(lintProgram)).toEqual([])
  })
})

it('getCallStartLines maps each line of a multi-line call to its first line', () => {
  expect([...getSendCallStartLines("\nsend(peers, 'a', {\n  b: 1,\n})")]).toEqual([2, 3, 4].map((line) => [line, 2]))
})
