import { toCanonicalEdn } from '../checkers/edn-literals.ts'
import type { Outcome, Value } from '../engine/protocol.ts'
import { withResults } from './completions.ts'
import { nameOf as nameOfValue } from './edn-value.ts'
import { mismatch, type Draft, type DraftBand, type Told } from './parsed-history.ts'
import { isOfNemesis, type Entry } from './entry.ts'
import { errorAt, type HistoryError } from './error.ts'
import { understood } from './interpret.ts'
import { withKeys } from './keys.ts'
import { Nemesis } from './nemesis.ts'
import { noteOnTold } from './notes.ts'
import { assertSameSteps, looksLikeSteps } from './steps.ts'

const outcomes = { ok: 'ok', fail: 'failed', info: 'unknown' } as const satisfies Record<string, Outcome>

/** Finds the answer to each question, event by event. Of a question that is never answered the outcome is unknown. */
export class Pairing {
  private readonly open = new Map<string, Entry>()
  /** Questions of which the file does not say whose they are. */
  private readonly nameless: Entry[] = []
  private readonly told: Told[] = []
  /** Operations whose `:info` completion has another value than their invocation. */
  private readonly altered: Told[] = []
  private readonly nemesis = new Nemesis()
  private hasQuestions = false
  /** Answers to nothing: all that some files have. */
  private readonly orphans: Entry[] = []
  private readonly origin: NonNullable<Told['origin']>

  constructor(origin: NonNullable<Told['origin']>) {
    this.origin = origin
  }

  /** Throws a `HistoryError` where question and answer do not fit. */
  take(entry: Entry): void {
    rejectKafka(entry)
    if (entry.type === 'invoke' && !isOfNemesis(entry)) {
      this.ask(entry)
      return
    }
    const asked = this.askedFor(entry)
    if (asked) {
      const told = toldOf(asked, entry)
      this.told.push(told)
      if (entry.type === 'info' && isAltered(asked, entry)) this.altered.push(told)
    } else if (isOfNemesis(entry) || isSomeAct(entry)) this.nemesis.take(entry)
    else this.orphans.push(entry)
  }

  finish(): {
    readonly drafts: readonly Draft[]
    readonly bands: readonly DraftBand[]
    readonly notes: readonly string[]
  } {
    const [orphan] = this.orphans
    if (orphan && this.hasQuestions) throw unasked(orphan)
    const pending = [...this.open.values(), ...this.nameless].map((asked) => toldOf(asked))
    const alone = answersAlone(this.orphans)
    const all = [...this.told, ...pending, ...alone]
    const keyed = withKeys(withSingleSteps(all).map((told) => ({ ...told, origin: this.origin })))
    const { drafts, notes } = withResults(understood(keyed.told))
    return {
      drafts,
      bands: this.nemesis.bands(),
      notes: [
        ...noteOnTold(pending, 'An operation without a completion may take effect at any later time, or never'),
        ...noteOnTold(
          alone,
          'The file has no invocations, so each operation may have started right after the previous one of its process',
        ),
        ...noteOnTold(
          alone.length > 0 ? [] : all.filter(({ process, number }) => process === callerName(number)),
          'A completion without a :process is paired with the earliest open invocation that matches it',
        ),
        ...noteOnTold(
          this.altered,
          'The value of an :info completion differs from the value of its invocation and is ignored',
        ),
        ...keyed.notes,
        ...notes,
      ],
    }
  }

  private ask(entry: Entry): void {
    this.hasQuestions = true
    const { process, source, at } = entry
    if (process === undefined) {
      this.nameless.push(entry)
      return
    }
    const earlier = this.open.get(process)
    if (earlier) {
      const found = `process ${process} asked again before it was answered`
      const expected = `:ok, :fail or :info for its ${nameOf(earlier)} of ${earlier.unit} ${earlier.line} first`
      throw errorAt(source, at, found, expected)
    }
    this.open.set(process, entry)
  }

  private askedFor(entry: Entry): Entry | undefined {
    const { process, f, key, source, at } = entry
    if (process === undefined) {
      // Of questions that are alike the first counts as answered first: any other choice would claim more.
      const alike = this.nameless.filter((asked) => asked.f === f && toCanonicalEdn(asked.key) === toCanonicalEdn(key))
      const fitting = alike.find((asked) => fills(entry.value, asked.value))
      const asked = fitting ?? (entry.type === 'ok' ? undefined : alike[0])
      if (asked) this.nameless.splice(this.nameless.indexOf(asked), 1)
      return asked
    }
    const asked = this.open.get(process)
    if (asked && asked.f !== f) {
      const found = `process ${process} returned from ${nameOf(entry)}`
      throw errorAt(source, at, found, `${nameOf(asked)}, which it asked for in ${asked.unit} ${asked.line}`)
    }
    this.open.delete(process)
    return asked
  }
}

const nameOf = ({ f }: Entry) => (f === undefined ? 'operation' : `:${f}`)

/** A value of another type describes an error, such as `:timed-out` after a write of 1. */
const isAltered = ({ value: invoked }: Entry, { value }: Entry): boolean =>
  value !== null && typeof value === typeof invoked && !looksLikeSteps(value) && !fills(value, invoked)

/** The operations of Maelstrom's kafka workload are lists of `[:send k v]` and `[:poll]`, besides `:assign` and `:subscribe`. */
function rejectKafka(entry: Entry): void {
  const { f = '', value, source, at } = entry
  const first: unknown = Array.isArray(value) ? value[0] : undefined
  const step = Array.isArray(first) ? nameOfValue(first[0]) : undefined
  const isKafka =
    ['assign', 'subscribe', 'poll'].includes(f) || (['send', 'txn'].includes(f) && (step === 'send' || step === 'poll'))
  if (!isKafka || isOfNemesis(entry)) return
  throw errorAt(
    source,
    at,
    `found :${f} from Maelstrom's kafka workload, which is not supported`,
    "another workload. For kafka, use Maelstrom's own verdict in results.edn",
  )
}

/** If every value is a bare step such as `[:w :x 1]`, each operation is a transaction with one step. */
function withSingleSteps(all: readonly Told[]): readonly Told[] {
  const isStep = (value: Value) => looksLikeSteps([value]) && (value as readonly Value[]).length === 3
  if (!all.every(({ f, input }) => f !== 'cas' && isStep(input))) return all
  return all.map((told) => ({
    ...told,
    input: [told.input],
    output: told.output === null ? null : [told.output],
  }))
}

const callerName = (place: number): string => `caller ${place}`

function unasked({ process, type, f, source, at }: Entry): HistoryError {
  const who = process === undefined ? 'somebody' : `process ${process}`
  const found = `${who} returned (:${type}${f === undefined ? '' : ` :${f}`}) without having asked`
  return errorAt(source, at, found, `an :invoke ${process === undefined ? 'that fits' : `of ${who}`} before it`)
}

/** Without a process, and no transaction either. */
const isSomeAct = ({ process, type, value }: Entry): boolean =>
  process === undefined && type === 'info' && !looksLikeSteps(value)

/** An answer repeats the question, and fills in what that left open. */
function fills(answer: Value, question: Value): boolean {
  if (question === null || typeof answer === 'boolean') return true
  if (!Array.isArray(question)) return answer === question
  return (
    Array.isArray(answer) &&
    answer.length === question.length &&
    question.every((part: Value, i) => fills(answer[i] as Value, part))
  )
}

/**
 * Where a file tells no questions, each was open since its process was last answered, or ever: nothing more is known, so nothing more
 * is claimed.
 */
function answersAlone(answers: readonly Entry[]): readonly Told[] {
  const free = new Map<string, number>()
  return answers.map((answer) => {
    const { process, place } = answer
    const before = process === undefined ? undefined : free.get(process)
    if (process !== undefined) free.set(process, place)
    return {
      ...toldOf(answer, answer),
      start: before === undefined ? -place : before + 0.5,
    }
  })
}

function toldOf(asked: Entry, answer?: Entry): Told {
  const { source, at, process, f, key, value, place, line, unit, time } = asked
  const outcome = answer && answer.type !== 'invoke' ? outcomes[answer.type] : 'unknown'
  const known = outcome === 'unknown' ? undefined : answer
  const told: Told = {
    source,
    at,
    ...(answer && { completion: { source: answer.source, at: answer.at } }),
    ...((asked.isFinal ?? answer?.isFinal) && { isFinal: true }),
    // Nobody says that two of them are one: each is a caller of its own.
    process: process ?? callerName(place),
    number: place,
    ...(f !== undefined && { f }),
    key: key ?? answer?.key ?? null,
    input: value,
    output: outcome === 'ok' && answer ? answer.value : null,
    outcome,
    start: place,
    end: known?.place ?? Infinity,
    place: { unit, start: line, ...(known && { end: known.line }) },
    ...(time !== undefined && {
      time: { unit: 'us', start: time, ...(known?.time !== undefined && { end: known.time }) },
    }),
  }
  if (answer && answer.key !== null && toCanonicalEdn(answer.key) !== toCanonicalEdn(told.key))
    throw mismatch(told, `the key ${toCanonicalEdn(answer.key)}`, `the key ${toCanonicalEdn(told.key)}`)
  // The steps of an :ok completion are compared later, once the model is known.
  if (answer && outcome !== 'ok' && looksLikeSteps(value) && looksLikeSteps(answer.value))
    assertSameSteps(told, value, answer.value)
  return told
}
