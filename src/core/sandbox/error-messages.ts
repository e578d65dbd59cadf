import { inputLimits } from '../engine/input-limits.ts'
import { toXmlSafeText } from '../engine/xml-safe-text.ts'
import { limits } from './limits.ts'
import type { Halt } from './quickjs-vm.ts'

/** What is said of a program's mistakes, and how what it says itself is made fit to be shown. */

/** One line that a picture can hold. */
export function legible(text: string, longest: number = inputLimits.lineChars): string {
  const cut = text.length > longest ? `${text.slice(0, longest - 1)}…` : text
  return toXmlSafeText(cut).replaceAll(/[\t\n\r]/g, ' ')
}

export const halted: Readonly<Record<Halt, string>> = {
  fuel: 'it takes too long over one event, as an endless loop would',
  memory: `it needs more than ${limits.memoryBytes / 1024 / 1024} MB of memory`,
  stack: 'its calls, or its data, go too deep, as a function does that calls itself for ever',
}

const dataKb = limits.dataLength / 1024

export const tooMuch = {
  fuel: 'it has used up its share of the computing that one run may take',
  acts: (share: number) =>
    `it has used up its ${share} events and messages of one run, as happens when servers answer each other for ever or a timer runs too often`,
  data: `state and disk hold more than ${dataKb} KB`,
  said: `it says more than ${dataKb} KB at once`,
  depth: `its data has more than ${limits.depth} lists or objects inside each other`,
  names: `it declares more than ${limits.names} things of one kind`,
}

export const garbled = 'it has changed or thrown something so that its answer cannot be read'

export const badName = (name: string): string =>
  `'${legible(name, limits.nameLength)}' cannot be a name here: take another word, of at most ${limits.nameLength} characters`

/** The interpreter's words where ours help more. */
const better: readonly (readonly [RegExp, string])[] = [
  [/^RangeError: Maximum call stack|^\w+Error: stack overflow/, halted.stack],
  [/^InternalError: out of memory/, halted.memory],
  [/^TypeError: circular reference/, 'state, disk and messages are plain data: nothing in them may hold itself'],
  [/^ReferenceError: console is not/, "there is no console here: note('…') tells something in the run"],
  [
    /^ReferenceError: set(Timeout|Interval) is not/,
    'time passes by timers here: use every(…), or timer(…) and start(…)',
  ],
  [/^ReferenceError: (fetch|XMLHttpRequest|WebSocket) is not/, 'there is no network here but send(…)'],
]

export const inWords = (thrown: string): string =>
  better.find(([pattern]) => pattern.test(thrown))?.[1] ?? legible(thrown).replace(/[.\s]+$/, '')

/** `const state = …` would be another one, which nobody keeps. `line`: the text of the line that could not be read. */
export const unreadable = (thrown: string, line: string): string =>
  /redefinition|redeclaration/.test(thrown) && /\b(const|let|var)\s+(state|disk)\b/.test(line)
    ? '`state` and `disk` are there already: write `state = …`, without const or let'
    : inWords(thrown)
