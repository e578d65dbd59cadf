import { opKindsByModel, modelSupports } from '../checkers/history.ts'
import type { Call, FaultBand, History, InitialValue, ModelName, CallInterval } from '../checkers/history.ts'
import { toCanonicalEdn } from '../checkers/edn-literals.ts'
import type { Value } from '../engine/protocol.ts'
import { entriesOf, membersOf, nameOf } from './edn-value.ts'
import { keyNamer } from './keys.ts'
import { noteOnTold, notesOnModel } from './notes.ts'
import { wrong, type Draft, type DraftBand } from './parsed-history.ts'
import { doesAs, isSetModel, misfitOf, modelOf, models } from './models.ts'
import { assertSameSteps, keysInSteps, stepsOf } from './steps.ts'

/** What is said of a history beside its operations. */
export interface Known {
  readonly model?: ModelName
  readonly initial?: InitialValue
}

/** What nobody said, so that it was chosen here. */
export interface Assumed {
  /** By what the model was told. */
  readonly model?: string
  /** What was there at first is a guess. */
  readonly initial?: true
}

/** What a file tells, made a history. Throws a `HistoryError` for an operation that its model does not know. */
export function assemble(
  drafts: readonly Draft[],
  bands: readonly DraftBand[],
  known: Known,
): { readonly history: History; readonly assumed: Assumed; readonly notes: readonly string[] } {
  const model = known.model ?? modelOf(drafts)
  const hasTimes =
    drafts.every(({ told }) => told.time !== undefined) && bands.every(({ times }) => times !== undefined)
  const isTimed = hasTimes && survivesRounding(drafts)
  const inOrder = drafts.toSorted((a, b) => a.told.start - b.told.start)
  const processes = processesOf(inOrder)
  const nameKey = keyNamer(
    drafts.flatMap(({ does, input, output }) => (does === 'txn' ? [input, output].flatMap(keysInSteps) : [])),
  )
  const calls = inOrder.map((draft, i) => callOf(draft, processes[i] ?? '', { model, isTimed, nameKey }))
  const history = {
    model,
    initial: initialOf(known.initial ?? models[model].initial, model, calls),
    calls,
    faults: bands.map(({ text, lines, times }): FaultBand => ({
      text,
      ...(isTimed && times ? { from: Math.round(times.from), to: Math.round(times.to) } : lines),
    })),
  }
  return {
    history,
    assumed: {
      ...(!known.model && { model: models[model].sign }),
      ...(!known.initial && { initial: true }),
    },
    notes: [
      ...(hasTimes && !isTimed
        ? ['The timestamps are not shown, because they are too close together to be nanoseconds.']
        : []),
      ...noteOnTold(
        isSetModel(model) ? drafts.filter(({ does }) => does === 'write').map(({ told }) => told) : [],
        'A write adds its value to a set, and does not replace the previous value',
      ),
      ...notesOnModel(history),
    ],
  }
}

/** Whether most different times stay different in whole microseconds. Times in seconds that were read as nanoseconds do not. */
function survivesRounding(drafts: readonly Draft[]): boolean {
  const times = new Set(drafts.flatMap(({ told: { time } }) => (time ? [time.start, time.end ?? time.start] : [])))
  return new Set([...times].map(Math.round)).size >= 0.9 * times.size
}

const rounded = ({ unit, start, end }: CallInterval): CallInterval => ({
  unit,
  start: Math.round(start),
  ...(end !== undefined && { end: Math.round(end) }),
})

interface Context {
  readonly model: ModelName
  readonly isTimed: boolean
  /** For the keys in the steps of transactions. */
  readonly nameKey: (key: Value) => string
}

function callOf(draft: Draft, process: string, context: Context): Call {
  const { model, isTimed } = context
  const { at, outcome, start, end, place, time, origin, isFinal } = draft.told
  const does = doesAs(draft, model)
  if (!modelSupports(model, does)) {
    const names = opKindsByModel[model].join(', ')
    throw wrong(
      draft.told,
      'f',
      `found ${draft.told.f ?? does}, which a ${model} does not know`,
      `one of ${names}, or another model`,
    )
  }
  const { input, output } = contentOf(draft, context)
  return {
    id: draft.id,
    process,
    does,
    key: draft.key,
    input,
    output,
    outcome,
    start,
    end,
    when: isTimed && time ? rounded(time) : place,
    ...(isTimed && typeof at === 'number' && (origin !== undefined || place.unit === 'line') && { location: place }),
    ...(isFinal && { isFinal }),
  }
}

function contentOf(draft: Draft, { model, nameKey }: Context): Pick<Call, 'input' | 'output'> {
  const { told, does, input, output } = draft
  if (does === 'cas' && !(Array.isArray(input) && input.length === 2)) {
    throw wrong(told, 'v', `found ${toCanonicalEdn(input)} for a cas`, 'a pair of the value expected and the next one')
  }
  const misfit = misfitOf(draft, model)
  if (misfit) throw wrong(told, does === 'read' ? 'out' : 'v', ...misfit)
  // What a read is asked with, some clients fill in with the answer.
  if (does === 'read' || does === 'dequeue')
    return { input: null, output: (isSetModel(model) ? membersOf(output) : undefined) ?? output }
  if (does !== 'txn') return { input, output }
  const steps = (value: Value, field: 'v' | 'out'): Value => {
    const allowed = models[model].steps ?? []
    const found = stepsOf(value, allowed, nameKey)
    if (found) return found
    throw wrong(
      told,
      field,
      'found a transaction that cannot be read',
      `a list of steps [${allowed.join(' or ')}, key, value] for a ${model}${model === 'list-append' ? ', whose reads answer lists' : ''}`,
    )
  }
  const content = {
    input: steps(input ?? output, 'v'),
    output: output === null ? null : steps(output, 'out'),
  }
  if (input !== null && output !== null) assertSameSteps(told, input, output)
  return content
}

/** A multi-register takes `[key, value]` pairs, a map, or one value for all keys. */
function initialOf(initial: InitialValue, model: ModelName, calls: readonly Call[]): InitialValue {
  if (initial === 'any') return initial
  if (isSetModel(model)) return { value: membersOf(initial.value) ?? initial.value }
  if (model !== 'multi-register') return initial
  const isPairs =
    Array.isArray(initial.value) && initial.value.every((pair: Value) => Array.isArray(pair) && pair.length === 2)
  const pairs = isPairs ? (initial.value as readonly (readonly [Value, Value])[]) : entriesOf(initial.value)
  if (pairs) return { value: pairs.map(([key, value]) => [nameOf(key) ?? toCanonicalEdn(key), value]) }
  const keys = calls.flatMap(({ input }) => (input as readonly (readonly Value[])[]).map(([, key = null]) => key))
  return { value: [...new Set(keys)].map((key) => [key, initial.value]) }
}

/**
 * Who asked, one call at a time: what a process asks while an earlier call of its own is open, or after one that never was answered, it
 * asks as another process. Files of paired operations do such things. `drafts` are in the order of their starts.
 */
function processesOf(drafts: readonly Draft[]): readonly string[] {
  const busyUntil = new Map<string, number[]>()
  return drafts.map(({ told: { process, start, end } }) => {
    const ends = busyUntil.get(process) ?? []
    busyUntil.set(process, ends)
    const free = ends.findIndex((until) => until < start)
    const lane = free < 0 ? ends.length : free
    ends[lane] = end
    return lane === 0 ? process : `${process} (${lane + 1})`
  })
}
