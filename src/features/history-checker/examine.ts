import type { Call, InitialValue, ModelName } from '../../core/checkers/history.ts'
import { checkHistory, type HistoryCheckResult } from '../../core/checkers/check-history.ts'
import { toDisplayCall } from '../../core/checkers/history-labels.ts'
import type { HistoryAssumptions } from '../../core/history-formats/build-history.ts'
import type { SkippedLines } from '../../core/history-formats/jepsen-event.ts'
import {
  readHistoryFiles,
  readHistoryAt,
  type TextFile,
  type SkippedFile,
} from '../../core/history-formats/read-history.ts'
import type { ImportedHistory } from '../../core/history-formats/raw-history.ts'

/** How a history is to be judged; what is left out stays as the file says. */
export interface As {
  readonly model?: ModelName
  readonly initial?: InitialValue
}

/** A history of the file, before anything is said of it. */
export interface Entry {
  readonly id: string
  readonly model: ModelName
  readonly initial: InitialValue
  /** What of these two the file does not say. */
  readonly assumed: HistoryAssumptions
  readonly calls: number
  readonly leftOut?: SkippedLines
  /** What the file itself says of it. */
  readonly expected?: 'ok' | 'illegal' | 'unknown'
}

/** Lines of the file as they stand there, around those where a call was asked and answered. */
export interface Excerpt {
  /** Where it was asked, then where it was answered. */
  readonly marked: readonly (number | undefined)[]
  readonly lines: readonly { readonly number: number; readonly text: string }[]
}

/** What is said of a history in a list of many. */
export type Mark = Pick<HistoryCheckResult, 'holds' | 'why'>

/** How long it works before it tells what it has and listens again. */
const AT_A_STRETCH_MS = 40
/** All at once would stop the page for a moment. */
const CALLS_IN_A_PIECE = 4000

/** History files, read and judged. The page has a worker do it, and stays free. */
export class Examination {
  private files: readonly TextFile[] = []
  private histories: readonly ImportedHistory[] = []
  /** Of each file; cut up when they are first asked for. */
  private readonly lines: string[][] = []
  /** As the file says. */
  private readonly judgements: HistoryCheckResult[] = []
  private shown: readonly Call[] = []
  private skippedFiles: readonly SkippedFile[] = []

  /** Throws a `HistoryError` where a file makes no sense. */
  read(files: readonly TextFile[]): readonly Entry[] {
    this.files = files
    const { histories, skipped } = readHistoryFiles(files)
    this.histories = histories
    this.skippedFiles = skipped
    return this.histories.map(({ id, history, assumed, expected, leftOut }) => ({
      id,
      model: history.model,
      initial: history.initial,
      assumed,
      calls: history.calls.length,
      ...(expected && { expected }),
      ...(leftOut && { leftOut }),
    }))
  }

  /** The files that `read` could not read. */
  skipped(): readonly SkippedFile[] {
    return this.skippedFiles
  }

  /** Judges one of the histories; `calls` then gives its calls. Throws a `HistoryError` where it cannot be judged so. */
  judge(index: number, as: As, tellShare?: (share: number) => void) {
    const { history, judgement, notes } = this.judged(index, as, tellShare)
    const { calls, ...rest } = history
    this.shown = calls
    const sinceLine = 'culprit' in judgement ? this.excerpt(index, judgement.culprit)?.marked[1] : undefined
    return { history: rest, judgement, notes, ...(sinceLine !== undefined && { sinceLine }) }
  }

  /** Returns the next calls of the history that was checked last, formatted for display. Empty after the last call. */
  calls(from: number): readonly Call[] {
    return this.shown.slice(from, from + CALLS_IN_A_PIECE).map(toDisplayCall)
  }

  /** Judges one history after the other, as the file says, from this one on, and gives as many as are done in a moment. */
  marks(from: number): readonly Mark[] {
    const marks: Mark[] = []
    const began = performance.now()
    for (let index = from; index < this.histories.length; index++) {
      const { holds, why } = this.judged(index, {}).judgement
      marks.push({ holds, why })
      if (performance.now() - began > AT_A_STRETCH_MS) break
    }
    return marks
  }

  /** Where the file tells of a call; undefined where it has no line for each event. */
  excerpt(index: number, call: string): Excerpt | undefined {
    const { lines: places, file = 0 } = this.named(index)
    const marked = places?.get(call)
    if (!marked) return undefined
    this.lines[file] ??= (this.files[file]?.text ?? '').replace(/\n$/, '').split('\n')
    return { marked, lines: around(this.lines[file], marked) }
  }

  private judged(index: number, as: As, tellShare?: (share: number) => void) {
    const asItIs = this.named(index)
    const { assumed } = asItIs
    const isAsTheFileSays = as.model === undefined && as.initial === undefined
    const known = isAsTheFileSays ? this.judgements[index] : undefined
    // Of many only this one: another model may know nothing of what the others do.
    const { history, notes = [] } = isAsTheFileSays ? asItIs : (readHistoryAt(this.files, index, as) ?? asItIs)
    let told = performance.now()
    const judgement =
      known ??
      checkHistory(history, {
        isInitialAssumed: as.initial === undefined && assumed.initial === true,
        isModelAssumed: as.model === undefined && assumed.model !== undefined,
        onProgress(share) {
          if (performance.now() - told < AT_A_STRETCH_MS) return
          told = performance.now()
          tellShare?.(share)
        },
      })
    if (isAsTheFileSays) this.judgements[index] = judgement
    return { history, judgement, notes }
  }

  private named(index: number): ImportedHistory {
    const named = this.histories[index]
    if (!named) throw new RangeError(`There is no history ${index}.`)
    return named
  }
}

/** Longer ones are cut: a line may hold a whole history. */
const LONGEST = 400

/** Each of these lines, counted from 1, and its neighbours, in their order. */
export function around(lines: readonly string[], numbers: Excerpt['marked']): Excerpt['lines'] {
  const wanted = new Set(numbers.flatMap((number) => (number === undefined ? [] : [number - 1, number, number + 1])))
  return [...wanted]
    .toSorted((a, b) => a - b)
    .flatMap((number) => {
      const line = lines[number - 1]?.trimEnd()
      if (line === undefined) return []
      return [{ number, text: line.length > LONGEST ? `${line.slice(0, LONGEST)} …` : line }]
    })
}
