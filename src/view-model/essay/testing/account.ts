import { loadScenario } from '../../../content/scenario-registry.ts'
import { applyVariant } from '../../../core/engine/parse-scenario.ts'
import { loadProtocolFor } from '../../../content/protocol-registry.ts'
import { runToEnd } from '../../../runtime/verdicts.ts'
import { numberText } from '../../narration/measures.ts'
import { chapters } from '../chapters.ts'
import { plainText, wordsIn, type Essay, type Words } from '../essay.ts'
import type { Figure, Setting } from '../figure.ts'
import { groundOf } from '../open.ts'
import { atOnce } from '../play.ts'
import { readEssay } from '../parser/read-essay.ts'
import { valuesOf } from '../setting.ts'
import { readingsOver } from '../table.ts'
import { Reader } from './reader.ts'

/**
 * Holds the prose of a chapter to the engine. A test writes out each phrase that has a number in it, with the number that a run gives, or
 * that follows from those by arithmetic. The phrase has to stand in the chapter, and no number may be left over.
 */

/** A figure of the chapter: with a setting, a reader before it. */
interface Playable {
  (setting?: Setting): Reader
  /** All values of a number with which something is so. */
  where(number: string, isSo: (reader: Reader) => boolean, setting?: Setting): readonly number[]
  /** Of a figure over many runs. */
  over(name: string, setting?: Setting): number
}

/** `other`: what is to be otherwise than in the chapter, where the prose speaks of a run that no figure shows. */
type Figures = (name: string, other?: Partial<Figure>) => Promise<Playable>

/** What is wrong, in words. */
export async function accountFor(
  chapter: number,
  phrasesOf: (figure: Figures) => Promise<readonly string[]>,
): Promise<readonly string[]> {
  const { essay } = readEssay((await chapters[chapter - 1]?.markdown()) ?? '')
  const phrases = await phrasesOf((name, other) => playable(essay, name, other))
  const prose = essay.sections.flatMap(wordsIn)
  const text = prose.map(plainText).join('\n')
  const rest = phrases
    .toSorted((a, b) => b.length - a.length)
    .reduce((left, phrase) => left.replaceAll(phrase, '…'), prose.map(withoutHandles).join('\n'))
  return [
    ...phrases.filter((phrase) => !standsIn(text, phrase)).map((phrase) => `The prose should say: ${phrase}`),
    ...(rest.match(NUMBER) ?? []).map((words) => `Nothing accounts for: ${words}`),
  ]
}

/** In digits, or in words from eleven on; with some words around it. S1 is a name. */
const NUMBER =
  /.{0,20}(?:(?<![a-z\d])\d|\b(?:eleven|twelve|\w+teen|twenty|thirty|forty|fifty|sixty|seventy|eighty|ninety)\b).{0,20}/gi

/** `costs 12` does not stand in `costs 120`. */
const standsIn = (text: string, phrase: string): boolean =>
  text
    .split(phrase)
    .some(
      (after, i, parts) =>
        i > 0 && !/^[.,]?\d/.test(after) && !/\d[.,]?$/.test(/^\d/.test(phrase) ? (parts[i - 1] ?? '') : ''),
    )

/** The words of a number that can be dragged were checked when the chapter was read. */
const withoutHandles = (words: Words): string =>
  words
    .map((each) => (typeof each === 'string' ? each : each.is === 'number' ? '…' : withoutHandles(each.words)))
    .join('')

async function playable({ figures }: Essay, name: string, other: Partial<Figure> = {}): Promise<Playable> {
  const written = figures.find((each) => each.name === name)
  if (!written) throw new Error(`The chapter has no figure ${name}.`)
  const figure = { ...written, ...other }
  const ground = await groundOf(figure)
  const at = (setting?: Setting): Reader => Reader.of(figure, ground, setting)
  return Object.assign(at, {
    where(number: string, isSo: (reader: Reader) => boolean, setting: Setting = {}) {
      const dial = figure.numbers[number]
      return (dial ? valuesOf(dial) : []).filter((value) => isSo(at({ ...setting, [number]: value })))
    },
    over: (reading: string, setting: Setting = {}) => Number(atOnce(readingsOver(figure, ground, setting))(reading)),
  })
}

/** A measure of a scenario of the library. */
export async function inLibrary(id: string, variant: string | undefined, measure: string): Promise<number> {
  const origin = await loadScenario(id)
  const scenario = variant === undefined ? origin : applyVariant(origin, variant)
  return runToEnd(scenario, await loadProtocolFor(scenario)).measures[measure] ?? Number.NaN
}

/** The phrase, if what it says is so. */
export const so = (isSo: boolean, phrase: string): string => (isSo ? phrase : `It is not so: ${phrase}`)

/** A phrase whose numbers are not the engine's, and where they come from. */
export const from = (_source: string, ...phrases: readonly string[]): readonly string[] => phrases

/** Rounded, with its thousands separated. */
export const n = (value: number | undefined): string => numberText(Math.round(value ?? Number.NaN))

/** Milliseconds as seconds. */
export const s = (ms: number | undefined, digits = 1): string =>
  String(Number(((ms ?? Number.NaN) / 1000).toFixed(digits)))

const SMALL =
  'no one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen'.split(
    ' ',
  )
const TENS = 'twenty thirty forty fifty sixty seventy eighty ninety'.split(' ')

/** Below a hundred, in words. */
export function w(value: number | undefined): string {
  const count = Math.round(value ?? Number.NaN)
  return SMALL[count] ?? `${TENS[Math.floor(count / 10) - 2]}${count % 10 === 0 ? '' : `-${SMALL[count % 10]}`}`
}

/** The same at the beginning of a sentence. */
export const W = (value: number | undefined): string => w(value).replace(/^./, (first) => first.toUpperCase())
