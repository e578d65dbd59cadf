import type { EssaySummary } from './book/outline.ts'
import type { EssayFigure } from './figure/types.ts'

/**
 * A parsed essay: plain JSON without markup, so pages need no Markdown or YAML parser and untrusted text is never
 * treated as HTML. `src/course/chapters/README.md` describes the file format.
 */
export interface Essay extends EssaySummary {
  /** The essay's sections. The first has no heading. */
  readonly sections: readonly EssaySection[]
  /** The closing `## Sources` section, if there is one. It is not part of `sections`. */
  readonly sources?: EssaySection
  /** The links at the end of the essay, to scenarios, chapters or other sites. */
  readonly footerLinks: readonly EssayLinkNode[]
  readonly figures: readonly EssayFigure[]
}

export interface EssaySection {
  readonly heading?: string
  readonly blocks: readonly EssayBlock[]
}

export type EssayBlock =
  | { readonly is: 'paragraph'; readonly words: RichText }
  /** A Markdown block quote, used for the principle to remember. */
  | { readonly is: 'rule'; readonly words: RichText }
  | { readonly is: 'list'; readonly isOrdered: boolean; readonly items: readonly RichText[] }
  | { readonly is: 'code'; readonly text: string }
  | { readonly is: 'figure'; readonly figure: string }

export type RichText = readonly EssayInlineNode[]

/** Inline content. Strings are raw text and must be escaped before they are inserted into HTML. */
export type EssayInlineNode =
  | string
  | { readonly is: 'em' | 'strong' | 'code'; readonly words: RichText }
  | FigureControlNode
  | EssayLinkNode

/** Interactive text in the prose that controls or refers to the figure named `figure`. */
export type FigureControlNode = { readonly figure: string; readonly words: RichText } & (
  | { readonly is: 'act'; readonly act: string }
  /** A number in the prose that the reader can change. `words` shows its initial value. */
  | { readonly is: 'number'; readonly number: string }
  | { readonly is: 'choice'; readonly choice: string; readonly option: string }
  | { readonly is: 'node'; readonly node: string }
)

export type EssayLinkNode = { readonly words: RichText } & (
  | { readonly is: 'essay'; readonly chapter: string }
  | { readonly is: 'scenario'; readonly scenario: string; readonly variant?: string }
  /** An external link. The URL starts with `https://` or `http://`. */
  | { readonly is: 'web'; readonly url: string }
)

export const richTextToPlainText = (words: RichText): string =>
  words.map((inline) => (typeof inline === 'string' ? inline : richTextToPlainText(inline.words))).join('')

/** Returns the text of each paragraph, quote and list item in a section, in order. */
export const getEssaySectionTexts = ({ blocks }: EssaySection): readonly RichText[] =>
  blocks.flatMap((block) => (block.is === 'list' ? block.items : 'words' in block ? [block.words] : []))

/** Returns all inline elements (everything except plain strings), at any depth. */
export const getNonTextInlineNodes = (words: RichText): readonly Exclude<EssayInlineNode, string>[] =>
  words.flatMap((inline) => (typeof inline === 'string' ? [] : [inline, ...getNonTextInlineNodes(inline.words)]))
