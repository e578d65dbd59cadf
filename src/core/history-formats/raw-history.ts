import { modelSupports, type History, type CallInterval, type OpKind, type ModelName } from '../checkers/history.ts'
import { buildHistory, type HistoryAssumptions, type HistoryOptions } from './build-history.ts'
import type { DraftOp, DraftFaultBand } from './raw-operation.ts'
import type { SkippedLines } from './jepsen-event.ts'
import { groupBy } from '../../lib/lists.ts'
import { getOpKindInModel, findValueMismatch, inferModel } from './infer-model.ts'

/** A history as parsed from a file, before its model is determined. */
export interface RawHistory {
  readonly id: string
  readonly drafts: readonly DraftOp[]
  readonly bands: readonly DraftFaultBand[]
  readonly declared?: HistoryOptions
  /** The verdict that the file expects. `unknown` means that no checker could decide it. */
  readonly expected?: 'ok' | 'illegal' | 'unknown'
  /** The index of the source file. Omitted for the first file and for a history that spans several files. */
  readonly file?: number
  /** Whether the operations' line numbers refer to the source file. */
  readonly hasLineNumbers?: true
  readonly leftOut?: SkippedLines
  /** Notes for the user on what the parser converted, ignored or guessed. */
  readonly notes?: readonly string[]
}

export interface ImportedHistory extends Pick<RawHistory, 'id' | 'expected' | 'file' | 'leftOut' | 'notes'> {
  readonly history: History
  readonly assumed: HistoryAssumptions
  /** Each call's invocation and completion lines, by id. Omitted unless lines identify the calls. */
  readonly lines?: ReadonlyMap<string, CallLines>
}

type CallLines = readonly [invocation: number, completion?: number]

/** Builds one history per inferred model, or just one if a model is given. Throws `HistoryError`. */
export const importHistories = (raw: RawHistory, options: HistoryOptions): readonly ImportedHistory[] =>
  (options.model === undefined ? splitByModel(raw) : [raw]).map((part) => importHistory(part, options))

/** Builds a checkable history. `options` override what the file declares. Throws `HistoryError`. */
export function importHistory(
  { id, drafts, bands, declared, expected, file, hasLineNumbers, leftOut, notes = [] }: RawHistory,
  options: HistoryOptions,
): ImportedHistory {
  const { notes: buildNotes, ...built } = buildHistory(drafts, bands, { ...declared, ...options })
  const hasLines = hasLineNumbers && drafts.every(({ raw }) => raw.location.unit === 'line')
  return {
    id,
    ...built,
    ...(notes.length + buildNotes.length > 0 && { notes: [...notes, ...buildNotes] }),
    ...(expected && { expected }),
    ...(file !== undefined && { file }),
    ...(hasLines && { lines: new Map(drafts.map((draft) => [draft.id, getCallLines(draft.raw.location)])) }),
    ...(leftOut && { leftOut }),
  }
}

const getCallLines = ({ start, end }: CallInterval): CallLines => (end === undefined ? [start] : [start, end])

/** Splits a history into one part per inferred model, unless the file declares its model. */
export function splitByModel(raw: RawHistory): readonly RawHistory[] {
  const groups = raw.declared?.model === undefined ? groupByModel(raw.drafts) : [raw.drafts]
  if (groups.length < 2) return [raw]
  const { expected, leftOut, ...rest } = raw
  return groups.map((drafts, index) => {
    const keys = [...new Set(drafts.map(({ key }) => key))]
    return {
      ...rest,
      id: `${raw.id} · ${keys.length === 1 ? keys[0] : `${keys[0]} and ${keys.length - 1} more`}`,
      drafts,
      // Only the verdict `ok` applies to every part, because an illegal history may have legal parts.
      ...(expected === 'ok' && { expected }),
      ...(index === 0 && leftOut && { leftOut }),
    }
  })
}

/**
 * Groups operations by the model of their key, e.g. registers and counters. Checking each group separately is sound
 * because linearizability is a local property (Herlihy & Wing 1990).
 */
function groupByModel(drafts: readonly DraftOp[]): readonly (readonly DraftOp[])[] {
  const objects = [...groupBy(drafts, ({ key }) => key).values()]
  if (objects.length < 2) return [drafts]
  const overall = inferModel(drafts)
  const models = new Set<ModelName>([overall])
  for (const ops of objects) if (revealsModel(ops)) models.add(inferObjectModel(ops, overall))
  const groups = groupBy(objects, (ops) =>
    revealsModel(ops)
      ? inferObjectModel(ops, overall)
      : ([...models].find((model) => fitsModel(ops, model)) ?? inferModel(ops)),
  )
  return [...groups.values()].map((group) => group.flat())
}

/** Returns true if one key's operations include both an update and a result that shows its state. */
const revealsModel = (ops: readonly DraftOp[]): boolean =>
  ops.some(({ does }) => does !== 'read') &&
  ops.some(({ does, output }) => (does === 'read' ? output !== null : !blindWrites.includes(does)))

const blindWrites: readonly OpKind[] = ['write', 'append', 'add', 'enqueue', 'broadcast']

/** Infers one object's model, preferring the `overall` model of the history if it is compatible. */
function inferObjectModel(ops: readonly DraftOp[], overall: ModelName): ModelName {
  const model = inferModel(ops)
  const isCompatible = model === overall || (isRegisterLike(model) && isRegisterLike(overall))
  if (isCompatible && fitsModel(ops, overall)) return overall
  return model === 'cas-register' ? 'register' : model
}

const isRegisterLike = (model: ModelName): boolean => model === 'register' || model === 'cas-register' || model === 'kv'

const fitsModel = (ops: readonly DraftOp[], model: ModelName): boolean =>
  ops.every((draft) => modelSupports(model, getOpKindInModel(draft, model)) && !findValueMismatch(draft, model))
