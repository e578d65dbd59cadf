import { isRecord, placeIn, ScenarioError, formatValue } from './errors.ts'

const MiB = 1024 * 1024

/**
 * How much of anything comes in from outside, whatever door it takes: a link, a file, another page, what a browser keeps, the command
 * line. Links hold less of some things: that is a part of their format (`runtime/share-link/fields.ts`).
 */
export const inputLimits = {
  /** Brackets inside each other. */
  depth: 64,
  /** Values in all. */
  values: 1_000_000,

  /** Characters of what is read at a glance (a title, a key, a region), of what takes a paragraph, and of one value with all that is in it. */
  line: 300,
  paragraph: 4000,
  value: 4000,
  /** Of the text of a program. */
  program: 20_000,
  /** Of an essay's Markdown; and its figures. */
  essay: 50_000,
  figures: 12,
  /** Of a link, from # on. */
  link: 100_000,

  /** Things in one list; and in one that is judged or read as a whole, as what a goal expects. */
  items: 10_000,
  few: 100,

  /** Of a run. The stage has room for so many nodes, and so have the lanes; without a screen there may be `nodesUnseen`. */
  nodes: 128,
  nodesUnseen: 1000,
  requests: 6000,
  /** Seconds on a laptop, and what a phone can hold. */
  steps: 100_000,
  /** Steps of a run that the user has extended by playing past its end. */
  extendedSteps: 1_000_000,
  /** Steps of all runs in one file of saved work, which are all kept in memory. */
  stepsInFile: 2_000_000,
  /** Of a figure over many runs: how many for all its settings, and the steps of each. All that is played before an essay opens. */
  runsBeforehand: 2000,
  stepsOfMany: 5000,
  stepsBeforehand: 1_000_000,
  /** Steps × nodes: in many protocols a step looks at all of them. */
  looks: 2_000_000,
  /** The same of what is played out of sight after the end, to see which writes come back. */
  looksMended: 200_000,

  /** Of a log with vector clocks: the counts in all of its clocks, so hosts × events where every host knows of every other. */
  counts: 2_000_000,

  /** Of a file with a scenario, a lecture or saved work; and of one with histories or clocks. */
  workBytes: 16 * MiB,
  recordBytes: 64 * MiB,
} as const

/** Where a value stands: its key in what stands further out. */
interface Place {
  readonly key: string | number
  readonly outer: Place | undefined
}
const keysTo = (place: Place | undefined): readonly unknown[] => (place ? [...keysTo(place.outer), place.key] : [])
const isProgram = (place: Place | undefined): boolean => place?.key === 'text' && place.outer?.key === 'program'

/**
 * Refuses what nobody can look through: brackets within brackets fill the stack, what comes from another page or a browser's storage may
 * hold itself, or one thing in a million places, and a text that is longer than any line is measured and searched again and again.
 * `longest`: characters of each text, the names of fields included. Throws a `ScenarioError`.
 */
export function assertValueWithinLimits(input: unknown, path: string, longest: number = inputLimits.paragraph): void {
  let count = 0
  const look = (value: unknown, place: Place | undefined, depth: number): void => {
    count += 1
    if (depth > inputLimits.depth) {
      throw new ScenarioError(path, `more than ${inputLimits.depth} brackets inside each other`, 'fewer')
    }
    if (count > inputLimits.values) throw new ScenarioError(path, `more than ${inputLimits.values} values`, 'fewer')
    const most = isProgram(place) ? Math.max(longest, inputLimits.program) : longest
    if (typeof value === 'string' && value.length > most) {
      throw new ScenarioError(placeIn(path, keysTo(place)), formatValue(value), `at most ${most} characters`)
    }
    if (!isRecord(value) && !Array.isArray(value)) return
    for (const [key, child] of Array.isArray(value) ? value.entries() : Object.entries(value)) {
      if (typeof key === 'string' && key.length > longest) {
        const found = `a field with a name of ${key.length} characters`
        throw new ScenarioError(placeIn(path, keysTo(place)), found, `at most ${longest}`)
      }
      look(child, { key, outer: place }, depth + 1)
    }
  }
  look(input, undefined, 0)
}
