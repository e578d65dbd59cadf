import type { NodeState, Value, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import { getDefaultClientRoleDisplay } from '../../../core/protocol-kit/default-client.ts'
import type { DefaultClientState, DefaultClientHooks } from '../../../core/protocol-kit/default-client.ts'
import type { ClientResponseMessage } from '../../../core/protocol-kit/client-messages.ts'

/** The row ids that a client keeps after inserts, as a cache or a link outside the database would. */
interface ClientState {
  /** The inserted values, by row id. */
  readonly rows: Readonly<Record<string, Value>>
  /** The row that the client most recently inserted or read back. */
  readonly lastRow: { readonly id: string; readonly value: Value }
}

export const rowIdCachingClientHooks: DefaultClientHooks<ClientState | undefined, ClientResponseMessage> = {
  memory: undefined,
  onResponse(memory, { op, key = '', value = null }, response) {
    const rows = memory?.rows ?? {}
    if (op === 'insert' && response.key !== undefined) {
      return { rows: { ...rows, [response.key]: value }, lastRow: { id: response.key, value } }
    }
    if (op !== 'read' || !Object.hasOwn(rows, key)) return memory
    return { rows, lastRow: { id: key, value: response.value ?? null } }
  },
}

export function viewClientWithLastRowBadge(node: NodeState): NodeRoleDisplay {
  const { memory } = node.context as DefaultClientState & { readonly memory?: ClientState }
  if (!memory) return getDefaultClientRoleDisplay(node)
  const { id, value } = memory.lastRow
  const isBadgeError = JSON.stringify(value) !== JSON.stringify(memory.rows[id])
  return { ...getDefaultClientRoleDisplay(node), badge: `${id} ${String(value ?? '–')}`, isBadgeError }
}
