import { expect, test } from 'vitest'
import { quoteCrashLog } from './failure.ts'

const repeat = (...lines: string[]) => Array.from({ length: 30 }, () => lines).flat()
const goFrames = repeat('main.handle(0x1)', '\t/app/main.go:12 +0x1d')

test.each([
  ['Go', ['panic: assignment to entry in nil map'], ['', 'goroutine 7 [running]:', ...goFrames]],
  ['Go’s runtime', ['fatal error: concurrent map writes'], repeat('', 'goroutine 9 [select]:', ...goFrames)],
  ['Java', ['Exception in thread "main" java.lang.NullPointerException'], repeat('\tat Node.run(Node.java:8)')],
  ['Java’s cause', ['Caused by: java.io.IOException: closed'], repeat('\tat Node.run(Node.java:8)')],
  ['Node', ['TypeError: ids is not iterable'], [...repeat('    at handle (node.js:3:9)'), '', 'Node.js v22.1.0']],
  ['Python', ["KeyError: 'msg_id'"], repeat('Waiting for other threads')],
  ['Rust', ["thread 'main' panicked at src/main.rs:4:5:", 'no topology'], ['stack backtrace:', ...repeat('  0: main')]],
  ['another language', ['** (crash) no match'], repeat('    lib/node.ex:7')],
])('the quote of a crash in %s has the cause and the last line, and is short', (_language, cause, trace) => {
  const quote = quoteCrashLog([...repeat('Received a message'), ...cause, ...trace])
  expect(quote.slice(0, cause.length)).toEqual(cause)
  expect(quote.at(-1)).toBe(trace.at(-1))
  expect(quote).toContain('…')
  expect(quote.length).toBeLessThan(20)
})

test('the cause is quoted before the stacks of any number of goroutines', () => {
  const stacks = Array.from({ length: 1000 }, () => goFrames).flat()
  expect(quoteCrashLog(['fatal error: concurrent map writes', ...stacks])[0]).toMatch(/^fatal error/)
})

test('a short log is quoted in full', () => {
  expect(quoteCrashLog(['Starting', 'No such file'])).toEqual(['Starting', 'No such file'])
})
