import { readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { parseSync, Visitor } from 'vite'

/** Finds the words of the reasons in their source. */

/** A string or a template with at least two words. */
interface Phrase {
  /** The file and the line. */
  readonly place: string
  /** The fixed parts. Anything may stand between them. */
  readonly parts: readonly string[]
}

const parseFile = (file: string) => parseSync(file, readFileSync(file, 'utf8')).program

/** Returns a file and all that it imports by relative paths. */
function listImported(entry: string): readonly string[] {
  const files = new Set([entry])
  for (const file of files) {
    for (const node of parseFile(file).body) {
      const isRelative = node.type === 'ImportDeclaration' && node.source.value.startsWith('.')
      if (isRelative) files.add(resolve(dirname(file), node.source.value))
    }
  }
  return [...files]
}

/** Returns the files that a protocol's results need, and its algorithm does not. */
export function listResultFiles(folder: string): readonly string[] {
  const ofAlgorithm = listImported(resolve(folder, 'protocol.ts'))
  return listImported(resolve(folder, 'teaching/results.ts')).filter(
    (file) => file.startsWith(folder) && !ofAlgorithm.includes(file),
  )
}

function listPhrases(file: string): readonly Phrase[] {
  const source = readFileSync(file, 'utf8')
  const phrases: Phrase[] = []
  const add = (start: number, parts: readonly string[]) => {
    const hasTwoWords = /[a-z]{2}.* .*[a-z]{2}/i.test(parts.join(''))
    if (hasTwoWords) phrases.push({ place: `${file}:${source.slice(0, start).split('\n').length}`, parts })
  }

  new Visitor({
    // A milestone's phrase has placeholders.
    Literal: ({ start, value }) => add(start, typeof value === 'string' ? value.split(/\{\w+\}/) : []),
    TemplateLiteral: ({ start, quasis }) =>
      add(
        start,
        quasis.map(({ value }) => value.raw),
      ),
  }).visit(parseFile(file))
  return phrases
}

const escape = (text: string): string => text.replaceAll(/[.*+?^$()[\]{}|\\]/g, '\\$&')

/** A phrase may begin a sentence, and its first word may be a verb that follows a singular subject. */
const toPattern = ({ parts }: Phrase): RegExp =>
  new RegExp(parts.filter(Boolean).map(escape).join('.*').replace(/^\w+/, '$&(e?s)?'), 'i')

/** Returns the phrases of some files that no line of `text` has. */
export const findUnusedPhrases = (files: readonly string[], text: string): readonly string[] =>
  files
    .flatMap(listPhrases)
    .filter((phrase) => !toPattern(phrase).test(text))
    .map(({ place, parts }) => `${place}: ${parts.join('…')}`)
