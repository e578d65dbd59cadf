// @module-tag slow
import { describe, expect, test } from 'vitest'
import { buildRealRunReport, formatRealRunReport } from './report.ts'
import { recordTestRun } from './testing/test-run.ts'

type Settings = Omit<Parameters<typeof recordTestRun>[0], 'command'>

/** Runs a node whose handler is `code`. The handler can use `ok`, `error`, `send` and the object `state`. */
async function runHandler(code: string, settings: Settings, onInit = 'ok()') {
  const program = `const state = {}
    require('node:readline').createInterface(process.stdin).on('line', (line) => {
      const { id, src, dest: self, body } = JSON.parse(line)
      const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }))
      const ok = (fields) => send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, ...fields })
      const error = (code) => ok({ type: 'error', code })
      if (id === undefined) process.exit(1)
      if (body.type === 'init') { ${onInit} } else { ${code} }
    })`
  const run = await recordTestRun({ nodes: 1, ...settings, command: [process.execPath, '-e', program] })
  expect(run.failure).toBeUndefined()
  const report = buildRealRunReport(run)
  return { ...report, text: formatRealRunReport(run, report).join('\n') }
}

describe.concurrent('as in Maelstrom', () => {
  test('a message between servers has an id and any type, and a response arrives during init', async () => {
    const onInit = `if (self === 'n1') ok(); else { state.finishInit = ok; send('n1', { type: 7, msg_id: 1 }) }`
    const code = `if (body.in_reply_to) state.finishInit(); else ok({ echo: body.echo })`
    expect(await runHandler(code, { workload: 'echo', nodes: 2 }, onInit)).toMatchObject({ holds: true })
  })

  test('a service ignores a message of an unknown type, and the report warns once', async () => {
    const code = `if (src === 'lin-kv') process.exit(1); send('lin-kv', { type: 'error', code: 10 }); ok({ echo: body.echo })`
    const warnings = [expect.stringMatching(/^The services ignored \d+ messages .* “error”, from n0 to lin-kv/)]
    expect(await runHandler(code, { workload: 'echo' })).toMatchObject({ holds: true, warnings })
  })

  test('an echo response without the payload is a violation', async () => {
    const code = 'ok(body.msg_id === 2 ? {} : { echo: body.echo })'
    expect(await runHandler(code, { workload: 'echo' })).toMatchObject({ holds: false })
  })

  test.each([
    ['all', true],
    ['half', false],
  ])('an add with an unknown outcome of which %s counts gives %s', async (part, holds) => {
    const code = `state.sum ??= 0
      if (body.type === 'read') return ok({ value: state.sum })
      if (state.hasFailed || body.delta < 2) { state.sum += body.delta; return ok() }
      state.hasFailed = true; state.sum += ${part === 'all' ? 'body.delta' : 'body.delta >> 1'}; error(13)`
    expect(await runHandler(code, { workload: 'g-counter' })).toMatchObject({ holds })
  })

  test('an add that counts despite a definite error is named as the cause of the violation', async () => {
    const code = `state.sum = (state.sum ?? 0) + (body.delta ?? 0); body.delta > 2 ? error(22) : ok({ value: state.sum })`
    const why = expect.stringContaining('although its client got a definite error')
    expect(await runHandler(code, { workload: 'g-counter' })).toMatchObject({ holds: false, why })
  })

  test('a read must not return a value twice', async () => {
    const code = `state.set ??= []
      if (body.type === 'read') return ok({ value: state.set })
      state.set.push(body.element, body.element); ok()`
    const why = expect.stringContaining('more than once')
    expect(await runHandler(code, { workload: 'g-set' })).toMatchObject({ holds: false, why })
  })

  test.each([
    [0, 'read-committed', true, 'assumes that a read of 0 means a missing key'],
    [-1, 'strict-serializable', true, 'Maelstrom accepts such a read'],
    [null, 'read-atomic', true, 'this isolation level forbids'],
    [999, 'read-committed', false, 'Garbage read'],
  ] as const)(
    'a transaction that reads %s from a missing key under %s gives %s',
    async (missing, isolation, holds, why) => {
      const code = `ok({ txn: body.txn.map(([f, key, value]) => [f, key, f === 'w' ? (state[key] = value) : state[key] ?? ${missing}]) })`
      const script = [{ atMs: 0, do: 'op', client: 'c1', op: 'txn', value: [['r', 'k90', null]] }] as const
      const knobs = { clientTimeoutMs: 50_000, isolation }
      const report = await runHandler(code, { workload: 'txn-rw-register', script, knobs })
      expect(report).toMatchObject({ holds, why: expect.stringContaining(why) })
    },
  )

  test('scripted requests without a key, or with a number as the key, access the key that the program gets', async () => {
    const code = `if (body.type === 'read') return ok({ value: state[body.key] ?? null })
      if (body.type === 'cas') return error(11)
      state[body.key] = body.value; ok()`
    const request = { atMs: 1, do: 'op', client: 'c1' } as const
    const script = [{ key: 'k0' }, {}, { key: '0' }].flatMap((key, i) => [
      { ...request, op: 'write', value: 100 + i, ...key },
      { ...request, op: 'read', key: 'k0' },
    ])
    expect(await runHandler(code, { workload: 'lin-kv', script })).toMatchObject({ holds: true })
  })

  test('a value that was read must not disappear, even if it was not acknowledged', async () => {
    const code = `state.set ??= []
      if (body.type === 'read') { ok({ value: state.set }); state.set = state.set.filter(Boolean); return }
      state.set.push(body.element); body.element === 0 ? error(13) : ok()`
    const why = expect.stringContaining('although it was not acknowledged')
    expect(await runHandler(code, { workload: 'g-set' })).toMatchObject({ holds: false, why })
  })

  test('--lenient ignores a read of null, and the report separates failed comparisons from successes', async () => {
    const code = `body.type === 'cas' ? error(22) : ok({ value: null })`
    const knobs = { clientTimeoutMs: 50_000, lenient: true }
    const [strict, lenient] = await Promise.all([
      runHandler(code, { workload: 'lin-kv' }),
      runHandler(code, { workload: 'lin-kv', knobs }),
    ])
    expect([strict.holds, lenient.holds]).toEqual([false, null])
    expect(strict.text).toMatch(/cas +0 ok, \d+ did not match, 0 failed/)
  })
})

test.concurrent('a read just after the last update does not replace the final read', async () => {
  // The node answers the 30 generated requests, and rejects the final read.
  const code = `state.sum = (state.sum ?? 0) + (body.delta ?? 0); body.msg_id > 30 ? error(11) : ok({ value: state.sum })`
  const why = expect.stringContaining('n0 has not answered a final read')
  const report = await runHandler(code, {
    workload: 'g-counter',
    durationMs: 1000,
    requestsPerSecond: 30,
    recoveryMs: 300,
  })
  expect(report).toMatchObject({ holds: null, why })
})

test.concurrent('the report warns of a request that never succeeded, and of a fault that matched no message', async () => {
  const code = `if (body.type === 'cas') return error(10)
    if (body.type === 'write') state[body.key] = body.value
    ok({ value: state[body.key] ?? null })`
  const script = [{ atMs: 1, do: 'drop', from: 'n0', to: 'c1', type: 'prepare' }] as const
  expect(await runHandler(code, { workload: 'lin-kv', script })).toMatchObject({
    holds: true,
    warnings: [expect.stringContaining('“prepare”'), expect.stringContaining('No cas request succeeded')],
  })
})

describe.concurrent('a program that stores nothing', () => {
  const respond = (read: string) =>
    `ok({ txn: body.txn.map(([f, key, value]) => [f, key, f === 'r' ? ${read} : (own[key] = value)]) })`

  test.each([
    ['txn-rw-register', 'read-uncommitted', '987654', false, 'Garbage read'],
    ['txn-list-append', 'read-uncommitted', '[987654]', false, 'Garbage read'],
    // Only a read of the transaction's own write is invented.
    ['txn-rw-register', 'read-committed', '(key in own ? 987654 : null)', false, 'Garbage read'],
    ['txn-rw-register', 'read-committed', 'own[key] ?? null', null, 'another transaction wrote'],
    ['txn-rw-register', 'read-uncommitted', '0', null, 'another transaction wrote'],
    ['txn-list-append', 'read-committed', 'null', null, 'another transaction wrote'],
  ] as const)('in %s under %s, with reads of %s, gives %s', async (workload, isolation, read, holds, why) => {
    const knobs = { clientTimeoutMs: 50_000, isolation }
    const report = await runHandler(`const own = {}; ${respond(read)}`, { workload, knobs })
    expect(report).toMatchObject({ holds, why: expect.stringContaining(why) })
  })

  test.each([
    ['g-counter', 'ok({ value: 0 })', { op: 'add', value: 0 }, 'Every read has returned 0'],
    ['unique-ids', 'ok({ id: 1 })', { op: 'generate' }, 'Only one ID'],
  ] as const)('is undecided if a run of %s cannot show that', async (workload, code, request, why) => {
    const script = [{ atMs: 0, do: 'op', client: 'c1', ...request }] as const
    const report = await runHandler(code, { workload, script, requestsPerSecond: 0 })
    expect(report).toMatchObject({ holds: null, why: expect.stringContaining(why) })
  })
})

test.concurrent.each([
  ['g-set', 'state.value = [...(state.value ?? []), body.element]', '[987654]', 'no client had submitted'],
  ['pn-counter', 'state.value = (state.value ?? 0) + body.delta', '987654', 'allow only a count from'],
] as const)('in %s, an invented value in an early read is a violation', async (workload, update, invented, why) => {
  const code = `if (body.type !== 'read') { ${update}; return ok() }
    ok({ value: state.hasRead ? state.value : ${invented} }); state.hasRead = true`
  expect(await runHandler(code, { workload })).toMatchObject({ holds: false, why: expect.stringContaining(why) })
})
