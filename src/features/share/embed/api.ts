import * as v from 'valibot'
import { inputLimits, assertValueWithinLimits } from '../../../core/engine/input-limits.ts'
import { isRecord, ScenarioError, formatValue } from '../../../core/engine/errors.ts'
import { parseWithSchema } from '../../../core/engine/parse-scenario.ts'
import type { PlayerStatus } from '../../../runtime/player/player.ts'

/**
 * What the page of an embedded Faultline (`?embed=1`) and the page around it say to each other, by `postMessage`. Everyone else's
 * guide to it, with an example, is `public/embed.md`.
 *
 * Every message is `{ faultline: 1, type, … }`: 1 is the version of this file, and any later version of Faultline goes on speaking it.
 * Times are virtual milliseconds since the run began. What has no `faultline` field is none of ours and is passed over in silence;
 * what has one and cannot be carried out is answered by an `error`, in words, and nothing has happened then.
 *
 * Faultline listens to its parent window alone, and speaks to it alone. With `&origin=https://a.example` it does so only while that
 * page is of this origin.
 */

export const VERSION = 1

const finite = 'a number of milliseconds, 0 or more'
const text = v.string('a text')
const fields = <const Type extends string, const Entries extends v.ObjectEntries>(type: Type, entries: Entries) =>
  v.strictObject({ faultline: v.literal(VERSION), type: v.literal(type), ...entries })

const commandSchema = v.variant(
  'type',
  [
    /** Goes on from where the run stands; past a question, which is left unanswered. */
    fields('play', {}),
    fields('pause', {}),
    fields('seek', { ms: v.pipe(v.number(finite), v.finite(finite), v.minValue(0, finite)) }),
    /** A line of a script, like `{ do: 'crash', node: 'n2' }`, at the playhead; in the past it begins another run, as a click does. */
    fields('intervene', { line: v.record(v.string(), v.unknown(), 'a line { do, … }') }),
    /** What is open is replaced without asking. A scenario by its id; or a link, whole or from `#` on. */
    fields('open', { scenario: text, variant: v.optional(text) }),
    fields('open', { link: text }),
  ],
  'one of play, pause, seek, intervene, open',
)

export type Command = v.InferOutput<typeof commandSchema>

/** As a file would hold it: a message may hold what no file can, itself within itself for one. */
function plain(said: unknown): unknown {
  assertValueWithinLimits(said, '', inputLimits.linkChars)
  try {
    return JSON.parse(JSON.stringify(said))
  } catch {
    throw new ScenarioError('message', typeof said, 'what JSON can say')
  }
}

/** What somebody said, if it was meant for us. Throws a `ScenarioError` for what is of another version, or makes no sense. */
export function commandIn(said: unknown): Command | undefined {
  if (!isRecord(said) || said['faultline'] === undefined) return undefined
  if (said['faultline'] !== VERSION) {
    throw new ScenarioError('faultline', formatValue(said['faultline']), `version ${VERSION}`)
  }
  return parseWithSchema(commandSchema, plain(said), '', inputLimits.linkChars)
}

/** From Faultline. */
export type News =
  /** It listens from now on. Comes again after every `open`, for what is open now. */
  | {
      readonly type: 'ready'
      readonly scenario: string
      readonly title: string
      readonly variant?: string
      readonly atMs: number
      readonly endMs: number
      readonly status: PlayerStatus
      /** Whom a line of a script may name, by id. */
      readonly nodes: readonly { readonly id: string; readonly name: string }[]
    }
  /** At once when the status changes or the playhead leaps, and four times a second while it moves. */
  | { readonly type: 'time'; readonly atMs: number; readonly status: PlayerStatus }
  /** Something worth telling has happened, as a sentence. Of a leap forward, the last eight. */
  | { readonly type: 'event'; readonly kind: string; readonly atMs: number; readonly text: string }
  /** At the playhead a promise is broken, or no longer (`holds`: it was mended, or the playhead has gone back). */
  | {
      readonly type: 'verdict'
      readonly check: string
      readonly title: string
      readonly holds: boolean
      readonly why: string
      readonly atMs: number
    }
  /** `of`: the type of what was refused, as far as it had one. */
  | { readonly type: 'error'; readonly of: string; readonly message: string }
