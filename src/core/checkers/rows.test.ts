import { describe, expect, test } from 'vitest'
import type { Value } from '../engine/protocol.ts'
import { historyOf } from './run-to-history.ts'
import { idsNameOneRow } from './rows.ts'
import { Story, storyProtocol } from './testing/story.ts'

/** What clients are told of rows whose ids the service chooses. */

const protocol = {
  ...storyProtocol,
  operations: [
    ...storyProtocol.operations,
    { op: 'insert', label: 'Insert', by: 'client', takes: ['value'], semantics: 'write' } as const,
  ],
}

class Table extends Story {
  #ms = 0

  constructor() {
    super(['n1'], protocol)
  }

  /** Without an id: nobody answered. */
  inserts(client: string, id: string | undefined, value: Value = client): this {
    const from = ++this.#ms
    const told = id === undefined ? ({ outcome: 'unknown' } as const) : {}
    this.asks({
      id: `w${from}`,
      client,
      op: 'insert' as 'write',
      key: id,
      value,
      from,
      to: ++this.#ms,
      ...told,
    })
    return this
  }

  reads(client: string, id: string, answer: Value): this {
    const from = ++this.#ms
    this.asks({ id: `r${from}`, client, op: 'read', key: id, from, to: ++this.#ms, answer })
    return this
  }

  get said() {
    const facts = this.facts(100)
    const { holds, at, why } = this.verdict('ids-name-one-row', facts)
    const [twice, views] = ['idsOwnedTwice', 'crossUserViews'].map((id) => this.measure(id, facts))
    return { holds, ...(at !== undefined && { at }), why, twice, views }
  }
}

const whole = { holds: true, why: 'No id was given to two rows.', twice: 0, views: 0 }

test('rows with an id each, looked up by anybody, are in order', () => {
  const table = new Table().inserts('ana', '1').inserts('ben', '2')
  expect(table.reads('ana', '1', 'ana').reads('ana', '2', 'ben').said).toEqual(whole)
})

test('an id that two rows have is broken from the second answer on', () => {
  expect(new Table().inserts('ana', '1').inserts('ben', '1').said).toEqual({
    holds: false,
    at: 4000,
    why: '1 is a row of ana, and since 4 ms one of ben too.',
    twice: 1,
    views: 0,
  })
})

describe('a view of somebody else’s row', () => {
  test('is what its owner gets for its id, and the verdict tells the last one', () => {
    const table = new Table().inserts('ana', '1').inserts('ana', '2').inserts('ben', '1').inserts('ben', '2')
    expect(table.reads('ana', '1', 'ben').reads('ana', '2', 'ben').said).toMatchObject({
      twice: 2,
      views: 2,
      why: '2 is a row of ana, and yet ana was shown one of ben.',
    })
  })

  test('counts also where the other never heard that the row is there', () => {
    expect(new Table().inserts('ana', '1').inserts('ben', undefined).reads('ana', '1', 'ben').said.views).toBe(1)
  })

  test('is none where the row is gone, where it was written anew, and for whoever has no row of that id', () => {
    const table = new Table().inserts('ana', '1').inserts('ben', '1')
    const seen = table.reads('ana', '1', null).reads('ana', '1', 'new').reads('chi', '1', 'ben')
    expect(seen.said).toMatchObject({ twice: 1, views: 0 })
  })
})

test('nothing is said of rows where nobody was told an id', () => {
  const isSaidOf = (table: Table) => idsNameOneRow.concerns?.(table.facts(100))
  expect(isSaidOf(new Table().reads('ana', '1', null).inserts('ana', undefined))).toBe(false)
  expect(isSaidOf(new Table().inserts('ana', '1'))).toBe(true)
})

test('a row whose client had no answer is known by the id under which somebody was shown it', () => {
  const keysOf = (table: Table) =>
    historyOf(table.facts(100).operations, protocol).calls.flatMap(({ does, key }) => (does === 'write' ? [key] : []))
  const twoAlike = new Table().inserts('ana', '1').inserts('ana', undefined)
  expect(keysOf(twoAlike.reads('ben', '1', 'ana'))).toEqual(['1', ''])
  expect(keysOf(twoAlike.reads('ben', '2', 'ana'))).toEqual(['1', '2'])
  expect(twoAlike.verdict('no-ghosts', twoAlike.facts(100)).holds).toBe(true)
})
