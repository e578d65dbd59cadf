import * as v from 'valibot'
import { boundedTextSchema, objectSchema } from '../../core/engine/scenario/schema-primitives.ts'

/** The most text that a slide can have and still be read from the last row. */
export const textSlideLimits = { titleChars: 120, textChars: 600, lines: 12 } as const

export const countSlideLines = (text: string): number => text.trimEnd().split(/\r\n?|\n/).length

/** A lecture part without a run. A `title` slide has a large heading and a subtitle. A `text` slide has a body. */
export const textSlideSchema = objectSchema({
  kind: v.picklist(['title', 'text'], 'title or text'),
  title: boundedTextSchema(textSlideLimits.titleChars),
  /** The subtitle or body, in Markdown. */
  text: v.optional(
    v.pipe(
      boundedTextSchema(textSlideLimits.textChars),
      v.check((text) => countSlideLines(text) <= textSlideLimits.lines, `at most ${textSlideLimits.lines} lines`),
    ),
  ),
})

export type TextSlide = Readonly<v.InferOutput<typeof textSlideSchema>>
