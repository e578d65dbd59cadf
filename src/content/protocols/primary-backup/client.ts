import type { NodeState, Value, View } from '../../../core/engine/protocol.ts'
import { defaultClientView } from '../../../core/protocol-kit/client.ts'
import type { ClientContext, ClientExtension } from '../../../core/protocol-kit/client.ts'
import type { ResponseMessage } from '../../../core/protocol-kit/client-messages.ts'

/** Who inserts rows keeps their ids, as everything does that is not the database: a page, a cache, a link in a mail. */
interface Memory {
  /** What it wrote, by id. */
  readonly rows: Readonly<Record<string, Value>>
  /** What it was shown last under one of them. */
  readonly seen: { readonly id: string; readonly value: Value }
}

export const manner: ClientExtension<Memory | undefined, ResponseMessage> = {
  memory: undefined,
  onResponse(memory, { op, key = '', value = null }, response) {
    const rows = memory?.rows ?? {}
    if (op === 'insert' && response.key !== undefined) {
      return { rows: { ...rows, [response.key]: value }, seen: { id: response.key, value } }
    }
    if (op !== 'read' || !Object.hasOwn(rows, key)) return memory
    return { rows, seen: { id: key, value: response.value ?? null } }
  },
}

export function viewOfClient(node: NodeState): View {
  const { memory } = node.context as ClientContext & { readonly memory?: Memory }
  if (!memory) return defaultClientView(node)
  const { id, value } = memory.seen
  const amiss = JSON.stringify(value) !== JSON.stringify(memory.rows[id])
  return { ...defaultClientView(node), badge: `${id} ${String(value ?? '–')}`, isBadgeError: amiss }
}
