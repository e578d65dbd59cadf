import { nodeLooks, type NodeLook } from '#visualizer/scene/nodes/node-look.ts'

/** A node's name, with the look that the node has in the graph. */
export const NodeName = ({ name, look }: { name: string; look: NodeLook }) => (
  <span className="node-name" data-look={look} data-mark={nodeLooks[look].mark}>
    {name}
  </span>
)
