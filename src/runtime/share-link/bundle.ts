import * as v from 'valibot'
import { textSchema, boundedTextSchema } from '../../core/engine/schema.ts'
import { RangeDecoder, createCodecError, RangeEncoder } from './range-coder.ts'
import {
  codeLinkDocument,
  MAX_STUDENT_NAME_LENGTH,
  MAX_EXPLANATION_LENGTH,
  type JsonCoder,
  type LinkDocument,
} from './document.ts'
import { wrapLinkBody } from './envelope.ts'
import { FieldCoder } from './field-coder.ts'
import { getPrimedModel } from './primer.ts'
import { stopDiffSchema } from './stop-diff.ts'
import { createModeledJsonCoder } from './text-model.ts'
import { MAX_LECTURE_PARTS } from '../lecture/lecture.ts'

/** The content of a version C link: one run with custom texts, or a lecture's JSON followed by its runs. */
export interface LinkBundle {
  /** Absent if the bundle is a single run. */
  readonly lecture?: unknown
  readonly runs: readonly LinkDocument[]
}

/** Encodes a link with the given version letter. Throws `LinkError` if the content is too large. */
export function encodeLinkWith(letter: string, code: (fields: FieldCoder) => unknown): string {
  const { odds, words } = getPrimedModel()
  const encoder = new RangeEncoder(odds)
  code(new FieldCoder(encoder, words))
  return wrapLinkBody(letter, encoder.finish())
}

/** Decodes a whole link body. Throws `LinkError`, or `ScenarioError` if the content is invalid. */
export function decodeLinkBody<Decoded>(body: Uint8Array, code: (fields: FieldCoder) => Decoded): Decoded {
  const { odds, words } = getPrimedModel()
  const decoder = new RangeDecoder(body, odds)
  const decoded = code(new FieldCoder(decoder, words))
  decoder.finish()
  return decoded
}

export const encodeBundle = (bundle: LinkBundle): string => encodeLinkWith('C', (fields) => codeBundle(fields, bundle))
export const decodeBundle = (body: Uint8Array): LinkBundle => decodeLinkBody(body, (fields) => codeBundle(fields))

/** Returns true if a bundle holds a lecture. Decodes only its first flag. */
export function startsWithLecture(body: Uint8Array): boolean {
  const { odds, words } = getPrimedModel()
  return new FieldCoder(new RangeDecoder(body, odds), words).flag('lecture')
}

function codeBundle(fields: FieldCoder, bundle?: LinkBundle): LinkBundle {
  const json = createModeledJsonCoder()
  const code = (run?: LinkDocument) => codeRun(fields, json, run)
  if (!fields.flag('lecture', bundle?.lecture !== undefined)) return { runs: [code(bundle?.runs[0])] }
  const lecture = json(fields, bundle?.lecture)
  return { lecture, runs: fields.list('runs', bundle?.runs, code, MAX_LECTURE_PARTS) }
}

/** A run's texts, which are coded separately from the run itself. */
const runTextsSchema = v.strictObject({
  title: v.optional(textSchema),
  /** The full list of stops. Alternatively, `retold` holds their diff from the scenario's stops. */
  stops: v.optional(v.array(v.unknown())),
  retold: v.optional(stopDiffSchema),
  handedIn: v.optional(
    v.strictObject({
      name: boundedTextSchema(MAX_STUDENT_NAME_LENGTH),
      why: boundedTextSchema(MAX_EXPLANATION_LENGTH),
    }),
  ),
})

/** Codes a run as a format A document without title and stops, followed by its texts as JSON. */
function codeRun(fields: FieldCoder, json: JsonCoder, run?: LinkDocument): LinkDocument {
  const { title, stops, ...edits } = run?.edits ?? {}
  const document = codeLinkDocument(fields, run && { ...run, edits }, json)
  const { retold, handedIn } = run ?? {}
  const texts = {
    ...(title !== undefined && { title }),
    ...(stops && { stops }),
    ...(retold && { retold }),
    ...(handedIn && { handedIn }),
  }
  if (!fields.flag('told', Object.keys(texts).length > 0)) return document
  const { success, output } = v.safeParse(runTextsSchema, json(fields, texts))
  if (!success) throw createCodecError(fields.coder, 'texts that cannot be read')
  const { retold: stopDiff, handedIn: submission, ...textEdits } = output
  return {
    ...document,
    edits: { ...document.edits, ...(textEdits as LinkDocument['edits']) },
    ...(stopDiff && { retold: stopDiff }),
    ...(submission && { handedIn: submission }),
  }
}
