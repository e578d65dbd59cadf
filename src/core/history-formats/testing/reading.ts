import { checkHistory } from '../../checkers/check-history.ts'
import type { Call, History } from '../../checkers/history.ts'
import type { Known } from '../assemble.ts'
import { HistoryError } from '../error.ts'
import { readHistories } from '../read.ts'

/** The only history of a text. */
export const read = (text: string, known: Known = {}): History => {
  const [first, ...more] = readHistories(text, 'mine', known)
  if (!first || more.length > 0) throw new Error(`expected one history, found ${more.length + 1}`)
  return first.history
}

/** What is said of a text that makes no sense. */
export const complaint = (text: string, known: Known = {}): string => {
  try {
    return `none: ${JSON.stringify(read(text, known))}`
  } catch (error) {
    return error instanceof HistoryError ? error.message : `no HistoryError: ${String(error)}`
  }
}

export const brief = ({ process, does, key, input, output, outcome }: Call) => [
  process,
  does,
  key,
  input,
  output,
  outcome,
]

/** EDN events for operations that run one after another: `'write 1'`, `'read nil -> 1'`, `'1 write 2 -> :fail'` for process 1. */
export function sequentialEdn(...operations: readonly string[]): string {
  return operations
    .map((operation) => {
      const [, process = '0', f, input, output = input] = /^(?:(\d+) )?(\S+) (.*?)(?: -> (.*))?$/.exec(operation) ?? []
      const [type, value] = output === ':fail' || output === ':info' ? [output, input] : [':ok', output]
      const event = (kind: string, held = 'nil') => `{:process ${process}, :type ${kind}, :f :${f}, :value ${held}}`
      return `${event(':invoke', input)}\n${event(type, value)}`
    })
    .join('\n')
}

/** Reads and checks the only history of a file, as the command line and the page do. */
export function checkText(text: string, known: Known = {}) {
  const [first, ...more] = readHistories(text, 'mine', known)
  if (!first || more.length > 0) throw new Error(`expected one history, found ${more.length + 1}`)
  const { history, assumed, notes = [] } = first
  const options = { isInitialAssumed: assumed.initial === true, isModelAssumed: assumed.model !== undefined }
  return { ...checkHistory(history, options), model: history.model, notes }
}
