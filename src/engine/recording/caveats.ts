import * as v from 'valibot'
import type { Checker } from '#engine/checkers/checker.ts'
import { formatMicrosAsMs } from '#engine/checkers/verdict-text.ts'
import { msToMicros } from '#engine/simulator/protocol.ts'
import {
  booleanSchema,
  nonNegativeMsSchema,
  objectSchema,
  shortListSchema,
  textSchema,
} from '#engine/simulator/scenario/schema-primitives.ts'

/** The two reasons why the verdicts of a recording do not follow from its tape alone. */

/** The runner's clock lost `lostMs` in the second before `atMs`, which is more than the limit. */
const lagSchema = objectSchema({ atMs: nonNegativeMsSchema, lostMs: nonNegativeMsSchema })

const storedVerdictSchema = objectSchema({
  check: textSchema,
  title: textSchema,
  holds: v.nullable(booleanSchema),
  why: v.string('text'),
  atMs: v.optional(nonNegativeMsSchema),
  /** The ids of the requests that show a violation. */
  operations: shortListSchema(textSchema),
})

/** The tape has only parts of the run, so the verdicts of the whole run are stored. */
const excerptSchema = objectSchema({ verdicts: shortListSchema(storedVerdictSchema) })

export const caveatFields = { lag: v.optional(lagSchema), excerpt: v.optional(excerptSchema) }

type Lag = v.InferOutput<typeof lagSchema>
export type StoredVerdict = v.InferOutput<typeof storedVerdictSchema>

export interface RecordingCaveats {
  readonly lag?: Lag | undefined
  readonly excerpt?: v.InferOutput<typeof excerptSchema> | undefined
}

export const describeLag = ({ atMs, lostMs }: Lag): string =>
  `At ${atMs} ms, the runner’s clock had fallen ${lostMs} ms behind real time within one second, because the machine was too busy or the programs sent too many messages. The programs’ timers kept running, so the programs saw longer delays than the recording shows.`

/** Makes a check undecided from the time of the lag on. An earlier violation still counts. */
export function undecidedAfterLag(checker: Checker, lag: Lag): Checker {
  const lagAt = msToMicros(lag.atMs)
  return {
    ...checker,
    check(input) {
      const finding = checker.check(input)
      const isViolated = finding.holds === false
      if (input.at < lagAt || (isViolated && (finding.at ?? Infinity) < lagAt)) return finding
      const found = isViolated ? ` The lag may have caused this: ${finding.why}` : ' This check found no violation.'
      const { isNotGuaranteed } = finding
      return {
        holds: null,
        lacksData: true,
        why: describeLag(lag) + found,
        ...(isNotGuaranteed && { isNotGuaranteed }),
      }
    },
  }
}

/** Creates a checker that repeats a verdict of the whole run. A violation appears at the time at which it was found. */
export function createExcerptChecker(verdict: StoredVerdict): Checker {
  const { check: id, title, holds, why, atMs = 0, operations: ids } = verdict
  const at = msToMicros(atMs)
  return {
    id,
    title,
    check(input) {
      if (holds !== false) return { holds, why: `In the whole run: ${why}` }
      if (input.at < at) return { holds: null, why: `It is violated later, at ${formatMicrosAsMs(at)}.` }
      const shown = ids.flatMap((opId) => input.operations.find(({ op }) => op.id === opId) ?? [])
      const trace = shown.find(({ returnedAt }) => returnedAt === at)?.returnId
      const evidence = { operations: shown.map(({ op }) => op.id), ...(trace !== undefined && { trace }) }
      return { holds, at, why, evidence }
    },
  }
}
