import { inputLimits } from '../engine/input-limits.ts'
import { toXmlSafeText } from '../engine/xml-safe-text.ts'
import { sandboxLimits } from './limits.ts'
import type { VmHaltReason } from './quickjs-vm.ts'

/** Truncates text from a program and reduces it to one line that is safe in SVG. */
export function truncateToSafeLine(text: string, maxLength: number = inputLimits.lineChars): string {
  const truncated = text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text
  return toXmlSafeText(truncated).replaceAll(/[\t\n\r]/g, ' ')
}

export const vmHaltMessages: Readonly<Record<VmHaltReason, string>> = {
  fuel: 'it takes too long over one event, as an endless loop would',
  memory: `it needs more than ${sandboxLimits.memoryBytes / 1024 / 1024} MB of memory`,
  stack: 'its calls, or its data, go too deep, as a function does that calls itself for ever',
}

const dataKb = sandboxLimits.dataLength / 1024

export const sandboxLimitMessages = {
  fuel: 'it has used up its share of the computing that one run may take',
  actions: (share: number) =>
    `it has used up its ${share} events and messages of one run, as happens when servers answer each other for ever or a timer runs too often`,
  data: `state and disk hold more than ${dataKb} KB`,
  effects: `it says more than ${dataKb} KB at once`,
  depth: `its data has more than ${sandboxLimits.depth} lists or objects inside each other`,
  names: `it declares more than ${sandboxLimits.names} things of one kind`,
}

export const UNREADABLE_OUTPUT_ERROR = 'it has changed or thrown something so that its answer cannot be read'

export const formatInvalidNameError = (name: string): string =>
  `'${truncateToSafeLine(name, sandboxLimits.nameLength)}' cannot be a name here: take another word, of at most ${sandboxLimits.nameLength} characters`

const friendlyMessages: readonly (readonly [RegExp, string])[] = [
  [/^RangeError: Maximum call stack|^\w+Error: stack overflow/, vmHaltMessages.stack],
  [/^InternalError: out of memory/, vmHaltMessages.memory],
  [/^TypeError: circular reference/, 'state, disk and messages are plain data: nothing in them may hold itself'],
  [/^ReferenceError: console is not/, "there is no console here: note('…') tells something in the run"],
  [
    /^ReferenceError: set(Timeout|Interval) is not/,
    'time passes by timers here: use every(…), or timer(…) and start(…)',
  ],
  [/^ReferenceError: (fetch|XMLHttpRequest|WebSocket) is not/, 'there is no network here but send(…)'],
]

export const formatProgramError = (thrown: string): string =>
  friendlyMessages.find(([pattern]) => pattern.test(thrown))?.[1] ?? truncateToSafeLine(thrown).replace(/[.\s]+$/, '')

/** Formats a compile error in the source text `line`, with a hint if it redeclares `state` or `disk`. */
export const formatCompileError = (thrown: string, line: string): string =>
  /redefinition|redeclaration/.test(thrown) && /\b(const|let|var)\s+(state|disk)\b/.test(line)
    ? '`state` and `disk` are there already: write `state = …`, without const or let'
    : formatProgramError(thrown)
