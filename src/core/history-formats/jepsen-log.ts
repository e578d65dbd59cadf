import { EdnReader } from './edn.ts'
import { entryTypes, isEntryType, isOfNemesis, type Entry, type LeftOut } from './entry.ts'
import { errorAt } from './error.ts'
import { contentOf, functionOf, processOf } from './events.ts'
import { Pairing } from './pairing.ts'
import { foundAt, linesOf, type Source } from './source.ts'

/** What Jepsen's own logger puts before an operation: `jepsen.util - `, `jepsen.print `, `jepsen.util: [ 1350999542 ] `. */
const marker = /jepsen\.(?:util|print)\S*\s+(?:-\s+|\[[^\]]*\]\s+)?/
const markedHead = /(?:\d{1,12}|:[^\s:]+|"[^"]*")\s+:[\w-]+|[^\s,;:"\\()[\]{}]+\s+:(?:invoke|ok|fail|info)\s/y
/** Where no program puts anything before them, a line that begins with a process is an operation, whatever comes then. */
const bareProcess = /^\s*(?:\d{1,12}|"[^"]*")\s+(?=\S)/
const typeWord = /\s:(?:invoke|ok|fail|info)(?=\s|$)/

/**
 * What Jepsen printed as it went: `INFO  jepsen.util - 0	:invoke	:read	nil`, with any logger before it, or none. Whatever else was
 * logged tells of no operation: other programs' lines, and what Jepsen itself found in the end. Throws a `HistoryError`.
 */
export function readJepsenLog(source: Source): ReturnType<Pairing['finish']> & { leftOut?: LeftOut } {
  const pairing = new Pairing('log')
  const isLogged = hasLoggers(source)
  let count = 0
  let first: Source | undefined
  for (const line of linesOf(source)) {
    const at = operationIn(line, isLogged)
    if (at !== undefined) pairing.take(entryOf(line, at))
    else if (line.text.trim() !== '') {
      count++
      first ??= line
    }
  }
  return {
    ...pairing.finish(),
    ...(first && { leftOut: { count, line: first.firstLine, text: first.text.trim() } }),
  }
}

export function hasJepsenLines(source: Source): boolean {
  for (const line of linesOf(source)) if (headOf(line.text)) return true
  return false
}

function hasLoggers(source: Source): boolean {
  for (const line of linesOf(source)) if (headOf(line.text)?.isLogged === true) return true
  return false
}

/** Where an operation begins in a line, if one does. */
function headOf(text: string): { readonly at: number; readonly isLogged: boolean } | undefined {
  const marked = marker.exec(text)
  if (marked) {
    const at = marked.index + marked[0].length
    markedHead.lastIndex = at
    if (markedHead.test(text)) return { at, isLogged: true }
  }
  const before = text.slice(0, Math.max(text.search(typeWord), 0)).trimEnd()
  if (before === '') return undefined
  const at = lastWordIn(before)
  const logger = before.slice(0, at).trimEnd()
  // In a map the type has a name of its own.
  const isProcess = /^(?!:type$)(?:"|:?[^\s,;:"\\()[\]{}]+$)/.test(before.slice(at))
  if (!isProcess || !(logger === '' || /(?:\s-|[:\]])$/.test(logger))) return undefined
  return { at, isLogged: logger !== '' }
}

/** Where it begins, its quotes included. */
function lastWordIn(text: string): number {
  if (!text.endsWith('"')) return Math.max(text.lastIndexOf(' '), text.lastIndexOf('\t')) + 1
  let at = text.length - 1
  do at = text.lastIndexOf('"', at - 1)
  while (at > 0 && text[at - 1] === '\\')
  return Math.max(at, 0)
}

/** Throws a `HistoryError` where there seems to be one and nobody can tell whose. */
function operationIn(line: Source, isLogged: boolean): number | undefined {
  const { text } = line
  const head = headOf(text)
  // Among logged lines one that is set in belongs to what was printed before it.
  if (head) return isLogged && !head.isLogged && /^\s/.test(text) ? undefined : head.at
  const [process] = (!isLogged && bareProcess.exec(text)) || []
  if (process !== undefined)
    throw errorAt(line, process.length, `found ${foundAt(text, process.length)}`, `one of ${entryTypes}`)
  const at = text.search(typeWord)
  if (at < 0 || (isLogged && !marker.test(text))) return undefined
  const found = `found ${foundAt(text, 0)} before ${text.slice(at).trim().split(/\s/, 1).join('')}`
  throw errorAt(line, text.search(/\S/), found, 'a process: a number, a keyword, or a text in quotes')
}

function entryOf(line: Source, at: number): Entry {
  const reader = new EdnReader(line, at)
  const process = processOf(reader.next(), line)
  const told = reader.next()
  const name = told?.kind === 'keyword' ? told.name : ''
  if (!isEntryType(name)) throw errorAt(line, told?.at ?? at, `found the unknown type :${name}`, `one of ${entryTypes}`)
  const form = reader.next()
  if (!form) throw errorAt(line, line.text.length, 'found no function', 'one such as :read')
  const f = functionOf(form, line, process)
  const common = {
    source: line,
    at,
    place: line.firstLine,
    line: line.firstLine,
    unit: 'line' as const,
    key: null,
    ...(process !== undefined && { process }),
    type: name,
    ...(f !== undefined && { f }),
  }
  if (isOfNemesis({ process, type: name })) {
    const text = line.text.slice(reader.offset).trim()
    return { ...common, value: text === 'nil' ? null : text }
  }
  // Behind :fail and :info stands why, or again what was asked.
  if (name !== 'invoke' && name !== 'ok') return { ...common, value: null }
  const content = contentOf(reader.next(), { source: line, process, type: name })
  // Jepsen prints an error after a tab. Anything else would be a part of the value.
  const rest = line.text.slice(reader.offset)
  if (/^ +[^\s;]/.test(rest) && (name === 'invoke' || /^ \S/.test(rest)))
    throw errorAt(
      line,
      reader.offset,
      `found ${foundAt(rest.trimStart(), 0)} after the value`,
      'one value, such as [key value]',
    )
  return { ...common, ...content }
}
