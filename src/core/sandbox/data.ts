import { isLarge, Refusal, type Before, type Data, type Fields } from './guest-output.ts'
import { limits } from './limits.ts'
import { Recent } from './bounded-cache.ts'
import { garbled, tooMuch } from './error-messages.ts'

/** `state` and `disk` between events: data for the page, and beside it the text that the interpreter is given. */

export interface Written extends Before {
  /** The names of the large fields. */
  readonly large: readonly string[]
  /** As JSON: the data, with 0 for each large field; a comma; and the names of those. */
  readonly brief: string
  /** These stand for the brief, and for each large field, where an event is looked up: no others have the same. */
  readonly briefSerial: number
  readonly largeSerials: readonly number[]
  /** Of all names and values. */
  readonly length: number
}
const serials = new Recent<number>(4 * 1024 * 1024)
let lastSerial = 0
const serialOf = (text: string): number => serials.get(text) ?? serials.keep(text, ++lastSerial, text.length + 100)

const written = new WeakMap<Data, Written>()

function write(data: Data, texts: ReadonlyMap<string, string>): Written {
  const large: string[] = []
  const largeSerials: number[] = []
  let [small, length] = ['', 1]
  for (const [name, text] of texts) {
    const quoted = JSON.stringify(name)
    small += `${small && ','}${quoted}:${isLarge(text) ? 0 : text}`
    length += quoted.length + text.length + 2
    if (!isLarge(text)) continue
    large.push(name)
    largeSerials.push(serialOf(text))
  }
  const brief = `{${small}},${JSON.stringify(large)}`
  const briefSerial = serialOf(brief)
  const made = { data, texts, large, brief, briefSerial, largeSerials, length: Math.max(2, length) }
  written.set(data, made)
  return made
}

/** Stands for what the top of the program makes. */
const FIRST: Written = {
  data: undefined,
  texts: new Map(),
  large: [],
  brief: 'null,[]',
  briefSerial: 0,
  largeSerials: [],
  length: 0,
}

export const writtenOf = (data: Data | undefined): Written =>
  data === undefined
    ? FIRST
    : (written.get(data) ??
      write(data, new Map(Object.entries(data).map(([name, each]) => [name, JSON.stringify(each)]))))

/** The same object as before where nothing has changed, and so is each field. Throws a `Refusal`. */
function after(before: Data | undefined, { names, changed }: Fields): Data {
  const old = writtenOf(before).texts
  if (before && changed.size === 0 && old.size === names.length) return before
  const texts = new Map<string, string>()
  const fields = names.map((name) => {
    const field = changed.get(name)
    const text = field?.text ?? old.get(name)
    if (text === undefined) throw new Refusal(garbled)
    texts.set(name, text)
    return [name, field ? field.value : before?.[name]] as const
  })
  const data = Object.fromEntries(fields)
  write(data, texts)
  return data
}

export interface Memory {
  readonly state?: Data | undefined
  readonly disk?: Data | undefined
}

/** Throws a `Refusal`. */
export function memoryAfter(before: Memory, changed: Readonly<Record<keyof Memory, Fields>>) {
  const [state, disk] = [after(before.state, changed.state), after(before.disk, changed.disk)]
  if (writtenOf(state).length + writtenOf(disk).length > limits.dataLength) throw new Refusal(tooMuch.data)
  return { state, disk }
}
