import type { NodeId } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { change } from '../draft.ts'
import { freePlace } from '../edits/fresh.ts'
import { drawLink, removeLink } from '../edits/links.ts'
import { freeId, type At } from '../edits/listed.ts'
import { addClient, addServer, moveNode, pinned, removeNode } from '../edits/nodes.ts'
import { useBuilding } from '../state.ts'
import { strings } from '../strings.ts'

/** What hands do on the board, by whichever way. `drawn`: where everybody stands. */
export interface Acts {
  add(kind: 'server' | 'client', at?: At): void
  move(id: NodeId, at: At): void
  remove(id: NodeId): void
  link(a: NodeId, b: NodeId): void
  unlink(a: NodeId, b: NodeId): void
}

type Drawn = () => ReadonlyMap<NodeId, At>

export function actsOn(plan: Plan, drawn: Drawn): Acts {
  const { scenario } = plan
  const name = (id: NodeId) => getNodeName(plan, id)
  const select = (selected: NodeId | null) => useBuilding.setState({ selected })
  return {
    add(kind, at) {
      const id = freeId(scenario, kind === 'server' ? 'n' : 'c')
      const where = at ?? freePlace(drawn(), scenario)
      const put = (before: Scenario) => (kind === 'server' ? addServer : addClient)(before, where)
      change((before) => put(pinned(before, drawn())), strings.isAdded({ node: id.toUpperCase() }))
      select(id)
    },
    move: (id, at) => change((before) => moveNode(before, id, at), strings.isMoved({ node: name(id) }), `move ${id}`),
    remove(id) {
      change((before) => removeNode(before, id), strings.isRemoved({ node: name(id) }))
      select(null)
    },
    link: (a, b) => change((before) => drawLink(before, a, b), strings.isLinked({ a: name(a), b: name(b) })),
    unlink: (a, b) => change((before) => removeLink(before, a, b), strings.isUnlinked({ a: name(a), b: name(b) })),
  }
}
