import {
  getNonTextInlineNodes,
  getEssaySectionTexts,
  type EssayBlock,
  type Essay,
  type RichText,
} from '#course/essays/ast.ts'

/** A piece of an essay with at most one figure. On phones, the figure stays on screen over the `pinned` text. */
export interface EssaySegment {
  readonly heading: string | undefined
  readonly before: readonly EssayBlock[]
  readonly figure: string | undefined
  readonly pinned: readonly EssayBlock[]
  readonly after: readonly EssayBlock[]
}

/** Splits an essay into segments of at most one figure each. The closing `takeaway` is returned separately. */
export function splitIntoSegments({ sections }: Essay): {
  segments: readonly EssaySegment[]
  takeaway: RichText | undefined
} {
  const last = sections.at(-1)?.blocks.at(-1)
  const takeaway = last?.is === 'rule' ? last : undefined
  const segments = sections.flatMap(({ heading, blocks }) =>
    splitByFigure(blocks.filter((block) => block !== takeaway)).map((part, i) =>
      createSegment(i === 0 ? heading : undefined, part),
    ),
  )
  return { segments, takeaway: takeaway?.words }
}

/** Splits an essay section's paragraphs into one group per figure, keeping each figure with its mentions. */
function splitByFigure(blocks: readonly EssayBlock[]): readonly (readonly EssayBlock[])[] {
  const [first, second] = blocks.flatMap((block, index) => (block.is === 'figure' ? [{ ...block, index }] : []))
  if (!first || !second) return [blocks]
  const lastReference = blocks.slice(0, second.index).findLastIndex((block) => refersToFigure(block, first.figure))
  const end = Math.max(lastReference + 1, first.index + 1, second.index - 1)
  return [blocks.slice(0, end), ...splitByFigure(blocks.slice(end))]
}

/** Splits text around its figure. `pinned` runs from the figure to one paragraph after its last mention. */
function createSegment(heading: string | undefined, blocks: readonly EssayBlock[]): EssaySegment {
  const index = blocks.findIndex((block) => block.is === 'figure')
  const block = blocks[index]
  if (block?.is !== 'figure') return { heading, before: blocks, figure: undefined, pinned: [], after: [] }
  const { figure } = block
  const end = 2 + blocks.findLastIndex((other) => other === block || refersToFigure(other, figure))
  return {
    heading,
    before: blocks.slice(0, index),
    figure,
    pinned: blocks.slice(index + 1, end),
    after: blocks.slice(end),
  }
}

const refersToFigure = (block: EssayBlock, figure: string): boolean =>
  getEssaySectionTexts({ blocks: [block] })
    .flatMap(getNonTextInlineNodes)
    .some((element) => 'figure' in element && element.figure === figure)
