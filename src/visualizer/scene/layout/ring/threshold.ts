/** Clusters of this size or larger are drawn as a ring, because there is no space for per-node details. */
const MIN_RING_NODES = 13

export const usesRingLayout = (nodeCount: number): boolean => nodeCount >= MIN_RING_NODES
