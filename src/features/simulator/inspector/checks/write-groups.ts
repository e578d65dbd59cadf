import { countWithNoun } from '#lib/format-text.ts'
import type { WriteDurability } from '#core/checkers/durability/write-durability.ts'
import type { Player } from '#runtime/player/player.ts'
import { getSpoilerHiddenNodes } from '#runtime/player/spoilers.ts'
import type { CollectionVisual, CollectionItemStatus } from '#core/engine/protocol/visuals.ts'
import { getNodeName } from '#view-model/scene/text/format.ts'
import { getCachedNodeVisuals, getCachedNodeCollections } from '#view-model/scene/protocol-view-cache.ts'
import { formatRequest } from '#view-model/scene/text/requests.ts'
import { formatRequestRange } from './request-groups.ts'
import { isRequestTooNewToShow } from './request-rows.ts'
import { isPausedAtQuestion } from '#ui/state/selectors/open-question.ts'

/** Consecutive writes that are stored on the same servers, in the same state on each. */
export interface WriteGroup {
  /** The id of the last write. */
  readonly op: string
  readonly ops: readonly string[]
  readonly text: string
  readonly status: WriteDurability['status']
}

export interface ReplicaWriteStatesRow {
  readonly id: string
  readonly name: string
  readonly isDown: boolean
  /** The state of each group of writes on this replica, or `undefined` if the replica lacks those writes. */
  readonly states: readonly (CollectionItemStatus | undefined)[]
}

export interface WritesByReplica {
  readonly spans: readonly WriteGroup[]
  readonly replicas: readonly ReplicaWriteStatesRow[]
}

interface MutableSpan extends WriteGroup {
  readonly texts: string[]
  readonly ops: string[]
  readonly states: ReplicaWriteStatesRow['states']
}

/** Returns which server stores which client writes, or `undefined` if the servers have no log. */
export function getWritesByReplica(player: Player): WritesByReplica | undefined {
  const run = player.run()
  const { plan } = run
  const servers = player.world().nodes.flatMap(({ state, client }) => (client ? [] : [state]))
  const hidden = getSpoilerHiddenNodes(player)
  const visible = servers.filter(({ id }) => !hidden.nodes.has(id))
  const hasLog = servers.some((node) =>
    getCachedNodeCollections(plan.protocol, node).some(({ key, items }) => key === 'log' && items.length > 0),
  )
  if (!hasLog) return undefined
  const statuses = run.writeStatusesAt(player.getState().moment)
  const logs = visible.map((node) => ({ node, byOp: getItemStates(getCachedNodeCollections(plan.protocol, node)) }))
  // Writes to different shards have no common order, so a span need not be consecutive.
  const isSharded = servers.some((node) =>
    getCachedNodeVisuals(plan.protocol, node).some((visual) => visual.is === 'group'),
  )
  const spans: MutableSpan[] = []
  for (const { op, calledAt } of player.world().operations) {
    const durability = statuses.get(op.id)
    if (!durability || durability.liveOn.length + durability.inactiveOn.length === 0) continue
    // Hide the at-risk status while a question is pending, because it could reveal the answer.
    const status = durability.status === 'atRisk' && isPausedAtQuestion(player) ? 'kept' : durability.status
    const liveOn = new Set(durability.liveOn)
    const inactiveOn = new Set(durability.inactiveOn)
    const states = logs.map(({ node, byOp }): CollectionItemStatus | undefined => {
      if (!liveOn.has(node.id) && !inactiveOn.has(node.id)) return undefined
      return byOp.get(op.id) ?? (liveOn.has(node.id) || node.up === 'down' ? 'plain' : 'out')
    })
    const match = (isSharded ? spans : spans.slice(-1)).find(
      (span) => span.status === status && span.states.every((state, i) => state === states[i]),
    )
    if (isRequestTooNewToShow(calledAt, player) && !match) continue
    const text = formatRequest(op, plan)
    if (match) {
      match.texts.push(text)
      match.ops.push(op.id)
    } else spans.push({ op: op.id, ops: [op.id], text, texts: [text], status, states })
  }
  return {
    spans: spans.map(({ ops, texts, status }) => ({ op: ops.at(-1) ?? '', ops, text: formatSpan(texts), status })),
    replicas: visible.map(({ id, up }, index) => ({
      id,
      name: getNodeName(plan, id),
      isDown: up === 'down',
      states: spans.map(({ states }) => states[index]),
    })),
  }
}

/** Maps each operation id to its entry's status on a node. If it is in several collections, the first wins. */
const getItemStates = (collections: readonly CollectionVisual[]): ReadonlyMap<string, CollectionItemStatus> =>
  new Map(
    collections
      .toReversed()
      .flatMap(({ items }) =>
        items.flatMap(({ op, state = 'plain' }) => (op === undefined ? [] : [[op, state] as const])),
      ),
  )

const MAX_LABEL_LENGTH = 16

/** Formats a group of writes as a range (`x = 1–51`), or as a count if that text would be too long. */
function formatSpan(texts: readonly string[]): string {
  const text = formatRequestRange(texts)
  return text.length > MAX_LABEL_LENGTH && texts.length > 1 ? countWithNoun(texts.length, 'write') : text
}
