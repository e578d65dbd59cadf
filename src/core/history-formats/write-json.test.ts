import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { opKindsByModel, modelNames, type Call, type History } from '../checkers/history.ts'
import type { Value } from '../engine/protocol.ts'
import { models } from './models.ts'
import { readHistories } from './read.ts'
import { writeJson } from './write-json.ts'

const value: fc.Arbitrary<Value> = fc.oneof(fc.constant(null), fc.integer(), fc.string(), fc.boolean())
const key = fc.string()
const rows = fc.constantFrom<Value>(null, [])
const predicate = fc.constantFrom<Value[]>(true, ['=', 'a'], ['mod', 3, 0], ['>', 4])

const toldOr = (told: Readonly<Record<string, Value | undefined>>, does: string, other: Value): Value => {
  const known = told[does]
  return known === undefined ? other : known
}

/** Any history that could be read: as many clients as calls, so that none asks twice at once. */
const history = (isTimed: boolean): fc.Arbitrary<History> =>
  fc.constantFrom(...modelNames).chain((model) => {
    const names = fc.constantFrom(...(models[model].steps ?? []), 'read' as const)
    const step = names.chain((name): fc.Arbitrary<Value> =>
      name === 'select'
        ? fc.tuple(fc.constant(name), predicate, rows)
        : fc.tuple(fc.constant(name), key, name === 'read' && model === 'list-append' ? fc.array(value) : value),
    )
    const steps = fc.array(step)
    const draft = fc.record({
      does: fc.constantFrom(...opKindsByModel[model]),
      key,
      outcome: fc.constantFrom('ok' as const, 'failed' as const, 'unknown' as const),
      pair: fc.tuple(value, value),
      input: value,
      output: value,
      steps,
      hasAnswer: fc.boolean(),
      matched: fc.boolean(),
      lengthMs: fc.integer({ min: 1, max: 9 }),
    })
    const callAt = (each: typeof draft extends fc.Arbitrary<infer T> ? T : never, i: number): Call => {
      const { does, outcome, lengthMs } = each
      const start = i * 100
      const known = outcome !== 'unknown'
      const end = known ? start + lengthMs : Infinity
      // Other kinds of value than these are refused.
      const kinds: Partial<Record<string, Partial<Record<string, Value>>>> = {
        set: { read: [each.output] },
        broadcast: { read: [each.output] },
        counter: { add: lengthMs, read: lengthMs },
        kv: { write: String(each.input), read: String(each.output) },
      }
      const kind = kinds[model.replace(/^(?:g|pn)-/, '')]
      const input = {
        add: kind?.['add'],
        write: kind?.['write'],
        append: kind?.['write'],
        cas: each.pair,
        txn: each.steps,
        read: null,
        dequeue: null,
      }
      const output = { cas: each.matched, txn: each.hasAnswer ? each.steps : null, read: kind?.['read'] }
      return {
        id: `op ${i}`,
        process: `c${i}`,
        does,
        key: each.key,
        input: toldOr(input, does, each.input),
        output: outcome === 'ok' ? toldOr(output, does, each.output) : null,
        outcome,
        start,
        end,
        when: isTimed
          ? { unit: 'us', start: start * 7, ...(known && { end: end * 7 }) }
          : { unit: 'line', start: start + 5, ...(known && { end: end + 5 }) },
      }
    }
    const initial =
      model === 'multi-register'
        ? fc.array(fc.tuple(key, value)).map((pairs): History['initial'] => ({ value: pairs }))
        : fc.oneof(
            fc.constant('any' as const),
            value.filter((each) => each !== 'any').map((each) => ({ value: each })),
          )
    return fc.record({
      model: fc.constant(model),
      initial,
      calls: fc.array(draft).map((drafts) => drafts.map(callAt)),
      faults: fc.array(fc.record({ text: fc.string(), from: fc.nat(), to: fc.oneof(fc.constant(Infinity), fc.nat()) })),
    })
  })

describe('what is exported is read as the same', () => {
  test.each([true, false])('with times: %s', (isTimed) => {
    fc.assert(
      fc.property(
        history(isTimed).filter(({ calls }) => isTimed || calls.length > 0),
        fc.string(),
        (each, id) => {
          const histories = readHistories(writeJson(each, id), 'mine.jsonl')
          expect(histories.map((named) => ({ ...named, notes: undefined }))).toEqual([
            { id, history: each, assumed: {} },
          ])
        },
      ),
    )
  })
})
