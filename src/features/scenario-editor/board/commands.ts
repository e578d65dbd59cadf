import type { NodeId } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { applyEdit } from '../draft.ts'
import { findFreePosition } from '../edits/new-scenario.ts'
import { addLink, removeLink } from '../edits/links.ts'
import { nextFreeNodeId, type BoardPosition } from '../edits/node-list.ts'
import { addClient, addServer, moveNode, pinNodePositions, removeNode } from '../edits/nodes.ts'
import { useScenarioEditor } from '../editor-store.ts'
import { strings } from '../strings.ts'

/** The edits available on the board, shared by the pointer, keyboard and menus. */
export interface BoardCommands {
  add(kind: 'server' | 'client', at?: BoardPosition): void
  move(id: NodeId, at: BoardPosition): void
  remove(id: NodeId): void
  link(a: NodeId, b: NodeId): void
  unlink(a: NodeId, b: NodeId): void
}

type GetPositions = () => ReadonlyMap<NodeId, BoardPosition>

export function createBoardCommands(plan: Plan, getPositions: GetPositions): BoardCommands {
  const { scenario } = plan
  const name = (id: NodeId) => getNodeName(plan, id)
  const select = (selected: NodeId | null) => useScenarioEditor.setState({ selected })
  return {
    add(kind, at) {
      const id = nextFreeNodeId(scenario, kind === 'server' ? 'n' : 'c')
      const position = at ?? findFreePosition(getPositions(), scenario)
      const addNode = (current: Scenario) => (kind === 'server' ? addServer : addClient)(current, position)
      applyEdit(
        (current) => addNode(pinNodePositions(current, getPositions())),
        strings.nodeAdded({ node: id.toUpperCase() }),
      )
      select(id)
    },
    move: (id, at) =>
      applyEdit((current) => moveNode(current, id, at), strings.nodeMoved({ node: name(id) }), `move ${id}`),
    remove(id) {
      applyEdit((current) => removeNode(current, id), strings.nodeRemoved({ node: name(id) }))
      select(null)
    },
    link: (a, b) => applyEdit((current) => addLink(current, a, b), strings.linkAdded({ a: name(a), b: name(b) })),
    unlink: (a, b) =>
      applyEdit((current) => removeLink(current, a, b), strings.linkRemoved({ a: name(a), b: name(b) })),
  }
}
