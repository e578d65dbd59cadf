import {
  getInlineElements,
  getSectionTexts,
  type EssayBlock,
  type Essay,
  type RichText,
} from '../../../view-model/essay/essay.ts'

/** A stretch of prose with one figure at most. On a wide page it stands beside all of it; on a narrow one above what is `held`. */
export interface Scene {
  readonly heading: string | undefined
  readonly before: readonly EssayBlock[]
  readonly figure: string | undefined
  readonly held: readonly EssayBlock[]
  readonly after: readonly EssayBlock[]
}

/** The essay's blocks in their order, and apart from them the sentence to remember, if it is the last. */
export function scenesOf({ sections }: Essay): { scenes: readonly Scene[]; rule: RichText | undefined } {
  const last = sections.at(-1)?.blocks.at(-1)
  const rule = last?.is === 'rule' ? last : undefined
  const scenes = sections.flatMap(({ heading, blocks }) =>
    byFigure(blocks.filter((block) => block !== rule)).map((part, i) => sceneOf(i === 0 ? heading : undefined, part)),
  )
  return { scenes, rule: rule?.words }
}

/** Between two figures, the second one's part begins after the last words that belong to the first. */
function byFigure(blocks: readonly EssayBlock[]): readonly (readonly EssayBlock[])[] {
  const [first, second] = blocks.flatMap((block, at) => (block.is === 'figure' ? [{ ...block, at }] : []))
  if (!first || !second) return [blocks]
  const lastOwn = blocks.slice(0, second.at).findLastIndex((block) => speaksOf(block, first.figure))
  const end = Math.max(lastOwn + 1, first.at + 1, second.at - 1)
  return [blocks.slice(0, end), ...byFigure(blocks.slice(end))]
}

/** A figure is held for all words that belong to it, and for one block more, which tends to say what was seen. */
function sceneOf(heading: string | undefined, blocks: readonly EssayBlock[]): Scene {
  const at = blocks.findIndex((block) => block.is === 'figure')
  const block = blocks[at]
  if (block?.is !== 'figure') return { heading, before: blocks, figure: undefined, held: [], after: [] }
  const { figure } = block
  const end = 2 + blocks.findLastIndex((each) => each === block || speaksOf(each, figure))
  return {
    heading,
    before: blocks.slice(0, at),
    figure,
    held: blocks.slice(at + 1, end),
    after: blocks.slice(end),
  }
}

const speaksOf = (block: EssayBlock, figure: string): boolean =>
  getSectionTexts({ blocks: [block] })
    .flatMap(getInlineElements)
    .some((mark) => 'figure' in mark && mark.figure === figure)
