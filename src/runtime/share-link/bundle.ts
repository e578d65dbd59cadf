import * as v from 'valibot'
import { textSchema, boundedTextSchema } from '../../core/engine/schema.ts'
import { Reader, refusal, Writer } from './range-coder.ts'
import { codeDocument, nameLongest, whyLongest, type CodeJson, type LinkDocument } from './document.ts'
import { seal } from './envelope.ts'
import { Fields } from './fields.ts'
import { primed } from './primer.ts'
import { retoldSchema } from './stop-diff.ts'
import { guessedJson } from './text-model.ts'
import { MAX_LECTURE_PARTS } from '../lecture/lecture.ts'

/** Version C: a run with texts of its own, or a lecture as JSON and the runs that it names, one after the other. */
export interface LinkBundle {
  /** Left out: the parcel is one run, and no lecture. */
  readonly lecture?: unknown
  readonly runs: readonly LinkDocument[]
}

/** A link of that version. Throws a `LinkError` for what is too large for any link. */
export function written(letter: string, code: (fields: Fields) => unknown): string {
  const { odds, words } = primed()
  const writer = new Writer(odds)
  code(new Fields(writer, words))
  return seal(letter, writer.finish())
}

/** The whole body of such a link. Throws a `LinkError`, or a `ScenarioError` for what the engine refuses. */
export function readWhole<Read>(body: Uint8Array, code: (fields: Fields) => Read): Read {
  const { odds, words } = primed()
  const reader = new Reader(body, odds)
  const read = code(new Fields(reader, words))
  reader.finish()
  return read
}

export const packParcel = (parcel: LinkBundle): string => written('C', (fields) => codeParcel(fields, parcel))
export const unpackParcel = (body: Uint8Array): LinkBundle => readWhole(body, (fields) => codeParcel(fields))

/** Decodes only the first flag of a bundle. */
export function startsWithLecture(body: Uint8Array): boolean {
  const { odds, words } = primed()
  return new Fields(new Reader(body, odds), words).flag('lecture')
}

function codeParcel(fields: Fields, parcel?: LinkBundle): LinkBundle {
  const json = guessedJson()
  const code = (run?: LinkDocument) => codeRun(fields, json, run)
  if (!fields.flag('lecture', parcel?.lecture !== undefined)) return { runs: [code(parcel?.runs[0])] }
  const lecture = json(fields, parcel?.lecture)
  return { lecture, runs: fields.list('runs', parcel?.runs, code, MAX_LECTURE_PARTS) }
}

/** What is told of a run, apart from the run. */
const tellingSchema = v.strictObject({
  title: v.optional(textSchema),
  /** All of them, or how they differ from the scenario's. */
  stops: v.optional(v.array(v.unknown())),
  retold: v.optional(retoldSchema),
  handedIn: v.optional(v.strictObject({ name: boundedTextSchema(nameLongest), why: boundedTextSchema(whyLongest) })),
})

/** A document of version A without its title and stops, and these apart. */
function codeRun(fields: Fields, json: CodeJson, run?: LinkDocument): LinkDocument {
  const { title, stops, ...edits } = run?.edits ?? {}
  const document = codeDocument(fields, run && { ...run, edits }, json)
  const { retold, handedIn } = run ?? {}
  const telling = {
    ...(title !== undefined && { title }),
    ...(stops && { stops }),
    ...(retold && { retold }),
    ...(handedIn && { handedIn }),
  }
  if (!fields.flag('told', Object.keys(telling).length > 0)) return document
  const { success, output } = v.safeParse(tellingSchema, json(fields, telling))
  if (!success) throw refusal(fields.coder, 'texts that cannot be read')
  const { retold: changed, handedIn: answer, ...own } = output
  return {
    ...document,
    edits: { ...document.edits, ...(own as LinkDocument['edits']) },
    ...(changed && { retold: changed }),
    ...(answer && { handedIn: answer }),
  }
}
