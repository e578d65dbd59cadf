import type { Config, ServerArgument, NodeId, Value } from '../../core/engine/protocol.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { nameOf } from './display-names.ts'
import { areLinked } from './links.ts'

/** Whether it makes a difference to tell this client to ask this server. */
export const canAsk = (client: NodeId, server: NodeId, plan: Plan, config: Config): boolean =>
  !plan.protocol.clientsPickServer?.(config) && areLinked(client, server, plan)

/** What a request can name, of these servers: ids, or two in one. */
export function nameable(
  { in: place, except: but }: ServerArgument,
  servers: readonly NodeId[],
  asked?: NodeId,
): readonly string[] {
  const ids = but === 'first' ? servers.slice(1) : servers.filter((id) => but !== 'asked' || id !== asked)
  if (place !== 'pair') return ids
  return ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => `${from}>${to}`))
}

/** As people know it: `S1`, `S1 → S2`. */
export const namedText = (named: string, plan: Plan): string =>
  named
    .split('>')
    .map((id) => nameOf(plan, id))
    .join(' → ')

/** A value that names servers is a list, or a text with spaces or commas between them. */
export const idsIn = (value: Value | undefined): readonly NodeId[] =>
  (Array.isArray(value) ? value.join(' ') : typeof value === 'string' ? value : '')
    .split(/[\s,]+/)
    .filter((id) => id !== '')
