/**
 * Which loop it is that does not end. The interpreter knows only the line of the last call, so the event is played again with a copy of
 * the program in which each loop counts its turns. The copy is made by a pattern and may be wrong: it decides nothing but that line.
 */

/** The name under which the copy finds the counter. */
export const TURN = '$turn'

const heads = /\bwhile\s{0,9}\(|\bfor\s{0,9}\([^;\n]{0,200};(\s{0,9};)?|\bfor\s{0,9}\([^;\n]{0,200}\)\s{0,9}\{/g

/** The same lines, with a count in the condition of each loop, or at the start of its body. */
export const withCounters = (text: string): string =>
  text
    .split('\n')
    .map((line, i) =>
      line.replaceAll(heads, (head: string, noCondition?: string) => {
        const count = `${TURN}(${i + 1})`
        if (noCondition !== undefined) return `${head.slice(0, -1)}${count};`
        return head.endsWith('{') ? `${head}${count};` : `${head}${count},`
      }),
    )
    .join('\n')

export type Turns = ReadonlyMap<unknown, unknown>

/** Of the loops that still turned between two moments, the one that began first: those inside it turn only because it does. */
export const endlessAmong = (earlier: Turns, later: Turns): unknown =>
  [...later].find(([line, turns]) => earlier.has(line) && earlier.get(line) !== turns)?.[0]
