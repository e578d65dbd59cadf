import type { Intervention } from '#engine/simulator/faults/interventions.ts'

/** Builds a partition. Each side is a space-separated list: `partitionNetworkAt(100, 'n1 c1', 'n2 n3')`. */
export const partitionNetworkAt = (atMs: number, ...sides: readonly string[]): Intervention => ({
  atMs,
  do: 'partition',
  sides: sides.map((side) => side.split(' ')),
})

export const cutLinkAt = (atMs: number, from: string, to: string, oneWay = false): Intervention => ({
  atMs,
  do: 'cut',
  from,
  to,
  oneWay,
})

export const fireTimerAt = (atMs: number, node: string, timer: string): Intervention => ({
  atMs,
  do: 'timeout',
  node,
  timer,
})

export const healAt = (atMs: number): Intervention => ({ atMs, do: 'heal' })

export const crashAt = (atMs: number, node: string): Intervention => ({ atMs, do: 'crash', node })

export const restartAt = (atMs: number, node: string): Intervention => ({ atMs, do: 'restart', node })

/** Crashes a node, and restarts it if `restartAtMs` is given. */
export const crashAndRestart = (atMs: number, node: string, restartAtMs?: number): Intervention[] => [
  crashAt(atMs, node),
  ...(restartAtMs === undefined ? [] : [restartAt(restartAtMs, node)]),
]

export const isolateOneOfThreeAt = (atMs: number, node: string): Intervention =>
  partitionNetworkAt(atMs, node, ['n1', 'n2', 'n3'].filter((id) => id !== node).join(' '))

export const makeByzantineAt = (atMs: number, node: string, strategy = 'manual'): Intervention => ({
  atMs,
  do: 'byzantine',
  node,
  strategy,
})
