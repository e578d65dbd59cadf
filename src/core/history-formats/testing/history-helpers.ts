import { checkHistory } from '../../checkers/check-history.ts'
import type { Call, History } from '../../checkers/history.ts'
import type { HistoryOptions } from '../build-history.ts'
import { HistoryError } from '../error.ts'
import { readHistories } from '../read-history.ts'

export const readSingleHistory = (text: string, options: HistoryOptions = {}): History => {
  const [first, ...rest] = readHistories(text, 'mine', options)
  if (!first || rest.length > 0) throw new Error(`expected one history, found ${rest.length + 1}`)
  return first.history
}

export const getParseError = (text: string, options: HistoryOptions = {}): string => {
  try {
    return `none: ${JSON.stringify(readSingleHistory(text, options))}`
  } catch (error) {
    return error instanceof HistoryError ? error.message : `no HistoryError: ${String(error)}`
  }
}

export const summarizeCall = ({ process, does, key, input, output, outcome }: Call) => [
  process,
  does,
  key,
  input,
  output,
  outcome,
]

/** Builds a sequential EDN history from strings such as `write 1`, `read nil -> 1` or `1 write 2 -> :fail`. */
export function sequentialEdn(...operations: readonly string[]): string {
  return operations
    .map((operation) => {
      const [, process = '0', f, input, output = input] = /^(?:(\d+) )?(\S+) (.*?)(?: -> (.*))?$/.exec(operation) ?? []
      const [type, value] = output === ':fail' || output === ':info' ? [output, input] : [':ok', output]
      const event = (kind: string, text = 'nil') => `{:process ${process}, :type ${kind}, :f :${f}, :value ${text}}`
      return `${event(':invoke', input)}\n${event(type, value)}`
    })
    .join('\n')
}

/** Parses and checks a text that contains one history, as the CLI and the UI do. */
export function checkHistoryText(text: string, options: HistoryOptions = {}) {
  const [first, ...rest] = readHistories(text, 'mine', options)
  if (!first || rest.length > 0) throw new Error(`expected one history, found ${rest.length + 1}`)
  const { history, assumed, notes = [] } = first
  const checkOptions = { isInitialAssumed: assumed.initial === true, isModelAssumed: assumed.model !== undefined }
  return { ...checkHistory(history, checkOptions), model: history.model, notes }
}
