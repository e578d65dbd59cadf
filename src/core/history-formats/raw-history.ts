import { modelSupports, type History, type CallInterval, type OpKind, type ModelName } from '../checkers/history.ts'
import { assemble, type Assumed, type Known } from './assemble.ts'
import type { Draft, DraftBand } from './parsed-history.ts'
import type { LeftOut } from './entry.ts'
import { groupBy } from '../../lib/lists.ts'
import { doesAs, misfitOf, modelOf } from './models.ts'

/** What a file tells of one history, before anybody knows what it is about. */
export interface Recorded {
  readonly id: string
  readonly drafts: readonly Draft[]
  readonly bands: readonly DraftBand[]
  /** What the file says of it itself. */
  readonly stated?: Known
  /** What the file knows of it; unknown: nobody could tell. */
  readonly expected?: 'ok' | 'illegal' | 'unknown'
  /** Of several files in which it stands, if not in the first, or in all. */
  readonly file?: number
  /** Each operation has lines of its own. */
  readonly isOfLines?: true
  readonly leftOut?: LeftOut
  /** Sentences on what the reader converted, ignored or guessed. */
  readonly notes?: readonly string[]
}

export interface NamedHistory extends Pick<Recorded, 'id' | 'expected' | 'file' | 'leftOut' | 'notes'> {
  readonly history: History
  /** What neither the file says nor whoever had it read. */
  readonly assumed: Assumed
  /**
   * The lines of the file in which each call, by its id, was asked and answered. Paired operations have no such lines: what tells no
   * time there counts the events of the history instead.
   */
  readonly lines?: ReadonlyMap<string, CallLines>
}

type CallLines = readonly [asked: number, answered?: number]

/** One history for each kind of object that it is about, unless that is known. Throws a `HistoryError`. */
export const historiesOf = (recorded: Recorded, known: Known): readonly NamedHistory[] =>
  (known.model === undefined ? partsOf(recorded) : [recorded]).map((each) => historyOf(each, known))

/** What is `known` of it goes before what the file says. Throws a `HistoryError`. */
export function historyOf(
  { id, drafts, bands, stated, expected, file, isOfLines, leftOut, notes = [] }: Recorded,
  known: Known,
): NamedHistory {
  const { notes: more, ...assembled } = assemble(drafts, bands, { ...stated, ...known })
  const hasLines = isOfLines && drafts.every(({ told }) => told.place.unit === 'line')
  return {
    id,
    ...assembled,
    ...(notes.length + more.length > 0 && { notes: [...notes, ...more] }),
    ...(expected && { expected }),
    ...(file !== undefined && { file }),
    ...(hasLines && { lines: new Map(drafts.map((draft) => [draft.id, linesOfCall(draft.told.place)])) }),
    ...(leftOut && { leftOut }),
  }
}

const linesOfCall = ({ start, end }: CallInterval): CallLines => (end === undefined ? [start] : [start, end])

/** One for each kind of object that it is about, unless the file says which that is. */
export function partsOf(recorded: Recorded): readonly Recorded[] {
  const kinds = recorded.stated?.model === undefined ? kindsIn(recorded.drafts) : [recorded.drafts]
  if (kinds.length < 2) return [recorded]
  const { expected, leftOut, ...rest } = recorded
  return kinds.map((drafts, place) => {
    const keys = [...new Set(drafts.map(({ key }) => key))]
    return {
      ...rest,
      id: `${recorded.id} · ${keys.length === 1 ? keys[0] : `${keys[0]} and ${keys.length - 1} more`}`,
      drafts,
      // Of one that is wrong nobody says where.
      ...(expected === 'ok' && { expected }),
      ...(place === 0 && leftOut && { leftOut }),
    }
  })
}

/**
 * A history may be about things of several kinds, each under keys of its own: registers beside counters. Those of one kind stay
 * together, and each kind is judged by itself. That says no less: linearizability is local (Herlihy & Wing 1990).
 */
function kindsIn(drafts: readonly Draft[]): readonly (readonly Draft[])[] {
  const objects = [...groupBy(drafts, ({ key }) => key).values()]
  if (objects.length < 2) return [drafts]
  const whole = modelOf(drafts)
  const told = new Set<ModelName>([whole])
  for (const own of objects) if (isTold(own)) told.add(kindOf(own, whole))
  const kinds = groupBy(objects, (own) =>
    isTold(own) ? kindOf(own, whole) : ([...told].find((kind) => fits(own, kind)) ?? modelOf(own)),
  )
  return [...kinds.values()].map((same) => same.flat())
}

/** Somebody changed it, and some answer shows what it is. */
const isTold = (own: readonly Draft[]): boolean =>
  own.some(({ does }) => does !== 'read') &&
  own.some(({ does, output }) => (does === 'read' ? output !== null : !blind.includes(does)))

const blind: readonly OpKind[] = ['write', 'append', 'add', 'enqueue', 'broadcast']

/** Of which kind an object is by itself, unless it is one of what the whole is about. */
function kindOf(own: readonly Draft[], whole: ModelName): ModelName {
  const model = modelOf(own)
  const isAlike = model === whole || (isReplaced(model) && isReplaced(whole))
  if (isAlike && fits(own, whole)) return whole
  return model === 'cas-register' ? 'register' : model
}

const isReplaced = (model: ModelName): boolean => model === 'register' || model === 'cas-register' || model === 'kv'

const fits = (own: readonly Draft[], model: ModelName): boolean =>
  own.every((draft) => modelSupports(model, doesAs(draft, model)) && !misfitOf(draft, model))
