import { boundsOf } from './placing.ts'
import type { Placeable } from './regions.ts'
import { isUpright, largestRadius, sizesFor, type Box } from './sizes.ts'

/** Nobody stands so many times as far apart as the scenario has them. */
const MOST = 1.5

/** The same picture, centred, and as large as the stage allows. Scenarios were not written for any one stage, unless they say `isExact`. */
export function filled(given: readonly Placeable[], box: Box, isExact = false): readonly Placeable[] {
  const isTurned = isUpright(box) && given.every(({ portraitAt: upright }) => upright)
  const nodes = given.map((node) => (isTurned && node.portraitAt ? { ...node, at: node.portraitAt } : node))
  const shares = nodes.flatMap(({ at }) => (at ? [at] : []))
  if (isExact || shares.length < nodes.length || nodes.length < 2) return nodes
  const servers = nodes.filter(({ client }) => !client).length
  const { left, right, top, bottom } = boundsOf(false, box, sizesFor(largestRadius(box, servers), box))
  const xs = stretched(
    shares.map(([x]) => x),
    left / box.width,
    right / box.width,
  )
  const ys = stretched(
    shares.map(([, y]) => y),
    top / box.height,
    bottom / box.height,
  )
  return nodes.map((node) => (node.at ? { ...node, at: [xs(node.at[0]), ys(node.at[1])] } : node))
}

function stretched(values: readonly number[], from: number, to: number): (value: number) => number {
  const [least, most] = [Math.min(...values), Math.max(...values)]
  const scale = most > least ? Math.min(MOST, (to - from) / (most - least)) : 1
  return (value) => (from + to) / 2 + (value - (least + most) / 2) * scale
}

const FEW = 3
/** The least stage that has room to spare, in pixels of a laptop's type. */
const ROOMY = { width: 680, height: 400 }

/** A few things on a large stage are written larger, too. */
export function typeFor(box: Box, nodes: number): Box {
  const { width, height, scale, leastScale = scale } = box
  const isRoomy = nodes <= FEW && width >= ROOMY.width * scale && height >= ROOMY.height * scale
  return isRoomy ? { ...box, scale: scale * 1.3, leastScale } : box
}
