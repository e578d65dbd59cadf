import { chunkedListAt, chunkedListSlice } from '../../../core/engine/chunked-list.ts'
import type { NodeState } from '../../../core/engine/protocol.ts'
import type { CollectionItemStatus } from '../../../core/engine/protocol-visuals.ts'
import type { StateTableGraph, StateTableGraphVertex } from '../../../core/engine/state-table-types.ts'
import { countConfirmations, findBlockById, getChainTip, isBlockInChain, type MinedBlock } from './block-tree.ts'
import type { MinerState } from './definitions.ts'

/** Draws all miners' blocks as one tree. It has room for only a few heights, so it leaves out the dull ones. */

type Miner = NodeState<MinerState>

/** Blocks further below the highest one are never drawn. */
const SEARCHED_HEIGHTS = 48
const MAX_COLUMNS = 7
const MAX_TAGS = 3

export const getMiningTip = ({ context }: Miner): MinedBlock => context.privateTip ?? getChainTip(context.disk)

/** Returns the recent blocks that any miner has, by id. */
function collectRecentBlocks(miners: readonly Miner[]): ReadonlyMap<string, MinedBlock> {
  const honestTop = Math.max(...miners.map(({ context }) => context.disk.blocks.length))
  const blocks = miners.flatMap(({ up, context: { disk, withheld } }) => [
    ...chunkedListSlice(disk.blocks, honestTop - SEARCHED_HEIGHTS).flat(),
    // A crash loses the withheld blocks.
    ...(up === 'down' ? [] : withheld.slice(-SEARCHED_HEIGHTS)),
  ])
  return new Map(blocks.map((block) => [block.id, block]))
}

/** Returns `tip` and its recent ancestors, newest first. */
function getAncestry(blocks: ReadonlyMap<string, MinedBlock>, tip: MinedBlock): readonly MinedBlock[] {
  const ancestry: MinedBlock[] = []
  for (let block = blocks.get(tip.id); block; block = blocks.get(block.parent)) ancestry.push(block)
  return ancestry
}

/** Prefers the tips, then the forks between them, then the payments after those forks, then the newest heights. */
function chooseHeights(blocks: readonly MinedBlock[], branches: readonly (readonly MinedBlock[])[]): readonly number[] {
  const idSets = branches.map((branch) => new Set(branch.map(({ id }) => id)))
  const disputed = branches.map((branch) => branch.filter(({ id }) => idSets.some((ids) => !ids.has(id))))
  const firstDisputed = disputed.flatMap((branch) => branch.at(-1)?.height ?? [])
  const newest = blocks.map(({ height }) => height).toSorted((a, b) => b - a)
  const preferred = [
    ...branches.flatMap(([tip]) => tip?.height ?? []).toSorted((a, b) => b - a),
    ...firstDisputed.flatMap((height) => [height, height - 1]),
    ...disputed.flat().flatMap(({ height, payments }) => (payments.length > 0 ? height : [])),
    ...newest,
  ]
  const columns = (newest[0] ?? 0) < 100 ? MAX_COLUMNS : MAX_COLUMNS - 1
  const existing = [...new Set(preferred)].filter((height) => newest.includes(height))
  return existing.slice(0, columns).toSorted((a, b) => a - b)
}

const limitTags = (tags: readonly string[], max: number): readonly string[] =>
  tags.length > max ? [...tags.slice(0, max - 1), `+${tags.length - max + 1}`] : tags

export function buildBlockTreeGraph(miners: readonly Miner[], confirmations: number): StateTableGraph {
  const blocks = collectRecentBlocks(miners)
  const running = miners.filter(({ up }) => up !== 'down')
  const shown = running.length > 0 ? running : miners
  const honest = miners.filter(({ byzantine }) => !byzantine)
  const tips = new Map(shown.map(getMiningTip).map((tip) => [tip.id, tip]))
  const branches = [...tips.values()].map((tip) => getAncestry(blocks, tip))
  const live = new Set(branches.flat().map(({ id }) => id))
  const heights = chooseHeights(
    [...blocks.values()],
    branches.filter(({ length }) => length > 0),
  )

  const isByAttacker = ({ miner }: MinedBlock) => miners.some(({ id, byzantine }) => id === miner && byzantine)
  function getStatus(block: MinedBlock): CollectionItemStatus {
    const trees = honest.map(({ context }) => context.disk)
    if (isByAttacker(block) && !trees.some((tree) => findBlockById(tree, block.id))) return 'open'
    if (!live.has(block.id)) return 'out'
    const isConfirmed = shown.some(
      ({ context: { disk }, byzantine }) =>
        !byzantine && isBlockInChain(disk, block) && countConfirmations(disk, block) >= confirmations,
    )
    return isConfirmed ? 'sure' : 'plain'
  }
  function toVertex(block: MinedBlock): StateTableGraphVertex {
    const { id, height, miner, payments } = block
    const minersHere = running.filter((other) => getMiningTip(other).id === id).map((other) => other.id)
    const minerTags = minersHere.length === miners.length ? ['all'] : limitTags(minersHere, MAX_TAGS)
    const sentences = [
      height === 0 ? 'The genesis block.' : `Block ${id}, found by ${miner} on top of block ${block.parent}.`,
      ...payments.map(({ coin, from, to }) => `${from} pays coin ${coin} to ${to}.`),
      ...(minersHere.length > 0 ? [`Mining on it: ${minersHere.join(', ')}.`] : []),
    ]
    return {
      id,
      text: id,
      column: heights.indexOf(height),
      status: getStatus(block),
      isFaulty: isByAttacker(block),
      description: sentences.join(' '),
      tags: [
        ...limitTags(
          payments.map(({ coin, to }) => `${coin}→${to}`),
          2,
        ),
        ...minerTags.map((tag) => `▲${tag}`),
      ],
    }
  }

  // The first child continues its parent's row, so the chain of the first honest miner is drawn straight.
  const mainChain = (honest.find(({ up }) => up !== 'down') ?? miners[0])?.context.disk.chain
  const getRank = ({ id, height }: MinedBlock) =>
    mainChain && chunkedListAt(mainChain, height)?.id === id ? 0 : live.has(id) ? 1 : 2
  const drawn = [...blocks.values()]
    .filter(({ height }) => heights.includes(height))
    .toSorted((a, b) => a.height - b.height || getRank(a) - getRank(b))
  const example = drawn.findLast(({ height }) => height > 0)
  return {
    title: 'Block tree',
    layout: 'tree',
    vertices: drawn.map(toVertex),
    edges: drawn.flatMap((block) => {
      const ancestor = getAncestry(blocks, block).find(
        ({ height }) => height < block.height && heights.includes(height),
      )
      return ancestor ? { from: ancestor.id, to: block.id, label: ancestor.id === block.parent ? '' : '…' } : []
    }),
    legend: { sure: `≥ ${confirmations} deep`, open: 'private', out: 'stale' },
    footnote: [
      example ? `${example.id} is ${example.miner}’s block at height ${example.height}.` : '0 is the genesis block.',
      '▲ marks who mines on a block.',
      ...drawn
        .flatMap(({ payments }) => payments.map(({ coin, to }) => `${coin}→${to} pays coin ${coin} to ${to}.`))
        .slice(0, 1),
    ].join(' '),
  }
}
