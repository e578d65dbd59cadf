/**
 * Locates an infinite loop. QuickJS knows only the line of the last call, so the event is replayed on a copy of the
 * program that counts loop iterations. The copy is made with a regular expression and may be wrong, but it affects only
 * the reported line.
 */

export const LOOP_COUNTER_NAME = '$turn'

const loopHeads = /\bwhile\s{0,9}\(|\bfor\s{0,9}\([^;\n]{0,200};(\s{0,9};)?|\bfor\s{0,9}\([^;\n]{0,200}\)\s{0,9}\{/g

/** Inserts a counter call into each loop's condition or body, preserving line numbers. */
export const addLoopCounters = (text: string): string =>
  text
    .split('\n')
    .map((line, i) =>
      line.replaceAll(loopHeads, (head: string, noCondition?: string) => {
        const count = `${LOOP_COUNTER_NAME}(${i + 1})`
        if (noCondition !== undefined) return `${head.slice(0, -1)}${count};`
        return head.endsWith('{') ? `${head}${count};` : `${head}${count},`
      }),
    )
    .join('\n')

export type LoopIterationsByLine = ReadonlyMap<unknown, unknown>

/** Returns the line of the outermost loop whose iteration count grew between two samples. */
export const findInfiniteLoop = (earlier: LoopIterationsByLine, later: LoopIterationsByLine): unknown =>
  [...later].find(([line, count]) => earlier.has(line) && earlier.get(line) !== count)?.[0]
